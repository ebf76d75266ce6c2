// Two participants work at once: CODES="CODE CODE" node participants.mjs HUB FOLDER ID ID. See ./check.
import assert from "node:assert/strict";
import { join } from "node:path";
import { openParticipant } from "./jupyter.mjs";

const [hub, folder, ...ids] = process.argv.slice(2), codes = process.env.CODES.split(" ");
const both = [await openParticipant(hub), await openParticipant(hub)], [first, second] = both;

const screenshot = (who, name) => who.screenshot(join(folder, `${name}-${both.indexOf(who) + 1}.png`));
async function step(what, people, check) {
  await Promise.all(people.map(check));
  console.log("ok: " + what);
}

try {
  await step("both log in, and see the rendered handout", both, async (who, index) => {
    await who.logIn(ids[index], codes[index]);
    await screenshot(who, "handout");
  });

  await step("both edit a file, run lab test, and open the failure's page", both, async who => {
    await who.edit("course/week0/src/cafe/server.py", "raise NotImplementedError",
      "from cafe.messages import EchoResponse\n        context.send(EchoResponse(request.id, request.text), to=client)");
    await screenshot(who, "editor");
    const output = await who.run("lab test");
    assert.match(output, /✔ 0A[^]*✘ 0B\.retry/);
    assert.doesNotMatch(await who.run("find ~/course -name '*checkpoint*'"), /checkpoint/);
    await screenshot(who, "terminal");
    who.failurePage = output.match(/see: +(http\S+),/)[1];
    assert.match(await who.clickLink(who.failurePage), /0B\.retry/);
    await who.open(who.failurePage);
    assert.ok(await who.page.evaluate("spaceTime.shown()"), "the page's script runs");
    await screenshot(who, "failure");
  });

  await step("a handout's diagram opens with its script", [first], async who => {
    await who.firstScreen();
    await who.browse("course/week1/Handout/1C.md");
    await who.click(".jp-MarkdownViewer a[href*='1C.1.html']");
    await who.middle(".jp-HTMLViewer iframe[sandbox*=allow-scripts]");
    await screenshot(who, "diagram");
  });

  await step("two clusters use the same ports", both, async (who, index) => {
    await who.firstScreen();
    // The second participant chooses Swift, if the machine has it. The log of week 3 is provided, so the starter can store records.
    const output = await who.run(`cd ~/course; lab start week3 --${index && process.env.WITH_SWIFT ? "swift" : "python"} >/dev/null; lab cluster up week3 --kafka-port 9092 --detach`, 600);
    who.clusterPage = output.match(/Watch it:\s+(http\S+)/)?.[1] ?? assert.fail(output);
    await who.run(`echo from-${index} | kcat -b 127.0.0.1:9092 -P -t returns`);
  });
  await step("each reaches only their own cluster", both, async (who, index) => {
    assert.equal(await who.run("kcat -b 127.0.0.1:9092 -C -t returns -e -q"), `from-${index}\n`);
    await who.run("lab cluster down");
  });

  await step("the cluster's page works behind the login", [first], async who => {
    await who.run("cp -R /usr/local/share/solved/src ~/course/week1; lab cluster up week1 --detach");
    assert.match(await who.run("curl -s localhost:8081/status"), /"node_id":2/);
    assert.match(await second.run("curl -sS localhost:8081/status"), /Failed to connect/);
    await who.open(who.clusterPage);
    await who.middle("#nodes tr.leader");
    const follower = await who.page.evaluate(`document.querySelector("#nodes tr[data-node]:not(.leader)").dataset.node`);
    await who.page.evaluate(`(({ node, key, value }) => [node.value, key.value, value.value] = ["${follower}", "색 a/b", "green"])
      (document.getElementById("request").elements)`);
    await who.click("#request [value=put]");
    await who.middle("#answer", "redirected");
    await who.click("#request [value=get]");
    await who.middle("#answer", "green");
    await who.click(`#nodes tr[data-node="${follower}"] .kill`);
    await who.middle(`#nodes tr[data-node="${follower}"] .state`, "down");
    await screenshot(who, "cluster");
  });

  await step("one cannot read the other's work, or the instructor's files", [second], async who => {
    const other = first.base.split("/").at(-2);
    for (const path of [`/srv/lab-server/${other}`, "/home/teacher", "/var/lib/lab-server", "/usr/local/src/course"]) {
      assert.match(await who.run(`ls ${path}`), /No such file|Permission denied/);
    }
    assert.equal(await who.run("ps -e -o uid= | sort -u | xargs"), await who.run("id -u"));
    for (const address of [first.failurePage, first.clusterPage]) {
      await who.open(address);
      assert.match(await who.page.evaluate("document.body.innerText"), /403|404/);
    }
  });

  await step("lab test finishes beside the other's endless loops", [second], async who => {
    await Promise.all(both.map(who => who.firstScreen()));
    await first.run("lab cluster down");
    const time = async () => (await who.run("cd ~/course; time lab test 0A")).match(/✔ 0A[^]*real\s+(\S+)/)[1];
    const alone = await time();
    await first.run("for n in $(seq 16); do timeout 120 sh -c 'while :; do :; done' & done; sleep 1");
    console.log(`lab test 0A took ${alone} alone, and ${await time()} beside 16 loops`);
    assert.match(await first.run("python3 -c 'bytearray(3 << 30)'; kill $(jobs -p)"), /MemoryError|Killed/);
  });
} catch (error) {
  for (const who of both) await screenshot(who, "error");
  throw error;
} finally {
  for (const who of both) who.page.close();
}
