// A new participant goes from the login through week 0 and a shared question to a receipt, in the class's language:
// CODE=CODE BOARD=ADDRESS node walk.mjs HUB FOLDER ID. See ./check.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { openParticipant } from "./jupyter.mjs";

const QUESTION = "Why is there no <b>echo</b>? 왜죠?", REPLY = "Call context.send. 응답을 보내세요.";
const [hub, folder, id] = process.argv.slice(2);
const who = await openParticipant(hub), assistant = await openParticipant(hub);

let count = 0;
const screenshot = (name, of = who) => of.screenshot(join(folder, `walk-${id}-${count++}-${name}.png`));
/// Types a line, and returns the output up to the shell's prompt or lab's next question.
async function say(line, end = /week0\$ $/) {
  await who.enter(line);
  return (await who.until(line, async () => (await who.printed()).match(new RegExp(`\n[^]*(${end.source})`)), 300))[0];
}

try {
  await who.open(hub);
  await screenshot("login");
  await who.logIn(id, process.env.CODE);
  assert.match(await say("lab next"), /server\.py/);
  await screenshot("next");
  await who.edit("course/week0/src/cafe/server.py", "raise NotImplementedError", "print('my attempt')");
  assert.match(await say("lab test"), /✘ 0A/);
  await screenshot("failure");
  assert.match(await say(`lab ask --share '${QUESTION}'`, /\[Y\/n\] $/), /server\.py/);
  await say("");
  await screenshot("question");

  await assistant.open(process.env.BOARD);
  await assistant.click("#assistant");
  await assistant.type("Kim");
  await assistant.click("[data-action=take]");
  await assistant.middle("tr.taken", "Kim");
  await screenshot("board", assistant);
  await assistant.click("tr.taken [data-action=open]");
  await assistant.middle("#asked", QUESTION);
  await assistant.middle("#screen", "0A.echo");
  await assistant.click("#reply");
  await assistant.type(REPLY);
  await assistant.click("#answer button");
  await assistant.middle("#replies li", REPLY);
  await screenshot("shared", assistant);
  await assistant.middle("iframe");
  await screenshot("diagram", assistant);
  assert.ok((await say("lab status")).includes(REPLY), "the next command shows the reply");
  await screenshot("reply");

  for (const name of ["client.py", "server.py"]) {
    const solution = readFileSync(new URL(`../../Solutions/Python/week0-lost-reply/src/cafe/${name}`, import.meta.url), "utf8");
    await who.edit(`course/week0/src/cafe/${name}`, /[^]*/, () => solution);
  }
  assert.match(await say("lab test"), /✔ 0A[^]*✔ 0B[^]*✔ 0C/);
  await screenshot("passed");
  for (const line of ["lab submit week0 --send", "Nobody", "None", "1"]) await say(line, /: $/);
  await screenshot("form");
  assert.match(await say("Retries"), /(Receipt|접수 번호) \S+: /);
  await screenshot("receipt");
  console.log(`ok: ${id} goes from the login through a shared question to a receipt`);
} catch (error) {
  for (const of of [who, assistant]) await screenshot("error", of);
  throw error;
} finally {
  for (const { page } of [who, assistant]) page.close();
}
