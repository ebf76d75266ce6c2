// A new participant of a Python class edits over a slow link: CODE=CODE node editor.mjs HUB FOLDER ID. See ./check.
// The server has 1A's catch-up code in /usr/local/share/catch-up.tar.gz. ONLY=PATTERN selects steps.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { existsSync, mkdtempSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { CONTROL, openParticipant, sleep } from "./jupyter.mjs";
import { openSlowLink } from "./slow-link.mjs";

const ROUND_TRIP_MS = 150, TRIES = 20, OUTAGE_SECONDS = 150;
const SERVER = "course/week0/src/cafe/server.py", NODE = "course/week1/src/raft/node.py";
const [hub, folder, id] = process.argv.slice(2);
const link = await openSlowLink(hub, ROUND_TRIP_MS), who = await openParticipant(link.address);

const screenshot = name => who.screenshot(join(folder, `editor-${name}.png`));
const shows = text => who.middle(".jp-FileEditor", text);
const notice = text => who.middle(".Toastify__toast", text);
const saved = text => who.until(`${text} is saved`, async () => await who.read(SERVER) === text, 60);
// The file list opens a dialog if its folder is gone when it refreshes.
const leaveFolder = () => who.browse("course");
/// Waits until the terminal accepts keys after an outage.
async function reconnected() {
  await who.until("the notice of the outage goes", () => who.page.evaluate(`!document.body.innerText.includes("no connection")`), 30);
  await who.until("the terminal answers", async () => {
    await who.enter("echo back''again");
    await sleep(1000);
    return (await who.printed()).includes("backagain");
  }, 30);
}
/// Checks completion, with a name that only the latest text defines, and error marks.
async function completes(name) {
  await who.write(`${name}_defined = 1\n${name}_undefined\n`);
  await who.middle(".cm-lintRange-error", `${name}_undefined`);
  await who.type(`${name}_detail = 2\n${name}_de`);
  await sleep(1000);
  await who.press("Tab", 9);
  await who.middle(".jp-Completer-item", `${name}_detail`);
  await who.press("Escape", 27);
}
async function step(what, check) {
  if (!what.match(process.env.ONLY)) return;
  await check();
  console.log("ok: " + what);
}

try {
  await who.logIn(id, process.env.CODE);
  const starter = await who.read(SERVER);

  await step("the first screen has the handout, the file to edit and a terminal", async () => {
    await shows("class Server");
    await screenshot("first");
    const [, rows, columns] = (await who.run("pwd; stty size")).match(/course\/week0\n(\d+) (\d+)/);
    assert.ok(rows >= 24 && columns >= 80, `the terminal has ${rows} rows and ${columns} columns`);
    const lines = await who.page.evaluate(
      `document.querySelector(".jp-FileEditor").clientHeight / parseFloat(getComputedStyle(document.querySelector(".jp-FileEditor .cm-line")).lineHeight)`);
    assert.ok(lines >= 16, `the editor shows ${lines} lines`);
    assert.doesNotMatch(await who.page.evaluate(`document.getElementById("jp-MainMenu").innerText`), /Run|Kernel|실행|커널/);
    await who.middle(".lab-added", "context.send");
  });

  await step("Python has completion, signatures and error marks", async () => {
    await who.write(starter + "        undefined_name");
    await who.middle(".cm-lintRange-error", "undefined_name");
    await who.type("\n        context.se");
    await who.press("Tab", 9);
    await who.middle(".jp-Completer-item", "set_timer");
    await screenshot("completion");
    await who.press("Escape", 27);
    await who.type("nd(OrderResponse");
    await who.type("(");
    await who.middle(".lsp-signature-help", "id: int");
    await screenshot("signature");
    await who.press("Escape", 27);
  });

  await step(`on busy cores, lab test gets the last edit in ${TRIES} of ${TRIES} tries`, async () => {
    await who.run("true");
    const start = performance.now();
    await who.page.evaluate(`printed = ""`);
    await who.type(" ");
    while (!await who.printed()) assert.ok(performance.now() - start < 60_000, "the terminal echoes");
    assert.ok(performance.now() - start >= ROUND_TRIP_MS, "the terminal's WebSocket is delayed");
    const loops = Array.from({ length: availableParallelism() }, () => spawn("timeout", ["600", "sh", "-c", "while :; do :; done"]));
    try {
      for (let count = 1; count <= TRIES; count++) {
        await who.write(starter.replace("NotImplementedError", `ValueError("edit ${count}.")`));
        // grep reads the file at once. lab starts slowly enough to hide a late save.
        const output = await who.run(`grep -c 'edit ${count}\\.' ~/${SERVER}; lab test 0A --seeds 1`);
        assert.match(output, new RegExp(`^1\n[^]*ValueError: edit ${count}\\.`));
      }
    } finally {
      for (const loop of loops) loop.kill();
    }
  });

  // The step above also passes if saves are only fast.
  await step("a command waits for a save that takes 8 s", async () => {
    link.stall("# stalled", 8000);
    await who.write("# stalled");
    assert.equal(await who.run(`cat ~/${SERVER}`), "# stalled");
  });

  await step("an edit waits while offline, also after a save whose answer was lost", async () => {
    link.cutAfter("# unanswered");
    await who.write("# unanswered");
    await notice("server.py");
    await who.write("# offline");
    await screenshot("offline");
    link.restore();
    await reconnected();
    assert.equal(await who.run(`cat ~/${SERVER}`), "# offline");
  });

  // JupyterLab's own attempts end within 120 s. A silent link of 20 s outlasts both our timeouts.
  for (const [kind, seconds] of [["cut", OUTAGE_SECONDS], ["silence", 20]]) {
    await step(`after ${seconds} s of outage (${kind}), the terminal and completion work, and nothing typed meanwhile has run`, async () => {
      const size = await who.run("kept=shell; stty size");
      link[kind]();
      const outage = sleep(seconds * 1000);
      await who.enter("touch ~/typed-at-once");
      await notice("no connection");
      await who.enter("touch ~/typed-later");
      await screenshot(kind);
      await outage;
      link.restore();
      await notice("connection is back");
      await reconnected();
      assert.equal(await who.run("echo $kept; ls ~ | grep typed; stty size"), "shell\n" + size);
      await completes(kind);
      await screenshot(kind + "-over");
    });
  }

  await step("a reload keeps the cursor", async () => {
    await who.write("first\n\nmine\n\nlast");
    await saved("first\n\nmine\n\nlast");
    for (const [key, code] of [["ArrowUp", 38], ["ArrowUp", 38], ["End", 35]]) await who.press(key, code);
    await who.run(`sed -i 's/first/new\\n😀/; s/last/end/' ~/${SERVER}`);
    await shows("end");
    await who.page.evaluate(`document.querySelector(".jp-FileEditor .cm-content").focus()`);
    await who.type(" too");
    await saved("new\n😀\n\nmine too\n\nend");
  });

  await step("text that one key replaces has an earlier version", async () => {
    await who.write(starter + "# precious");
    await saved(starter + "# precious");
    await who.write("x");
    await saved("x");
    assert.equal(await who.run(`cat "$(ls -d ~/earlier-versions/${SERVER}/* | tail -n 1)"`), starter + "# precious");
  });

  await step("a file that changes under an unsaved edit keeps both versions", async () => {
    await who.run(`(timeout 60 sh -c 'until grep -q trigger $0; do sleep 0.2; done; sleep 1; echo "# theirs" >$0' ~/${SERVER} &)`);
    link.cutAfter("# trigger");
    await who.write("# trigger");
    await notice("server.py");
    await who.write("# mine");
    await sleep(4000);
    link.restore();
    await shows("# theirs");
    await notice("unsaved-edits");
    await screenshot("conflict");
    await reconnected();
    assert.equal(await who.run(`cat ~/${SERVER} ~/unsaved-edits/*`), "# theirs\n# mine");
  });

  await step("a refused save is reported, and leaves the terminal usable", async () => {
    await leaveFolder();
    await who.run("mv src away");
    await who.write("# refused");
    await notice("No such file");
    await who.run("mv away src");
    await saved("# refused");
  });

  await step("Ctrl+S saves without a question", async () => {
    await who.write("# by hand");
    await who.press("s", 83, CONTROL);
    await saved("# by hand");
    await sleep(1000);
    assert.ok(await who.page.evaluate(`!document.querySelector(".jp-Dialog, .lm-TabBar-tab.jp-mod-dirty")`));
  });

  await step("catch-up code survives an open tab", async () => {
    const output = await who.run("cd ~/course; lab start --catch-up /usr/local/share/catch-up.tar.gz");
    const moves = output.match(/(?<=^ *)mv .*/gm) ?? assert.fail(output);
    const provided = await who.read(NODE.replace("week1", moves[1].split(" ")[1]));
    // This makes the catch-up code the older file.
    await who.edit(NODE, /$/, "# my attempt");
    await leaveFolder();
    for (const move of moves) await who.run(move);
    await who.until("the tab reloads", () => who.page.evaluate(`!document.body.innerText.includes("# my attempt")`), 30);
    await who.click(".jp-FileEditor");
    await who.press("z", 90, CONTROL);
    await who.press("End", 35, CONTROL);
    await who.type("# continued");
    assert.equal(await who.run(`cat ~/${NODE}`), provided + "# continued");
    assert.equal(await who.run("tail -n 1 week1-old/src/raft/node.py"), "# my attempt");
  });

  await step("a double click edits the form", async () => {
    await who.run("cd ~/course; lab submit week1 </dev/null");
    await who.edit("course/week1/SUBMISSION.md", /$/, "My answer");
    assert.equal(await who.run("tail -n 1 week1/SUBMISSION.md"), "My answer");
    await screenshot("form");
  });

  await step("the course folder can be downloaded", async () => {
    const downloadPath = mkdtempSync(join(folder, "downloads-")), archive = join(downloadPath, "course.tar.gz");
    await who.page.call("Page.setDownloadBehavior", { behavior: "allow", downloadPath });
    await who.click(".jp-BreadCrumbs-home");
    await who.click(".jp-DirListing-item", "course", { button: "right" });
    await screenshot("download");
    await who.click(".lm-Menu-item[data-command='filebrowser:download-archive']");
    await who.until("the download", async () => existsSync(archive));
    for (const path of [SERVER, "course/.lab-course.json"]) {
      assert.equal(execFileSync("tar", ["-xOf", archive, path], { encoding: "utf8" }), await who.read(path));
    }
    const { token } = JSON.parse(await who.read("course/.lab/workshop/membership.json")).admission;
    assert(token && !execFileSync("tar", ["-xOf", archive], { maxBuffer: 2 ** 30 }).includes(token), "the archive has the token");
  });

  await step("an open tab brings no old text back after a restart", async () => {
    await who.edit(SERVER, /[^]*/, "# before");
    await saved("# before");
    await sleep(2000);
    link.cut();
    await who.type(", unsaved");
    const elsewhere = await openParticipant(hub);
    try {
      await elsewhere.logIn(id, process.env.CODE);
      await elsewhere.open(hub + "/hub/home");
      await elsewhere.until("the button works", () => elsewhere.page.evaluate(`!!jQuery._data(document.getElementById("stop"), "events")`));
      await elsewhere.click("#stop");
      await elsewhere.until("the server stops", () => elsewhere.page.evaluate(`!document.getElementById("stop")?.offsetParent`));
      await elsewhere.click("#start");
      await elsewhere.untilReady();
      await elsewhere.edit(SERVER, "# before", "# after");
      await elsewhere.run("true");
      link.restore();
      await notice("your login has ended");
      await screenshot("restart");
      assert.equal(await elsewhere.read(SERVER), "# after");
    } finally {
      elsewhere.page.close();
    }
  });
} catch (error) {
  await screenshot("error");
  throw error;
} finally {
  who.page.close();
  link.close();
}
