// A service with a disk and a shutdown, which must leave the same log as a real process and as a simulated one.
import fs from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";

async function useFiles(dataDir) {
  const folder = await fs.promises.mkdtemp(join(dataDir, "t"));
  const at = (name) => join(folder, name);
  await fs.promises.mkdir(at("a/b"), { recursive: true });
  await pipeline(["one", "two", "three"], fs.createWriteStream(at("a/b/stream")));
  await fs.promises.cp(at("a"), at("copy"), { recursive: true });
  await fs.promises.rename(at("copy/b/stream"), at("moved"));
  const file = await fs.promises.open(at("moved"), "r+");
  const seen = [await file.write("ONE", 0), await file.truncate(6), await file.sync(), (await file.stat()).size];
  seen.push(await file.read({ buffer: Buffer.alloc(2), position: 2 }), await promisify(fs.write)(file.fd, "!", 6));
  seen.push(
    await text(file.createReadStream({ start: 0 })),
    await file.close(),
    await file.stat().catch(({ code }) => code),
  );
  await fs.promises.writeFile(at("parts"), ["x", "y"], { mode: 0o600 });
  for await (const entry of await fs.promises.opendir(at("a"))) seen.push(entry.name, entry.isDirectory());
  seen.push(await (await fs.openAsBlob(at("parts"))).text());
  await fs.promises.rm(at("a"), { recursive: true });
  return [...seen, fs.readFileSync(at("parts"), "utf8"), fs.statSync(at("parts")).mode, fs.readdirSync(folder)];
}

export default async function start({ dataDir, life }) {
  const log = (...values) => fs.appendFileSync(join(dataDir, "log"), `${JSON.stringify(values)}\n`);
  log("start", life, await useFiles(dataDir));
  process.on("exit", (code) => log("exit", code));
  process.on("SIGTERM", (...values) => {
    log(...values);
    setTimeout(() => process.exit(), 5);
  });
  return {
    quit() {
      try {
        process.exit(3);
      } finally {
        log("survived");
      }
    },
    log: () => fs.readFileSync(join(dataDir, "log"), "utf8"),
  };
}

if (process.argv[2] === "real") {
  const node = await start({ dataDir: process.argv[3], life: Number(process.argv[4]) });
  process.on("message", node.quit).send(node.log());
}
