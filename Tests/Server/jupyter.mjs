// A participant's browser on JupyterHub.
import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import { writeFileSync } from "node:fs";
import { openBrowser } from "../Browser/browser.mjs";

// What a display of 1366 by 768 pixels leaves inside the browser's bars and above the taskbar.
const size = { width: 1366, height: 625, scheme: "light" };

export const CONTROL = 2;
export const sleep = milliseconds => new Promise(done => setTimeout(done, milliseconds));

// The terminal draws on a canvas, so its text is read from its WebSocket.
const recordTerminal = `window.printed = "";
  window.WebSocket = class extends WebSocket {
    constructor(...parameters) {
      super(...parameters);
      if (!this.url.includes("/terminals/")) return;
      this.addEventListener("message", ({ data }) => {
        const [kind, text] = JSON.parse(data);
        if (kind === "stdout") printed += text;
      });
    }
  };`;

export async function openParticipant(hub) {
  const page = await openBrowser();
  await page.call("Page.addScriptToEvaluateOnNewDocument", { source: recordTerminal });
  const open = address => page.open(address, size);
  const printed = async () => (await page.evaluate("printed")).replace(/\x1b\[[0-9;?]*[a-zA-Z]|\r/g, "");

  /// Waits for a function's first true result. It may throw while the page navigates.
  async function until(what, find, seconds = 120) {
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await sleep(200)) {
      const found = await find().catch(() => null);
      if (found) return found;
    }
    assert.fail(`${what}: not within ${seconds} s.\n${await page.evaluate("document.body.innerText")}\n${await printed()}`);
  }
  const middle = (selector, text = "") => until(`${selector} ${text}`, () => page.evaluate(`(() => {
    const element = [...document.querySelectorAll(${JSON.stringify(selector)})]
      .find(each => each.checkVisibility() && each.textContent.includes(${JSON.stringify(text)}));
    element.scrollIntoView({ block: "nearest" });
    const box = element.getClientRects()[0], x = box.x + Math.min(box.width / 2, 200), y = box.y + Math.min(box.height / 2, 100);
    return element.contains(document.elementFromPoint(x, y)) && { x, y }; })()`));
  async function click(selector, text, { button = "left", clickCount = 1 } = {}) {
    const point = await middle(selector, text);
    for (const type of ["mousePressed", "mouseReleased"]) {
      await page.call("Input.dispatchMouseEvent", { type, ...point, button, clickCount });
    }
  }
  const type = text => page.call("Input.insertText", { text });
  async function press(key, windowsVirtualKeyCode, modifiers = 0) {
    for (const type of ["rawKeyDown", "keyUp"]) await page.call("Input.dispatchKeyEvent", { type, key, windowsVirtualKeyCode, modifiers });
  }

  const participant = {
    page, open, until, middle, click, type, press, printed,
    /// Logs in, and waits for the handout, the editor and the terminal.
    async logIn(id, code) {
      await open(hub);
      await click("#username_input");
      await type(id);
      await click("#password_input");
      await type(code);
      await click("#login_submit");
      await participant.untilReady();
      participant.base = (await page.evaluate("location.href")).match(/.*\/user\/[^/]+\//)[0];
    },
    async untilReady() {
      await middle(".jp-MarkdownViewer .jp-RenderedMarkdown");
      await middle(".jp-FileEditor");
      await until("the prompt", async () => (await printed()).includes("$ "));
    },
    /// Returns to the first screen from any page, with a new terminal.
    async firstScreen() {
      await open(participant.base + "lab?reset");
      await participant.untilReady();
    },
    async screenshot(file) {
      await sleep(1000);
      await page.settle();
      writeFileSync(file, await page.screenshot());
    },
    /// A file's text on the server. Paths start at the home folder.
    read: path => page.evaluate(`fetch("${participant.base}files/${path}", { cache: "no-store",
      headers: { "X-XSRFToken": document.cookie.match(/_xsrf=([^;]*)/)[1] } }).then(answer => answer.text())`),
    /// Opens a file or a folder with double clicks in the file list.
    async browse(path) {
      // A page that has just loaded may still be restoring the list's folder.
      await until("the home folder", async () => {
        await click(".jp-BreadCrumbs-home");
        await sleep(1000);
        return page.evaluate(`[...document.querySelectorAll(".jp-DirListing-itemText")].some(item => item.textContent === "course")`);
      });
      const names = path.split("/");
      for (const [index, name] of names.entries()) {
        const folder = index ? `[title*="${names.slice(0, index).join("/")}\\a "]` : "";
        await click(`.jp-DirListing-item[title*=": ${name}\\a "]${folder}`, name, { clickCount: 2 });
      }
    },
    /// Replaces all text in the visible editor, and does not wait for the save.
    async write(text) {
      await click(".jp-FileEditor");
      await press("a", 65, CONTROL);
      await type(text);
    },
    /// Opens a file, and replaces a text in it.
    async edit(path, old, replacement) {
      await participant.browse(path);
      await middle(`.lm-TabBar-tab.jp-mod-current[title*="${path}"]:not(.jp-mod-dirty)`);
      const before = await participant.read(path), after = before.replace(old, replacement);
      assert.notEqual(after, before);
      await participant.write(after);
    },
    /// Prints an address in the terminal, clicks it, and returns the title of the tab that opens.
    async clickLink(address) {
      await participant.run(`clear; echo 'see:    ${address}, in a browser'`);
      const { x, y } = await page.evaluate(`document.querySelector(".xterm-screen").getBoundingClientRect().toJSON()`);
      const mouse = (type, down, button) => page.call("Input.dispatchMouseEvent", { type, x: x + 200, y: y + down, button, clickCount: 1 });
      // The terminal draws later than it receives, and looks for links only when the pointer enters a row.
      await until("the address is a link", async () => {
        for (const down of [100, 7]) await mouse("mouseMoved", down, "none");
        await page.settle();
        return page.evaluate(`!!document.querySelector(".xterm-cursor-pointer")`);
      });
      for (const type of ["mousePressed", "mouseReleased"]) await mouse(type, 7, "left");
      const tab = await until("the link opens", async () => (await page.call("Target.getTargets")).targetInfos
        .find(({ url, title }) => url === address && !address.includes(title)), 30);
      await page.call("Target.closeTarget", { targetId: tab.targetId });
      await page.call("Page.bringToFront");
      return tab.title;
    },
    /// Types a line in the terminal. `printed` then has what followed it.
    async enter(line) {
      await click(".jp-Terminal");
      await page.evaluate(`printed = ""`);
      await type(line);
      await press("Enter", 13);
    },
    /// Runs a line in the terminal, and returns its output.
    async run(line, seconds) {
      // A terminal that reconnects repeats its earlier output.
      const mark = randomInt(1e6), output = new RegExp(`BEGIN${mark}\n(.*?)END${mark}`, "s");
      await participant.enter(`echo BEGIN''${mark}; ${line}; echo END''${mark}`);
      return (await until(line, async () => (await printed()).match(output), seconds))[1];
    },
  };
  return participant;
}
