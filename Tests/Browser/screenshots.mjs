// Writes the screenshots of README and the manual from real runs: node Tests/Browser/screenshots.mjs PATH-OF-LAB
//
// It needs Chromium, Python, pngquant and the grader's sandbox, and takes about two minutes.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chromium, openBrowser } from "./browser.mjs";

if (process.argv.length !== 3 || !chromium) {
  console.error("usage: node screenshots.mjs PATH-OF-LAB, on a machine with Chromium");
  process.exit(64);
}
const program = resolve(process.argv[2]);
const images = fileURLToPath(new URL("../../Labs/Manual/Images/", import.meta.url));
const work = mkdtempSync(join(tmpdir(), "lab-screenshots-"));

/** Runs lab in a folder under `work`, and returns its output. */
const lab = (folder, line) => execFileSync(program, line.split(" "),
  { cwd: join(work, folder), env: { ...process.env, TMPDIR: work }, encoding: "utf8" });

const page = await openBrowser();
await page.call("Emulation.setScrollbarsHidden", { hidden: true });
async function save(name, address, width, height) {
  await page.open(address, { width, height, scheme: "light" });
  await sleep(1500);
  const file = join(images, name + ".png");
  execFileSync("pngquant", ["--force", "--strip", "--nofs", "--output", file, "64", "-"], { input: await page.screenshot() });
  console.log("Wrote " + file);
}

try {
  await save("diagram", lab(".", "demo --python").match(/\/\S+\.html/)[0], 1280, 580);

  lab(".", "demo --class sample");
  lab("sample", "grade submissions/ --assignment hw1 --roster class.csv");
  lab("sample", "grade --release --assignment hw1");
  lab("sample", "gradebook --feedback feedback --assignment hw1");
  await save("feedback", join(work, "sample/feedback/1003-hw1.html"), 860, 560);

  lab(".", "demo --python --folder lecture");
  try {
    lab("lecture", "cluster up week1 --detach --port 18080");
    await sleep(2000);
    lab("lecture", "cluster partition 1,2|3,4,5");
    await sleep(2000);
    await save("cluster", "http://localhost:18080/", 1280, 560);
  } finally {
    lab("lecture", "cluster down");
  }
} finally {
  page.close();
  rmSync(work, { recursive: true, force: true });
}
