// Reads a print, a field and a disk value from a failure page: node node-contents.mjs FILE.html
//
// The page is one of week 1, whose nodes print "<b>tick</b> of NODE" whenever a timer fires.
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { checkInBrowser } from "./browser.mjs";

await checkInBrowser(async (page, text) => {
  await page.open(resolve(process.argv[2]), { width: 1280, height: 800, scheme: "light" });
  const { id, node } = await page.evaluate("spaceTime.picture.events.find(event => event.kind === 'timer')");
  await page.evaluate(`spaceTime.select(${id})`);
  assert.ok((await text("#prints")).startsWith(`<b>tick</b> of n${node}`), "a print stays text");
  assert.match(await text("#changed-fields"), /^currentTerm: 0 → 1$/m);
  assert.match(await text("#fields"), /^currentTerm: 1$/m);
  assert.match(await text("#disk"), /term: 1$/im);
  await page.evaluate(`spaceTime.select(spaceTime.picture.events.findIndex(event => event.node === ${node}))`);
  assert.match(await text("#fields"), /^currentTerm: 0$/m, "an earlier event shows the earlier state");
});
