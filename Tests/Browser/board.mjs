// Checks both views of a running workshop: node board.mjs ADDRESS BOARD_TOKEN PROJECTOR_TOKEN
//
// Ana and Bo fail 0A.echo, and Bo is asking for help. Cy has not joined. Ana's name is markup.
import assert from "node:assert/strict";
import { chromium, openBrowser } from "./browser.mjs";

if (!chromium) {
  console.log("skipped: there is no Chromium here");
  process.exit(process.env.LAB_REQUIRE_BROWSER ? 1 : 0);
}

const [address, boardToken, projectorToken] = process.argv.slice(2);
const page = await openBrowser();
const texts = selector => page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map(found => found.textContent)`);

const { waitFor } = page;

// With another fragment alone, the page would not load again.
let loads = 0;
const open = (path, token, width = 1280) => page.open(`${address}${path}?${++loads}#${token}`, { width, height: 800, scheme: "light" });

try {
  await open("/projector", projectorToken);
  await waitFor("!document.querySelector('main').hidden");
  assert.equal(await page.evaluate("location.hash"), "", "the room cannot read the token");
  assert.match((await texts("#counts"))[0], /2 joined · 1 waiting for help/);
  assert.match((await texts("#stages li"))[0], /^0A Echo0 passed, 2 working on it/);
  assert.match((await texts("#problems li"))[0], /2 participants in 0A/);
  assert.doesNotMatch(await page.evaluate("document.querySelector('main').innerHTML"), /김보라|onerror|왜|=Cy/, "no names");

  await open("/board", boardToken);
  await waitFor("document.querySelectorAll('#rows tr').length === 3");
  assert.deepEqual(await texts("#rows .name"), ["김보라", "<img src=x onerror=alert(1)>", "=Cy"], "the raised hand is first");
  assert.deepEqual(await texts("#rows q"), ['<b>왜</b> "안\\ 되죠?"']);
  assert.deepEqual(await texts("#rows img, #rows b"), [], "names and questions stay text");
  assert.match((await texts("#rows tr"))[1], /^working.*ana · Swift0AEcho.+ 0A\.echo< 1 min/);

  await page.evaluate("document.querySelector('#rows button').click()");
  await waitFor("document.querySelector('#counts').textContent.includes('0 waiting for help')");
  await open("/board", "", 390);
  await waitFor("document.querySelectorAll('#rows tr').length === 3");
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= 390"), "it fits a phone");
  assert.deepEqual(page.errors, [], "the console has no errors");

  await open("/board", projectorToken);
  await waitFor("document.querySelector('#connection').textContent.includes('whole address')");
  assert.deepEqual(await texts("#rows tr"), [], "the projector's token does not open the board");
} catch (error) {
  console.error("failed: " + error.message);
  process.exitCode = 1;
} finally {
  page.close();
}
