// Measures interactive reports in a browser: size, time until one can use them, seeking and playing.
// Usage: npm run bench -- page reports/thirteen-regions/report.html …
// Needs Debian's package `chromium`, or CHROMIUM with the path of another. Times are those of a wall clock, on an idle machine;
// the processor time until a page is usable is that of its main thread, and hardly depends on what else the machine does.
import { statSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { chromium } from "playwright-core";

const files = process.argv.slice(2);
if (files.length === 0) {
  console.error("usage: npm run bench -- page REPORT.html …");
  process.exit(2);
}

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
console.log("page                              MiB  usable ms  processor ms  seek p50  seek p95 ms  frames/s");
for (const file of files) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  // From the start of the navigation until the frame in which the viewer is first shown.
  await page.addInitScript(`
    new MutationObserver((_, observer) => {
      if (document.querySelector(".slider, .plane") === null) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => {
        window.usable = performance.now();
        performance.mark("usable");
      }));
    }).observe(document, { childList: true, subtree: true });`);
  await browser.startTracing(page, { categories: ["toplevel", "blink.user_timing"] });
  await page.goto(pathToFileURL(resolve(file)).href);
  // The page forbids scripts to wait in it.
  while (!(await page.evaluate("window.usable"))) await page.waitForTimeout(20);
  const processor = processorTime(JSON.parse(String(await browser.stopTracing())).traceEvents);
  await page.waitForTimeout(1500);
  const usable = await page.evaluate("window.usable");
  const isRun = (await page.locator(".slider").count()) > 0;
  const seeks = isRun ? await page.evaluate(seekAnywhere) : null;
  const frames = isRun ? await page.evaluate(playFromStart) : null;
  const columns = [
    (statSync(file).size / 2 ** 20).toFixed(2).padStart(6),
    usable.toFixed(0).padStart(10),
    processor.toFixed(0).padStart(13),
    (seeks?.p50.toFixed(0) ?? "–").padStart(9),
    (seeks?.p95.toFixed(0) ?? "–").padStart(12),
    (frames?.toFixed(0) ?? "–").padStart(9),
  ];
  console.log(`${resolve(file).split(/[/\\]/).slice(-2)[0].slice(0, 30).padEnd(30)} ${columns.join(" ")}`);
  await page.close();
}
await browser.close();

/** Milliseconds that the main thread of the page worked until it was usable. */
function processorTime(events) {
  const usable = events.find(({ name }) => name === "usable");
  const tasks = events.filter(
    ({ name, pid, tid, ts }) => /RunTask$/.test(name) && pid === usable.pid && tid === usable.tid && ts < usable.ts,
  );
  return tasks.reduce((sum, { tdur = 0 }) => sum + tdur, 0) / 1000;
}

// These run in the page.

/** Milliseconds from the wish for another moment until its frame is drawn; up to a frame of that is waiting for the screen. */
async function seekAnywhere() {
  const slider = document.querySelector(".slider");
  const times = [];
  for (let round = 1; round <= 200; round++) {
    await new Promise(requestAnimationFrame);
    const start = performance.now();
    const share = (round * 0.6180339887) % 1;
    slider.value = String(Number(slider.min) + share * (slider.max - slider.min));
    slider.dispatchEvent(new Event("input"));
    await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  return { p50: times[100], p95: times[190] };
}

async function playFromStart() {
  const slider = document.querySelector(".slider");
  slider.value = slider.min;
  slider.dispatchEvent(new Event("input"));
  document.querySelector(".play").click();
  const seconds = 5;
  const end = performance.now() + seconds * 1000;
  let frames = 0;
  for (; performance.now() < end; frames++) await new Promise(requestAnimationFrame);
  document.querySelector(".play").click();
  return frames / seconds;
}
