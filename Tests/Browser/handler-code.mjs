// Reads a handler's lines and a field's history from a failure page: node handler-code.mjs FILE.html
//
// The page is that of ReplayViewTests, whose node raises an exception on a second acknowledgement.
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { checkInBrowser } from "./browser.mjs";

await checkInBrowser(async (page, text) => {
  // What a browser's window leaves of a display of 1366 × 768.
  await page.open(resolve(process.argv[2]), { width: 1366, height: 650, scheme: "light" });
  const event = await page.evaluate("spaceTime.picture.violation.event");
  assert.ok((await text("#details h2")).startsWith(`@${process.argv[3]} `), "the page numbers the event as the screen does");
  assert.equal(String(event + 1), process.argv[3]);
  assert.ok(await page.evaluate("document.querySelector('canvas').getBoundingClientRect().bottom <= innerHeight + 1"),
    "the diagram is in the window");
  assert.match(await text("#code"), /self\.open«.*»\.remove\(.*✘ KeyError/);
  assert.ok((await text("#code")).includes("'</script><img src=x onerror=alert(1)>'"), "code stays text");
  assert.ok((await text("#code")).includes("«'<b>n"), "a value stays text");
  assert.equal(await page.evaluate("document.querySelectorAll('aside img, aside b').length"), 0);
  await page.evaluate("[...document.querySelectorAll('#fields button')].find(button => button.textContent === 'open').click()");
  assert.match(await text("#field-history"), /History of n\d\.open[^]*@\d+ [^]*− open.*broadcast\.py:\d+/);
});
