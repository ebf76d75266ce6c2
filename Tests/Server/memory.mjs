// Prints the memory of a participant whose first screen is open: CODES="CODE..." node memory.mjs HUB ID... See ./measure.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { openParticipant, sleep } from "./jupyter.mjs";

const [hub, ...ids] = process.argv.slice(2), codes = process.env.CODES.split(" "), people = [], uids = [];

async function report(what) {
  await sleep(15_000);
  const pids = execFileSync("pgrep", ["--uid", uids.join()], { encoding: "utf8" }).trim().split("\n");
  const kilobytes = pids.reduce((sum, pid) => sum + Number(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8").match(/^Pss: *(\d+)/m)[1]), 0);
  console.log(`${what}: ${Math.round(kilobytes * 1024 / 1e6 / ids.length)} MB`);
}

try {
  for (const [index, id] of ids.entries()) {
    const who = await openParticipant(hub);
    people.push(who);
    await who.logIn(id, codes[index]);
    uids.push((await who.run("id -u")).trim());
  }
  await report("idle, with the first screen");
  for (const who of people) {
    await who.edit("course/week0/src/cafe/server.py", /$/, "        context.se");
    await who.press("Tab", 9);
    await who.middle(".jp-Completer-item", "set_timer");
  }
  await report("idle, after a completion");
} finally {
  for (const who of people) who.page.close();
}
