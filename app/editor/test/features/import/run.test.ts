import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";

import { planArchive } from "../../../src/features/import/plan.ts";
import type { Row } from "../../../src/features/import/rows.ts";
import { Importer } from "../../../src/features/import/run.ts";
import { entriesOf, quietWork, rowOf } from "../../support/archive-fixture.ts";

type Params = { path?: string; number?: number; files?: unknown[] };

const PICTURES = { "a.png": { path: "a.png", hash: "aa" } };
const ignore = (): void => undefined;
const failing = (status: number, body: object, headers = {}): Response => Response.json(body, { status, headers });

/** Stands in for the server, which agrees unless `answer` says otherwise. Returns the calls as "operation path". */
function serve(context: TestContext, answer: (call: string, params: Params) => Response | false = () => false): string[] {
  const calls: string[] = [];
  context.mock.method(globalThis, "fetch", async (url: string, { body }: RequestInit) => {
    const params: Params = typeof body === "string" ? JSON.parse(body) : {};
    const call = `${/(\w+)(\?.*)?$/.exec(url)![1]} ${params.path ?? params.number ?? ""}`.trim();
    calls.push(call);
    const agreed = { address: "/pictures/a", number: params.number ?? 99, warnings: [], proposal: 2, conflicts: 0 };
    return answer(call, params) || Response.json(params.files ?? agreed, { status: call === "pictures" ? 201 : 200 });
  });
  return calls;
}

function importerOf(rows: Row[]): Importer {
  const entries = entriesOf(Object.fromEntries(["a.png", ...rows.map(({ planned }) => planned.path)].map((path) => [path, "text"])));
  return new Importer({ mayAccept: true, rows, files: new Map(entries.map((entry) => [entry.path, entry])) });
}

test("successors, planned numbers and parents come before the rows that need them", async (context) => {
  const calls = serve(context);
  const rows = [
    rowOf("appendix", { action: "keep", parent: "old" }),
    rowOf("unnumbered"),
    rowOf("old", { number: 1, successor: "new", pictures: PICTURES }),
    rowOf("new", { number: 2, pictures: PICTURES }),
    rowOf("moved", { action: "same", number: 3, moved: true }),
    rowOf("same", { action: "same", number: 4 }),
    { ...rowOf("unticked", { number: 5 }), isIncluded: false },
  ];
  await importerOf(rows).run(quietWork(), ignore);
  assert.deepEqual(calls, ["remember", "move moved", "pictures", "import new", "import old", "import unnumbered", "keep appendix"]);
});

test("a refused row and a refused picture are named, and the others still come", async (context) => {
  serve(context, (call) => {
    if (call === "pictures") return failing(422, { detail: "Not a picture." }, { "content-type": "application/problem+json" });
    return call === "import a" && failing(422, { invalid: { field: "title", message: "Too long." } });
  });
  const rows = [rowOf("a", { number: 1 }), rowOf("b", { number: 2, pictures: PICTURES }), rowOf("c", { action: "keep", parent: "a" })];
  await importerOf(rows).run(quietWork(), ignore);
  assert.deepEqual(
    rows.map(({ failure }) => failure),
    ["Too long.", undefined, "The design that it belongs to was not imported."],
  );
  assert.deepEqual(rows[1]!.outcome?.warnings, ["The picture a.png was not imported. Not a picture."]);
});

test("an interrupted run goes on where it stopped, also if an answer was lost", async (context) => {
  let isDown = true;
  const calls = serve(context, (call) => {
    if (call === "plan") return Response.json({ rows: [rowOf("b", { action: "same", number: 7 }).planned] });
    return call === "import b" && (isDown ? failing(502, {}) : failing(409, { conflict: { code: "path-taken", message: "Taken." } }));
  });
  const rows = [rowOf("a"), rowOf("b"), rowOf("c")];
  const importer = importerOf(rows);
  await assert.rejects(importer.run(quietWork(), ignore));
  isDown = false;
  await importer.run(quietWork(), ignore);
  assert.deepEqual(calls, ["import a", "import b", "import b", "plan", "import c"]);
  assert.deepEqual(
    rows.map(({ outcome }) => outcome?.number),
    [99, 7, 99],
  );
});

test("a rate limit is waited out for as long as the server asks", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const calls = serve(context, () => calls.length === 1 && failing(429, { too_many: { seconds: 9 } }, { "retry-after": "9" }));
  const waiting = context.mock.fn((seconds: number) => queueMicrotask(() => context.mock.timers.tick(seconds * 1000)));
  await importerOf([rowOf("a")]).run({ ...quietWork(), waiting }, ignore);
  assert.deepEqual(
    waiting.mock.calls.map((call) => call.arguments),
    [[9]],
  );
  assert.deepEqual(calls, ["import a", "import a"]);
});

test("a stopped run sends nothing more", async (context) => {
  const calls = serve(context);
  const controller = new AbortController();
  await assert.rejects(importerOf([rowOf("a"), rowOf("b")]).run({ ...quietWork(), signal: controller.signal }, () => controller.abort()));
  assert.deepEqual(calls, ["import a"]);
});

test("texts are described about 2 MB at a time", async (context) => {
  const sizes: number[] = [];
  serve(context, (call, { files }) => {
    if (files) sizes.push(files.length);
    return call === "plan" && Response.json({ rows: [] });
  });
  const text = (megabytes: number): string => "x".repeat(megabytes * 1e6);
  await planArchive(
    { entries: entriesOf({ "1.md": text(0.9), "2.md": text(0.9), "3.md": text(4), "4.md": "x" }), leftOut: [] },
    quietWork(),
  );
  assert.deepEqual(sizes, [2, 1, 1]);
});

test("a file that the plan does not mention is listed with a reason, unless a text shows it", async (context) => {
  serve(context, (call) => call === "plan" && Response.json({ rows: [rowOf("1.md", { pictures: PICTURES }).planned] }));
  const { rows } = await planArchive(
    { entries: entriesOf({ "1.md": "x", "2.rst": "x", "a.png": "x", "b.png": "y" }), leftOut: [] },
    quietWork(),
  );
  assert.deepEqual(
    rows.map(({ file, planned }) => `${file} ${planned.why}`),
    [
      "1.md ",
      "2.rst Convert it to Markdown first, for example with pandoc.",
      "b.png No text shows it, and only an admin’s import keeps linked files.",
    ],
  );
});

test("linked files follow their text, also a known one, and a stop among them does not send the text again", async (context) => {
  const answers = [failing(503, {}), failing(422, { invalid: { field: "content", message: "Not a picture." } })];
  const calls = serve(context, (call) => call === "attach a.png" && (answers.shift() ?? false));
  const attachments = [false, true].map((isStored) => ({ address: "./a.png", path: "a.png", is_stored: isStored }));
  const row = rowOf("a", { attachments });
  const importer = importerOf([row]);
  await assert.rejects(importer.run(quietWork(), ignore));
  await importer.run(quietWork(), ignore);
  assert.deepEqual(row.outcome?.warnings, ["The linked file a.png was not imported. Not a picture."]);
  await importerOf([rowOf("a", { action: "same", number: 1, attachments })]).run(quietWork(), ignore);
  assert.deepEqual(calls, ["import a", "attach a.png", "attach a.png", "attach a.png"]);
});

test("a Word file's own author and date count where its text names none", async (context) => {
  const planned = [rowOf("a.md"), rowOf("b.md", { authors: [{ name: "Bo", email: null }], date: "2017" })].map((row) => row.planned);
  serve(context, (call) => call === "plan" && Response.json({ rows: planned }));
  const entries = entriesOf({ "a.md": "A", "b.md": "B" }).map((entry) => ({
    ...entry,
    properties: { authors: ["Ann"], date: "2019-10-08" },
  }));
  const { rows } = await planArchive({ entries, leftOut: [] }, quietWork());
  assert.deepEqual(
    rows.map(({ fields }) => `${fields.authors} ${fields.date}`),
    ["Ann 2019-10-08", "Bo 2017"],
  );
});
