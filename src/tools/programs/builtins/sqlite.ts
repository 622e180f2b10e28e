// SQLite opens files by itself, past `fs`.

import { createRequire } from "node:module";
import { type Life, lifeInTurn, refuseUse } from "../life.ts";
import { type Callback, forbid, virtualize } from "../patch.ts";
import { checkWritable } from "./disk.ts";

export function confineSqlite(sqlite = createRequire(import.meta.url)("node:sqlite")): void {
  const Database = sqlite.DatabaseSync;
  const confined = new Proxy(Database, {
    construct(_, values, target) {
      const life = lifeInTurn() ?? refuseUse("a database outside a node");
      if (!values[1]?.readOnly) checkDatabase(life, values[0]);
      const database = Reflect.construct(Database, values, target);
      life.resources.add(() => closeIfOpen(database));
      return database;
    },
  });
  for (const name of Object.keys(sqlite)) if (sqlite[name] === Database) sqlite[name] = confined;
  for (const name of ["exec", "prepare"]) checkStatements(Database.prototype, name);
  const createStore: Callback = virtualize(Database.prototype, "createTagStore", function (_, ...values) {
    const store = Object(createStore.apply(this, values));
    for (const name of ["run", "get", "all", "iterate"]) checkStatements(store, name);
    return store;
  });
  forbid(Database.prototype, ["loadExtension"], "a native add-on (SQLite's *)");
  forbid(sqlite, ["backup"], "sqlite.*", "use VACUUM INTO");
}

function closeIfOpen(database: { close(): void }): void {
  try {
    database.close();
  } catch (error) {
    if (Object(error).code !== "ERR_INVALID_STATE") throw error;
  }
}

function checkDatabase(life: Life, location: unknown): void {
  const name = String(location);
  // All threads would share it.
  if (/^file:.*[?&](?:cache=shared|vfs=memdb)/.test(name)) refuseUse("a shared SQLite database in memory");
  if (/^$|^(?:file:)?:memory:$|^file:[^?#]*\?mode=(?:memory|ro)$/.test(name)) return;
  checkWritable(life, name.startsWith("file:/") ? new URL(name) : name, "node:sqlite");
}

function checkStatements(owner: object, method: string): void {
  const real: Callback = virtualize(owner, method, function (life, sql, ...rest: unknown[]) {
    for (const file of filesInSql([sql].flat().join("?")))
      checkDatabase(life, file ?? refuseUse("ATTACH or VACUUM INTO with a computed path", "write the path in quotes"));
    return real.call(this, sql, ...rest);
  });
}

const sqlToken = /--.*|\/\*[\s\S]*?\*\/|'(?:[^']|'')*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|\w+|\S/g;

/** The files that ATTACH and VACUUM INTO name; null for one that is not a literal. */
export function filesInSql(sql: string): (string | null)[] {
  if (!/attach|vacuum/i.test(sql)) return [];
  const tokens = (sql.match(sqlToken) ?? []).filter((token) => !/^(?:--|\/\*)/.test(token));
  const outline = tokens.map((token, index) => (/^['"`[]/.test(token) ? `'${index}` : token)).join(" ");
  const statements = outline.matchAll(
    /(?:^|; )(?:attach(?: database)?|vacuum(?: \S+)? into) (?:'(\d+)(?= as | ;|$))?/gi,
  );
  return [...statements].map(([, index]) => tokens[Number(index)]?.slice(1, -1).replaceAll("''", "'") ?? null);
}
