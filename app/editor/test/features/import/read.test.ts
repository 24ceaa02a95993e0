import assert from "node:assert/strict";
import { test } from "node:test";

import { RpcError } from "../../../src/base/net/rpc.ts";
import type { Archive } from "../../../src/features/import/read/archive.ts";
import { openChoice } from "../../../src/features/import/read/choice.ts";
import { isText, readText } from "../../../src/features/import/read/content.ts";
import { Allowance, problemOf, Refusal } from "../../../src/features/import/read/limits.ts";
import { entriesOf, quietWork, statingSize, zipOf } from "../../support/archive-fixture.ts";

const open = (...files: File[]): Promise<Archive> => openChoice(files, new Allowance(), quietWork().signal);
const pathsOf = ({ entries }: Archive): string[] => entries.map(({ path }) => path);
const decode = (content: BlobPart): ReturnType<typeof readText> => readText(entriesOf({ "a.md": content })[0]!, quietWork());

test("names as Windows and macOS zip them lose their top folder and their clutter", async () => {
  const zip = await zipOf([
    ["adr\\old\\1-?.md", "a", { useUnicodeFileNames: false, encodeText: (name) => Buffer.from(name.replace("?", "\x81"), "latin1") }],
    ["adr/2-cafe\u0301.md", "b", { useUnicodeFileNames: false }],
    ...["__MACOSX/adr/._2.md", "adr/.DS_Store", "adr\\Thumbs.db", "adr/.git/HEAD", "adr\\old\\"].map((name): [string, string] => [
      name,
      "",
    ]),
  ]);
  assert.deepEqual(pathsOf(await open(zip)), ["2-café.md", "old/1-ü.md"]);
});

test("paths that leave the archive, links and second files of a name are named and left out", async () => {
  const names = ["a/é.md", "a/e\u0301.md", "b/2.md", "../up.md", "a\\..\\..\\up.md", "/etc/x.md", "C:\\x.md"];
  const archive = await open(
    await zipOf([...names.map((name): [string, string] => [name, "x"]), ["link.md", "/etc/x", { unixMode: 0o120777 }]]),
  );
  assert.deepEqual(pathsOf(archive), ["a/é.md", "b/2.md"]);
  const reasons = archive.leftOut.map(({ why }) => /same name|\.\.|absolute|symbolic/.exec(why)?.[0]);
  assert.deepEqual(reasons, ["same name", "..", "..", "absolute", "absolute", "symbolic"]);
});

test("an archive past a limit, an encrypted one and a damaged one are refused", async () => {
  await assert.rejects(open(...Array<File>(50_001).fill(new File([], "a.md"))), /more than 50,000 files/);
  assert.equal((await open(await zipOf([[`top/${"a/".repeat(32)}1.md`, ""]]))).entries.length, 1);
  await assert.rejects(open(await zipOf([[`top/${"a/".repeat(33)}1.md`, ""]])), /more than 32 deep/);
  await assert.rejects(open(await statingSize(await zipOf([["1.md", "x"]]), 2 ** 31 + 1)), /larger than 2 GB/);
  await assert.rejects(open(await zipOf([["1.md", "x", { password: "secret" }]])), /encrypted/);
  await assert.rejects(open(new File(["<html>"], "a.zip")), /not a zip file/);
});

test("an entry that is larger than its header says ends the reading", async () => {
  const { entries } = await open(await statingSize(await zipOf([["1.md", "x".repeat(1_000_000)]]), 10));
  await assert.rejects(readText(entries[0]!, quietWork()).catch(problemOf), Refusal);
});

test("a zip among other files is not opened", async () => {
  const { entries } = await open(await zipOf([["1.md", "x"]]), new File(["y"], "2.md"));
  assert.deepEqual(
    entries.map(({ problem }) => problem),
    [undefined, "A zip file is opened only when you choose it by itself."],
  );
});

test("a zip that holds only zips is opened as one archive, but not without end", async () => {
  const part = (name: string): Promise<File> => zipOf([[`Export-1/${name}.md`, name]]);
  const { entries } = await open(
    await zipOf([
      ["Part-1.zip", await part("a")],
      ["Part-2.zip", await part("b")],
    ]),
  );
  const texts = await Promise.all(entries.map(async (entry) => `${entry.path}: ${new TextDecoder().decode(await entry.read())}`));
  assert.deepEqual(texts, ["a.md: a", "b.md: b"]);
  let nested = await part("a");
  for (let depth = 0; depth < 4; depth++) nested = await zipOf([["inner.zip", nested]]);
  await assert.rejects(open(nested), /more than 3 deep/);
  await assert.rejects(open(await zipOf([["Part-1.zip", await statingSize(await part("a"), 3 * 1024 ** 3)]])), /larger than 2 GB/);
});

test("UTF-8 keeps its byte order mark and line ends", async () => {
  assert.deepEqual(await decode("\ufeff# Café\r\n"), { text: "\ufeff# Café\r\n", warnings: [] });
});

test("the server decodes what is not UTF-8", async (context) => {
  const requests: unknown[] = [];
  context.mock.method(globalThis, "fetch", async (url: string, { body }: RequestInit) => {
    requests.push([url, JSON.parse(body as string)]);
    return Response.json({ text: "# Café", warning: "Converted from windows-1252." });
  });
  const bytes = Buffer.from("# Café", "latin1");
  assert.deepEqual(await decode(bytes), { text: "# Café", warnings: ["Converted from windows-1252."] });
  assert.deepEqual(requests, [["/rpc/archives/decode", { team: "pay", content: bytes.toString("base64") }]]);
});

test("a file is not called damaged because the server cannot be reached", async (context) => {
  context.mock.method(globalThis, "fetch", () => Promise.reject(new TypeError("Failed to fetch")));
  await assert.rejects(decode(Buffer.from("# Café", "latin1")).catch(problemOf), RpcError);
});

test("a text with a zero byte or over 5 MB cannot be read", async () => {
  await assert.rejects(decode("# A title\0 and more words"), /not text/);
  await assert.rejects(decode(Buffer.from("# Without a byte order mark", "utf16le")), /UTF-16\. Save it as UTF-8/);
  await assert.rejects(decode(new Uint8Array(5 * 1024 ** 2 + 1)), /larger than 5 MB/);
  const [page] = entriesOf({ "a.html": Buffer.alloc(5 * 1024 ** 2 + 1, 0xe9) });
  await assert.rejects(readText(page!, quietWork(), 30), /over 5 MB must be in UTF-8/);
});

test("the recogniser sees Markdown, small YAML and numbered files without an extension", () => {
  const files = {
    "a.MD": "",
    "b.mdx": "",
    "kep.yaml": "",
    "v1.2/ADR-7": "",
    "big.yml": "x".repeat(200_000),
    "2024/LICENSE": "",
    "1.txt": "",
  };
  assert.deepEqual(
    entriesOf(files)
      .filter(isText)
      .map(({ path }) => path),
    ["a.MD", "b.mdx", "kep.yaml", "v1.2/ADR-7"],
  );
});
