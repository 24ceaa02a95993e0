import { StreamLanguage } from "@codemirror/language";
import { ChangeSet, EditorState, Text, type ChangeSpec } from "@codemirror/state";
import { classHighlighter, highlightTree } from "@lezer/highlight";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

import type { Finding, Analysis } from "../../../src/editor/architecture/worker-client.ts";
import { filterByPrefix } from "../../../src/editor/architecture/complete.ts";
import { analysisField, mapRange, mergeAnalysis, setAnalysis } from "../../../src/editor/architecture/state.ts";
import { architectureColours, KINDS, PROPERTIES } from "../../../src/markdown/highlight/language.ts";
import { componentLine, appendToBlock, relabelEdits, renameEdits, formatEdits, toIdentifier } from "../../../src/editor/architecture/edits.ts";
import { toDiagnostics } from "../../../src/editor/architecture/diagnostics.ts";
import { diagramDecorations } from "../../../src/editor/architecture/decorations.ts";
import { countMarks } from "../../../src/editor/architecture/widget.ts";
import { isLive } from "../../../src/editor/basics/is-live.ts";

const MARK: Finding = { from: 0, to: 1, severity: "error", says: "“db” runs once.", rule: "F101", key: "F101 component db", acceptable: true, answers: [], instead: null };
const QUESTION: Finding = { ...MARK, severity: "note", acceptable: false, answers: [["One", "replicas 1"], ["Several", "replicas 2"]] };
const SHOWN: Analysis = { picture: "<svg/>", components: ["web", "db"], lead: [], blocks: [{ from: 16, to: 28, indent: "" }], marks: [] };

function after(text: string, changes: ChangeSpec): string {
  return ChangeSet.of(changes, text.length).apply(Text.of(text.split("\n"))).toString();
}

test("keywords are highlighted as the reference page lists them", async () => {
  const page = await readFile(new URL("../../../../docs/architecture-language.md", import.meta.url), "utf8");
  const listed = [...page.slice(page.indexOf("## Properties")).matchAll(/^\| `([a-z-]+)/gm)].map(([, word]) => word);
  assert.deepEqual(listed.sort(), [...PROPERTIES].sort());
  for (const kind of KINDS) assert.match(page, new RegExp(`\`${kind}\``));
});

test("names, kinds, properties and comments have distinct colours", () => {
  const text = 'database db "The ledger" backup 2s # why\nweb->db sql';
  const found: string[] = [];
  const tree = StreamLanguage.define(architectureColours).parser.parse(text);
  highlightTree(tree, classHighlighter, (from, to, name) => found.push(`${text.slice(from, to)}: ${name}`));
  assert.deepEqual(found, [
    "database: tok-keyword",
    "db: tok-variableName tok-definition",
    '"The ledger": tok-string',
    "backup: tok-propertyName",
    "2s: tok-number",
    "# why: tok-comment",
    "->: tok-keyword",
  ]);
});

test("a name that is spelt like a keyword is not coloured as one", () => {
  for (const [text, expected] of [
    ["cache keys from auth, data", "cache keys from"],
    ["service a on auth auth oidc", "service a on auth"],
    ["cache -> auth, data, any of (backup metrics), timeout 2s", "-> timeout 2s"],
    ['flow "F" auth -> data, metrics, slo 99%', 'flow "F" -> slo 99%'],
  ] as const) {
    const found: string[] = [];
    const tree = StreamLanguage.define(architectureColours).parser.parse(text);
    highlightTree(tree, classHighlighter, (from, to, name) => name !== "tok-punctuation" && found.push(text.slice(from, to)));
    assert.equal(found.join(" "), expected);
  }
});

test("a line is appended to its block, closed or not", () => {
  for (const [text, indent, expected] of [
    ["```architecture\nservice a\n```", "", "```architecture\nservice a\nservice b\n```"],
    ["  ```architecture\n  service a\n  ```", "  ", "  ```architecture\n  service a\n  service b\n  ```"],
    ["```architecture\n```", "", "```architecture\nservice b\n```"],
    ["```architecture\nservice a", "", "```architecture\nservice a\nservice b\n"],
    ["```architecture", "", "```architecture\nservice b\n"],
  ] as const) {
    const from = Math.min(text.length, text.indexOf("\n") + 1 || text.length);
    const closed = text.lastIndexOf("```") > 2 ? text.lastIndexOf("\n") + 1 : text.length;
    const state = EditorState.create({ doc: text });
    const { state: now } = state.update(appendToBlock(state, { from, to: closed, indent }, "service b"));
    assert.equal(now.doc.toString(), expected);
    assert.equal(now.doc.lineAt(now.selection.main.head).text, `${indent}service b`);
  }
});

test("any component name becomes an identifier", () => {
  assert.deepEqual(["web", " Web shop ", 'the "new" (one)', "a -> b", "#1"].map(toIdentifier), ["web", "Web-shop", "the-new-one", "a-b", "1"]);
  assert.equal(componentLine("service", "web"), "service web");
  assert.equal(componentLine("database", 'The "Ledger"'), 'database the-ledger "The Ledger"');
});

test("the menu narrows while typing and closes when the word is complete", () => {
  const options = ["timeout", "tls", "tls-next"].map((label) => ({ label }));
  assert.deepEqual(["t", "tl", "tls", "tls-", "x", ""].map((begun) => filterByPrefix(options, begun)?.length ?? 0), [3, 2, 0, 1, 0, 0]);
});

test("a component is renamed wherever it is named, and nowhere else", () => {
  const text = "service web # web\nweb -> web-2";
  const names = [{ name: "web", from: 8, declares: true }, { name: "web", from: 18, declares: false }, { name: "web-2", from: 25, declares: false }];
  assert.equal(after(text, renameEdits(names, "web", "shop")), "service shop # web\nshop -> web-2");
  const relabelled = (doc: string) => after(doc, relabelEdits(EditorState.create({ doc }), names.slice(0, 1), "web", "Web shop"));
  assert.deepEqual(['service web "Web"', 'service web "Front"'].map(relabelled), ['service web "Web shop"', 'service web "Front"']);
});

test("formatting changes only what differs in each line", () => {
  const before = "# A  b\n\n\n```architecture\n\nservice   a\n\n\n  owner  @x\n\n```\n\n\nEnd";
  const tidy = "# A  b\n\n\n```architecture\nservice a\n\n  owner @x\n```\n\n\nEnd";
  const changes = formatEdits(before, tidy);
  assert.equal(after(before, changes), tidy);
  assert.ok((changes as { from: number; to: number }[]).every(({ from, to }) => to - from <= 2), JSON.stringify(changes));
  assert.deepEqual(formatEdits(tidy, tidy), []);
});

test("the diagram keeps its components while there is a syntax error", () => {
  const problem = { ...MARK, rule: null };
  const [less, more] = [["web"], ["web", "db", "queue"]];
  assert.deepEqual(mergeAnalysis(SHOWN, { ...SHOWN, picture: "new", components: less, marks: [problem] }).picture, "<svg/>");
  assert.deepEqual(mergeAnalysis(SHOWN, { ...SHOWN, picture: "new", components: more, marks: [problem] }).picture, "new");
  assert.deepEqual(mergeAnalysis(SHOWN, { ...SHOWN, picture: "new", components: less, marks: [MARK] }).picture, "new");
  assert.deepEqual(mergeAnalysis(SHOWN, { picture: "new", components: [], lead: [], blocks: [], marks: [problem] }).picture, "new");
});

test("blocks are mapped through edits and include text inserted at their edges", () => {
  let state = EditorState.create({ doc: "```architecture\nservice web\n```", extensions: analysisField });
  state = state.update({ effects: setAnalysis.of(SHOWN) }).state;
  state = state.update({ changes: [{ from: 0, insert: "Text.\n\n" }, { from: 28, insert: "x\n" }] }).state;
  assert.deepEqual(state.field(analysisField).blocks, [{ from: 23, to: 37, indent: "" }]);
  assert.deepEqual(mapRange({ from: 2, to: 4 }, ChangeSet.of({ from: 0, to: 9 }, 9)), { from: 0, to: 0 });
});

test("quick fixes are offered in editable text", () => {
  const offered = (mark: Finding, writes: boolean) => toDiagnostics([mark], writes)[0]!.actions!.map(({ name }) => name);
  assert.deepEqual(offered(MARK, true), ["Accept"]);
  assert.deepEqual(offered(QUESTION, true), ["One", "Several"]);
  assert.deepEqual(offered({ ...MARK, rule: null, acceptable: false, instead: "web" }, true), ["Change to “web”"]);
  assert.deepEqual(offered(MARK, false), []);
});

test("questions are counted apart from findings", () => {
  assert.deepEqual([[MARK], [QUESTION, QUESTION], [MARK, MARK, QUESTION]].map(countMarks), ["1 finding", "2 questions", "2 findings, 1 question"]);
});

test("the diagram replaces the first block and its fences, and later blocks get a caption", () => {
  const block = "```architecture\nservice web\n```";
  const blocks = [{ from: 16, to: 28, indent: "" }, { from: 49, to: 61, indent: "" }];
  const placed = (live: boolean) => {
    const state = EditorState.create({ doc: `${block}\n\n${block}`, extensions: [analysisField, diagramDecorations, live ? isLive.of(true) : []] });
    const { over, below } = state.update({ effects: setAnalysis.of({ ...SHOWN, blocks }) }).state.field(diagramDecorations);
    return [over, below].map((set) => {
      const found: [number, number][] = [];
      set.between(0, 100, (from, to) => void found.push([from, to]));
      return found;
    });
  };
  assert.deepEqual(placed(true), [[[0, 31]], [[64, 64]]]);
  assert.deepEqual(placed(false), [[], []]);
});
