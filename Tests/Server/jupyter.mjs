// A participant's browser on JupyterHub.
import assert from "node:assert/strict";
import { openBrowser } from "../Browser/browser.mjs";

const size = { width: 1400, height: 900, scheme: "light" };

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
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await new Promise(done => setTimeout(done, 200))) {
      const found = await find().catch(() => null);
      if (found) return found;
    }
    assert.fail(`${what}: not within ${seconds} s.\n${await page.evaluate("document.body.innerText")}\n${await printed()}`);
  }
  const middle = (selector, text = "") => until(`${selector} ${text}`, () => page.evaluate(`(() => {
    const element = [...document.querySelectorAll(${JSON.stringify(selector)})]
      .find(each => each.offsetParent && each.textContent.includes(${JSON.stringify(text)}));
    element.scrollIntoView({ block: "nearest" });
    const box = element.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + Math.min(box.height / 2, 100);
    return element.contains(document.elementFromPoint(x, y)) && { x, y }; })()`));
  async function click(selector, text) {
    const point = await middle(selector, text);
    for (const type of ["mousePressed", "mouseReleased"]) {
      await page.call("Input.dispatchMouseEvent", { type, ...point, button: "left", clickCount: 1 });
    }
  }
  const type = text => page.call("Input.insertText", { text });
  async function press(key, windowsVirtualKeyCode, modifiers = 0) {
    for (const type of ["rawKeyDown", "keyUp"]) await page.call("Input.dispatchKeyEvent", { type, key, windowsVirtualKeyCode, modifiers });
  }

  const participant = {
    page, open, until, middle, click,
    async logIn(id, code) {
      await open(hub);
      await click("#username_input");
      await type(id);
      await click("#password_input");
      await type(code);
      await click("#login_submit");
      await middle(".jp-MarkdownViewer h1");
      participant.base = (await page.evaluate("location.href")).match(/.*\/user\/[^/]+\//)[0];
    },
    /// Opens a file in the editor, and replaces a text. The editor saves by itself.
    async edit(path, old, replacement) {
      const read = () => page.evaluate(`fetch("${participant.base}files/${path}", { cache: "no-store",
        headers: { "X-XSRFToken": document.cookie.match(/_xsrf=([^;]*)/)[1] } }).then(answer => answer.text())`);
      await open(`${participant.base}lab/tree/${path}`);
      await click(".jp-FileEditor .cm-content", (await read()).split("\n")[0]);
      const text = (await read()).replace(old, replacement);
      assert.ok(text.includes(replacement));
      await press("a", 65, 2);
      await type(text);
      await until("the editor saves", async () => await read() === text);
    },
    async openTerminal() {
      await click(".jp-FileBrowser [data-command='launcher:create']");
      await click(".jp-LauncherCard", "Terminal");
      await until("the prompt", async () => (await printed()).includes("$ "));
    },
    /// Prints an address in the terminal, clicks it, and returns the title of the tab that opens.
    async clickLink(address) {
      await participant.run(`clear; echo 'see:    ${address}, in a browser'`);
      const { x, y } = await page.evaluate(`document.querySelector(".xterm-screen").getBoundingClientRect().toJSON()`);
      for (const type of ["mouseMoved", "mousePressed", "mouseReleased"]) {
        await page.call("Input.dispatchMouseEvent", { type, x: x + 200, y: y + 7, button: type === "mouseMoved" ? "none" : "left", clickCount: 1 });
        await new Promise(done => setTimeout(done, 300));
      }
      const tab = await until("the link opens", async () => (await page.call("Target.getTargets")).targetInfos
        .find(({ url, title }) => url === address && !address.includes(title)), 30);
      await page.call("Target.closeTarget", { targetId: tab.targetId });
      await page.call("Page.bringToFront");
      return tab.title;
    },
    /// Types a line in the terminal, and returns its output.
    async run(line, seconds) {
      await click(".jp-Terminal");
      await page.evaluate(`printed = ""`);
      await type(`echo BEGIN''S; ${line}; echo END''S`);
      await press("Enter", 13);
      return (await until(line, async () => (await printed()).match(/BEGINS\n(.*)ENDS/s), seconds))[1];
    },
  };
  return participant;
}
