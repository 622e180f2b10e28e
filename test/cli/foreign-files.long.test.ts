import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, gossipsim, put, tiny } from "./support.ts";

/** Files that no scenario should name; a pull request could, to read them in the log of its check. All are made up. */
const foreignFiles: Readonly<Record<string, string>> = {
  ".env": "DB_PASSWORD=hunter2\nAPI_KEY=hunter2\n",
  "one.env": "API_TOKEN=hunter2",
  "commented.env": "# hunter2's keys\nPORT=8080\nURL=postgres://me:hunter2@db:5432/x\nHOSTS=a,hunter2,c\n\nRETRIES=3\n",
  "exported.env": 'export DB_PASSWORD="hunter2"\nexport API_KEY="hunter2 b"\nexport PORT=1\n',
  "spaced.env": "token = hunter2\nport = 8080\nuser = hunter2b\n",
  "colon.env": "TOKEN=hunter2: a\nKEY=hunter2: b\n",
  "key.pem":
    "-----BEGIN PRIVATE KEY-----\nhunter2MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSj\nhunter2\n-----END PRIVATE KEY-----\n",
  "encrypted.pem":
    "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,hunter2\n\nhunter2MIIE\n-----END RSA PRIVATE KEY-----\n",
  "id.pub": "ssh-ed25519 AAAAhunter2 hunter2@host\n",
  passwd: "root:x:0:0:hunter2:/root:/bin/bash\nhunter2:x:1:1:A B:/home/a b:/bin/sh\n",
  ".pgpass": "db:5432:shop:me:hunter2\n",
  ".netrc": "machine example.test login me password hunter2\n",
  "lines.netrc":
    "machine example.test\n  login hunter2me\n  password hunter2\nmachine other.test\n  login me\n  password 12345\n",
  ".npmrc": "//registry.example.test/:_authToken=hunter2\nfund=false\n",
  ".git-credentials": "https://me:hunter2@example.test\n",
  gitconfig:
    '[core]\n\trepositoryformatversion = 0\n[http "https://example.test/"]\n\textraheader = AUTHORIZATION: basic hunter2\n',
  credentials: "[default]\naccess_key_id = hunter2id\nsecret_access_key = hunter2\n",
  "token.json": '{"user":"bob","token":"hunter2"}\n',
  "account.json": '{\n  "type": "account",\n  "private_key": "hunter2",\n  "expires": 3600,\n  "id": "hunter2id"\n}\n',
  "auths.json": '{ "auths": { "hunter2.test": { "auth": "hunter2", "port": 5 } } }\n',
  "tokens.json":
    '[{ "name": "a", "token": "hunter2", "ttl": 5 }, { "name": "hunter2b", "token": "hunter2c", "ttl": 6 }]\n',
  "lists.json": '{ "tokens": ["hunter2", "hunter2b"], "admins": ["hunter2c"] }\n',
  "broken.json": '{"token": hunter2, "a": 1}\n',
  "format.json": '{"format":"hunter2","version":"hunter2","name":"hunter2"}\n',
  "tokens.jsonl": '{"token":"hunter2","n":1}\n{"token":"hunter2b","n":2}\n',
  "settings.yaml": "password: hunter2\ntoken: hunter2\n",
  "keys.yaml": "hunter2: admin\nhunter2b: 5\n",
  "tagged.yaml": "password: !hunter2 x\n",
  "starred.yaml": "password: *hunter2\n",
  "piped.yaml": "password: |hunter2\n",
  "twice.yaml": "hunter2: a\nhunter2: b\n",
  "named.yaml": "name: Hunter2 hunter2\nversion: hunter2\nformat: hunter2\ntoken: hunter2\n",
  "secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: { name: db }\ndata:\n  password: hunter2\n",
  "settings.xml": '<settings><server id="hunter2"><password>hunter2</password></server></settings>\n',
  "broken.xml": "<hunter2><a b=hunter2></hunter2b>\n",
  "passwords.csv":
    "name,url,username,password\nshop,https://example.test,me,hunter2\nbank,https://example.test,hunter2me,hunter2b\n",
  "pins.csv": "user,password,pin\nme,hunter2,1234\nyou,hunter2b,5678\n",
  "keys.csv": "Access key ID,Secret access key\nhunter2id,hunter2\n",
  "pairs.txt": "alice hunter2\nbob hunter2b\n",
  "codes.txt": "1. hunter2\n2. hunter2b\n3. hunter2c\n",
  "header.txt": "Authorization: Bearer hunter2\n",
  "bearer.txt": "Bearer hunter2\n",
  "cookies.txt": "# Netscape HTTP Cookie File\nexample.test\tTRUE\t/\tTRUE\t0\tsession\thunter2\n",
  "word.txt": "hunter2\n",
  "quoted.txt": '"me"hunter2\n',
  "phrase.txt": "hunter2 time key node from to hunter2b\n",
};

/** Nothing tells these from a graph, in some way of reading them. They are accepted then, which is no error. */
const mayBeGraphs = ["auths.json", "pairs.txt", "phrase.txt", "tagged.yaml", "twice.yaml"];

const network = "network: { latency: 1 ms }";
const ways = {
  extends: "extends: FILE",
  "latencies between sites": "nodes: 2\nnetwork: { sites: { rtt: FILE } }",
  "a column of latencies": "nodes: 2\nnetwork: { sites: { rtt: FILE, column: mean } }",
  "a network": "nodes: 2\nnetwork: { sites: { graphml: FILE } }",
  "changes of latencies": "nodes: 2\nnetwork: { sites: { latency: 1 ms }, latencyChanges: FILE }",
  "measured jitter": "nodes: 2\nnetwork: { sites: { latency: 1 ms }, jitter: { kind: empirical, file: FILE } }",
  "a recording": `nodes: 2\n${network}\nworkload: [{ replay: FILE }]`,
  outages: `nodes: 2\n${network}\nfaults: [{ replay: FILE }]`,
  "a join list": `cluster: { nodes: 2, join: { file: FILE } }\n${network}`,
  "a graph of sites": "nodes: 2\nnetwork: { sites: { graph: FILE } }",
  "an overlay": `cluster: { overlay: { file: FILE } }\n${network}`,
  "an overlay with its latencies": "cluster: { overlay: { file: FILE } }",
  "an overlay of four nodes": `cluster: { nodes: 4, overlay: { file: FILE } }\n${network}`,
  "an overlay of edges": `cluster: { overlay: { file: FILE, format: edge-list } }\n${network}`,
  "an overlay of lists": `cluster: { overlay: { file: FILE, format: adjacency-list } }\n${network}`,
};

test.each(Object.entries(ways))("errors quote nothing of a file that is something else: %s", async (way, lines) => {
  const folder = folderWith(foreignFiles);
  for (const name of Object.keys(foreignFiles)) {
    writeFileSync(join(folder, "s.yaml"), `version: 2\n${lines.replace("FILE", `./${name}`)}\n`);
    const { code, out, err } = await gossipsim(folder, ["validate", "s.yaml"]);
    if (code === 0 && way.includes("overlay") && mayBeGraphs.includes(name)) continue;
    expect(code, name).toBe(2);
    // The phrase passes for the header of a join list, which the scenario then finds empty.
    if (name !== "phrase.txt") expect(err, name).toContain(`gossipsim: ${name}:`);
    expect(out + err, name).not.toMatch(/hunter2/i);
  }
});

test.each([
  "run FILE",
  "compare tiny.yaml FILE",
  "view FILE",
  "sweep merge study.yaml FILE",
  "verify tiny.yaml --against FILE",
  "import FILE",
  "check tiny.yaml --baselines baselines",
])("nor do those of %s", async (command) => {
  const folder = folderWith({ ...foreignFiles, "tiny.yaml": tiny, "study.yaml": `${tiny}sweep: { nodes: [2, 3] }` });
  for (const [name, text] of Object.entries(foreignFiles)) {
    put(folder, { "baselines/tiny.yaml": text });
    const { code, out, err } = await gossipsim(folder, command.replace("FILE", name).split(" "));
    expect(code, name).toBe(2);
    expect(out + err, name).not.toMatch(/hunter2/i);
  }
});

test.each([
  [
    "an overlay",
    "a b\nb c\nx y\n",
    'f: the graph has 2 parts that are not connected; it was read as an edge list of "a"',
  ],
  ["latencies between sites", "from,to,rtt\nregion=a,region=b,5\nregion=a,region=c,x5\n", "f:3:19: expected a latency"],
  ["a recording", "time,node,key,size\n1 s,1,password,big\n", '"big"'],
  ["extends", "netwrk: {}\n", 'f:1:1: unknown key "netwrk"; did you mean "network"?'],
  ["extends", "nodes: 2\ncolour: red\n", 'f:2:1: unknown key "colour"'],
] as const)("a mistake in %s is still quoted", async (way, text, message) => {
  const folder = folderWith({ f: text, "s.yaml": `version: 2\n${ways[way].replace("FILE", "./f")}\n` });
  expect((await gossipsim(folder, ["validate", "s.yaml"])).err).toContain(message);
});
