// Takes and answers a shared question: node board-questions.mjs ADDRESS BOARD_TOKEN MARKUP
//
// One participant has shared a failure of 0A.echo. MARKUP is their question, and their code prints it.
import assert from "node:assert/strict";
import { checkInBrowser, chromium } from "./browser.mjs";

if (!chromium) throw new Error("this test needs Chromium");

const [address, token, markup] = process.argv.slice(2);
await checkInBrowser(async page => {
  const on = (selector, code) => page.evaluate(`document.querySelector(${JSON.stringify(selector)}).${code}`);
  const waitFor = selector => page.waitFor(`document.querySelector(${JSON.stringify(selector)}) !== null`);

  async function type(selector, text) {
    await on(selector, "focus()");
    await page.call("Input.insertText", { text });
  }

  await page.open(`${address}/board#${token}`, { width: 1280, height: 800, scheme: "light" });
  await waitFor("[data-action=take]");
  await type("#assistant", "<b>Kim");
  for (const action of ["take", "release", "take"]) {
    await waitFor(`[data-action=${action}]`);
    await on(`[data-action=${action}]`, "click()");
  }
  await waitFor("tr.taken");
  assert.equal(await on("#rows .assistant", "textContent"), "taken by <b>Kim");

  await on("[data-action=open]", "click()");
  await waitFor("iframe");
  await on("#files", "value = 'week0/src/cafe/server.py'");
  await on("#files", "dispatchEvent(new Event('change'))");
  await type("#reply", markup + "\nSend it.");
  await on("#answer button", "click()");
  await waitFor("#replies li");
  for (const selector of ["#asked", "#screen", "#code", "#replies"]) assert.ok((await on(selector, "textContent")).includes(markup), selector);
  assert.equal(await on("body", "querySelectorAll('img, b').length"), 0, "markup stays text");
  const diagram = await on("iframe", "srcdoc");
  assert.ok(diagram.includes("onerror=alert(1)") && !diagram.includes("<img"), "the diagram has the print as data");
  assert.equal(await on("iframe", "contentDocument"), null, "the diagram has another origin");
});
