import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as after } from "node:timers/promises";

/**
 * Opens a page in Debian's Firefox, which Playwright cannot drive, and evaluates an expression there until it is true or the time is over.
 * Speaks Marionette, Firefox's own protocol: `length:[0, id, command, parameters]`, answered by `length:[1, id, error, result]`.
 */
export async function isTrueInFirefox(
  program: string,
  { profile, address, expression }: { profile: string; address: string; expression: string },
): Promise<boolean> {
  writeFileSync(join(profile, "user.js"), 'user_pref("marionette.port", 0);\n');
  const options = ["--headless", "--no-remote", "--marionette", "--profile", profile];
  const firefox = spawn(program, options, { stdio: "ignore", env: { ...process.env, HOME: profile } });
  try {
    const portFile = join(profile, "MarionetteActivePort");
    await until(() => existsSync(portFile) && readFileSync(portFile, "utf8") !== "");
    const socket = connect(Number(readFileSync(portFile, "utf8")), "127.0.0.1");
    const send = commands(socket);
    await send("WebDriver:NewSession", {});
    await send("WebDriver:Navigate", { url: address });
    const script = { script: `return Boolean(${expression})`, args: [] };
    const isTrue = async () => (await send("WebDriver:ExecuteScript", script)).value === true;
    const found = await until(isTrue);
    socket.destroy();
    return found;
  } finally {
    firefox.kill("SIGKILL");
    await once(firefox, "exit");
  }
}

/** Long enough for a busy machine. */
const tries = 600;

async function until(isDone: () => boolean | Promise<boolean>): Promise<boolean> {
  for (let attempt = 0; attempt < tries; attempt++) {
    if (await isDone()) return true;
    await after(200);
  }
  return false;
}

function commands(socket: Socket) {
  let received = "";
  let id = 0;
  const waiting = new Map<number, (answer: readonly unknown[]) => void>();
  socket.setEncoding("latin1").on("data", (text) => {
    received += text;
    for (;;) {
      const length = /^(\d+):/.exec(received);
      const end = length === null ? Number.POSITIVE_INFINITY : length[0].length + Number(length[1]);
      if (length === null || received.length < end) return;
      const message: unknown = JSON.parse(received.slice(length[0].length, end));
      received = received.slice(end);
      // What comes first is no answer but a greeting.
      if (Array.isArray(message)) waiting.get(message[1])?.(message);
    }
  });
  return async (command: string, parameters: object): Promise<{ value?: unknown }> => {
    const number = ++id;
    const answer = new Promise<readonly unknown[]>((resolve) => waiting.set(number, resolve));
    const message = JSON.stringify([0, number, command, parameters]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = await answer;
    if (error !== null) throw new Error(`${command}: ${JSON.stringify(error)}`);
    return (result ?? {}) as { value?: unknown };
  };
}
