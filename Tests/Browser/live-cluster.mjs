// Drives the page of a live cluster of week 1 in a browser: node live-cluster.mjs URL [--screenshots FOLDER]
//
// By mouse and by keyboard: cuts the leader off, sees another one elected, writes a key and reads it, kills, restarts,
// pauses, and joins the sides again. The cluster has five nodes that run, and is left whole.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium, openBrowser } from "./browser.mjs";

const options = process.argv.slice(2), url = options[0];
const folder = options.includes("--screenshots") ? options[options.indexOf("--screenshots") + 1] : null;
if (!url) {
  console.error("usage: node live-cluster.mjs URL [--screenshots FOLDER]");
  process.exit(64);
}
if (!chromium) {
  console.log("skipped: there is no Chromium here (apt-get install chromium, or name one in CHROMIUM)");
  process.exit(0);
}

const page = await openBrowser();
const text = selector => page.evaluate(`document.querySelector(${JSON.stringify(selector)})?.textContent ?? ""`);
const row = (node, part) => `#nodes tr[data-node="${node}"] ${part}`;

/// Waits until an expression of the page is true, and returns it.
async function until(what, expression, seconds = 15) {
  const end = performance.now() + seconds * 1000;
  while (performance.now() < end) {
    const value = await page.evaluate(expression);
    if (value) return value;
    await new Promise(done => setTimeout(done, 50));
  }
  assert.fail(`${what}: not within ${seconds} s. The page says: ${await text("header")} ${await text("#told")} ${await text("#answer")}`);
}
const untilText = (what, selector, pattern) =>
  until(what, `${pattern}.test(document.querySelector(${JSON.stringify(selector)})?.textContent ?? "")`);
const leader = () => until("a node leads", `Number(document.querySelector("#nodes tr.leader")?.dataset.node)`);

/// The middle of an element, in the window.
const middle = selector => page.evaluate(`(() => { const element = document.querySelector(${JSON.stringify(selector)});
  element.scrollIntoView({ block: "nearest" });
  const box = element.getBoundingClientRect(); return [box.x + box.width / 2, box.y + box.height / 2]; })()`);
const mouse = (type, [x, y]) => page.call("Input.dispatchMouseEvent",
  { type, x, y, button: "left", buttons: type === "mouseReleased" ? 0 : 1, clickCount: 1 });
async function click(selector) {
  const place = await middle(selector);
  await mouse("mousePressed", place);
  await mouse("mouseReleased", place);
}
async function drag(selector, [x, y]) {
  const [fromX, fromY] = await middle(selector);
  await mouse("mousePressed", [fromX, fromY]);
  for (const part of [0.3, 0.7, 1]) await mouse("mouseMoved", [fromX + (x - fromX) * part, fromY + (y - fromY) * part]);
  await mouse("mouseReleased", [x, y]);
}
async function ask(node, action, key, value) {
  await page.evaluate(`(() => { const { elements } = document.getElementById("request");
    [elements.node.value, elements.key.value, elements.value.value] = ${JSON.stringify([String(node), key, value ?? ""])}; })()`);
  await click(`#request [value=${action}]`);
}
/// Sends a request until its answer matches. On a busy machine, an election can interrupt any request, so a client retries.
async function askUntil(what, pattern, chooseNode, ...request) {
  for (let attempt = 0; attempt < 5; attempt++) {
    await ask(await chooseNode(), ...request);
    await untilText(what, "#answer", /ms\)$|^No reply/);
    if (pattern.test(await text("#answer"))) return;
    await new Promise(done => setTimeout(done, 1000));
  }
  assert.fail(`${what}: ${await text("#answer")}`);
}
async function picture(name) {
  await new Promise(done => setTimeout(done, 600));  // nodes are on their way to their places
  if (folder) writeFileSync(join(folder, name + ".png"), await page.screenshot());
}

async function checkByMouse(width) {
  const first = await leader();
  await picture(`calm-${width}`);

  const box = await page.evaluate(`(({ x, y, height }) => [x + 4, y + height / 2])(document.getElementById("stage").getBoundingClientRect())`);
  await drag(`.node[data-node="${first}"] .disc`, box);
  await untilText("the leader is dragged away", "#remarks", /partition: /);
  const newLeader = () => until("the others elect a leader",
    `(node => node && node !== ${first} && node)(Number(document.querySelector("#nodes tr.leader")?.dataset.node))`);
  const follower = () => newLeader().then(second => [1, 2, 3, 4, 5].find(node => node !== first && node !== second));
  await newLeader();
  await picture(`cut-${width}`);

  const value = `written at ${width}`;
  await askUntil("the new leader writes", /done/, newLeader, "put", "colour", value);
  const redirected = new RegExp(`is not the leader and redirected the request to (n\\d)\\. \\1: “${value}”`);
  await askUntil("a follower redirects the reader", redirected, follower, "get", "colour");

  await click("#heal");
  await untilText("the network is whole", "#remarks", /^((?!partition|still acts).)*$/);
  await untilText("the old leader follows", row(first, ".state"), /follower/);

  const last = await leader();
  await click(row(last, ".kill"));
  await untilText("the node is killed", row(last, ".state"), /down/);
  await until("another node leads",
    `(node => node && node !== ${last})(Number(document.querySelector("#nodes tr.leader")?.dataset.node))`);
  await picture(`dead-${width}`);
  await click(row(last, ".kill"));
  await untilText("the node is restarted", row(last, ".state"), /follower/);
  await askUntil("the value has outlived its leader", new RegExp(`“${value}”`), leader, "get", "colour");
  assert.match(await text("#verdict"), /holds/, "the history is judged");
}

async function checkByKeyboard() {
  const node = await leader();
  await page.evaluate(`document.querySelector('.node[data-node="${node}"]').focus()`);
  await page.press("ArrowRight");
  await untilText("→ cuts a node off", "#remarks", new RegExp(`partition: .* \\| ${node}(?!,)`));
  await page.press("ArrowLeft");
  await untilText("← joins it again", "#remarks", /^((?!partition).)*$/);
  await page.press("p");
  await untilText("p pauses it", row(node, ".state"), /paused/);
  await page.press("p");
  await untilText("p lets it go on", row(node, ".state"), /leader|follower|candidate/);
  await page.press("k");
  await untilText("k kills it", row(node, ".state"), /down/);
  // Each announcement replaces the previous one, which a slow machine might otherwise miss.
  await page.evaluate(`window.announced = ""; new MutationObserver(([change]) => { announced += change.target.textContent; })
    .observe(document.getElementById("spoken"), { childList: true })`);
  await page.press("r");
  await untilText("r restarts it", row(node, ".state"), /follower/);
  // Of a burst of events, only the last four are read out.
  await until("it is said aloud", `/n${node} starts|events not read out/.test(announced)`);
}

/// What a student writes is text, however it looks.
async function checkStrings() {
  const value = `</script><img src=x onerror="document.title='out'">\u202e`.repeat(1500);
  await askUntil("a long value is written", /done/, leader, "put", "<b>\u202e/?#%", value);
  await askUntil("a long value is read", /onerror.*characters/s, leader, "get", "<b>\u202e/?#%");
  assert.equal(await page.evaluate("document.querySelectorAll('img, b b').length"), 0);
  assert.notEqual(await page.evaluate("document.title"), "out");
}

for (const [width, height, scheme] of [[1280, 800, "light"], [390, 844, "dark"]]) {
  await page.open(url, { width, height, scheme });
  await checkByMouse(width);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `nothing sticks out at ${width}`);
}
await checkByKeyboard();
await checkStrings();
assert.deepEqual(page.errors.filter(error => !/status of (404|50\d)/.test(error)), []);
page.close();
console.log("passed: the live cluster");
