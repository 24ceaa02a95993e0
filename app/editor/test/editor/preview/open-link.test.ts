import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { anchorsIn, findAnchor } from "../../../src/markdown/anchors/anchors.ts";
import { isFilePath } from "../../../src/markdown/references/broken-links.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { addressAt, resolveAddress } from "../../../src/editor/preview/open-link.ts";
import "../../support/stopped-clock.ts";

Object.assign(globalThis, { location: new URL("http://quorum.example/") });

/** Returns the URL opened by a click between two halves of a text. */
function urlBetween(before: string, after: string, file: string | null = null): string | null {
  const state = EditorState.create({ doc: before + after, extensions: markdownLanguage() });
  return resolveAddress(addressAt(state, before.length), file);
}

test("a link leads where it does in the rendered text", () => {
  const rust = "https://en.wikipedia.org/wiki/Rust_(b)";
  assert.equal(urlBetween("<https://en", ".wikipedia.org/wiki/Rust_(b)>"), rust);
  assert.equal(urlBetween("[wo", `rds](<${rust}>)`), rust);
  assert.equal(urlBetween("[wo", `rds](${rust} "title")`), rust);
  assert.equal(urlBetween("[https://a.exa", "mple](https://b.example/)"), "https://b.example/");
  assert.equal(urlBetween("see www.exa", "mple.com"), "https://www.example.com/");
  assert.equal(urlBetween("[wo", "rds](/teams/a)"), "http://quorum.example/teams/a");
});

test("an e-mail address opens as mailto", () => {
  for (const [before, after] of [["ask ann@exa", "mple.com"], ["<ann@exa", "mple.com>"], ["[An", "n](mailto:ann@example.com)"]] as const) {
    assert.equal(urlBetween(before, after), "mailto:ann@example.com", before);
  }
});

test("a reference link uses its definition", () => {
  const references = "\n\n[other]: /x\n[The  Plan]: <https://plan.example/a b> 'title'\n[the plan]: https://late.example/";
  for (const link of ["[words][the plan]", "[The Plan][]", "[the plan]"]) {
    assert.equal(urlBetween(link.slice(0, 4), link.slice(4) + references), "https://plan.example/a%20b", link);
  }
  assert.equal(urlBetween("[no", `ne]${references}`), null);
  assert.equal(urlBetween("[wo", "rds](javascript:alert(1))"), null);
});

test("a relative link starts at the design's own file, and a leading slash at the archive's root", () => {
  const leadsTo = (address: string) => urlBetween("[wo", `rds](${address})`, "/teams/x/files/docs/0004-dns.md")?.replace("http://quorum.example", "");
  assert.equal(leadsTo("0003-net.md#goals"), "/teams/x/files/docs/0003-net.md#goals");
  assert.equal(leadsTo("../README.md"), "/teams/x/files/README.md");
  assert.equal(leadsTo("/keps/1.md"), "/teams/x/files/keps/1.md");
  assert.equal(leadsTo("/teams/y"), "/teams/y");
  assert.equal(leadsTo("#goals"), "/#goals");
  assert.equal(leadsTo("//a.example/b"), "http://a.example/b");
});

test("a fragment finds the heading that it finds in the rendered text", () => {
  const lines = ["# Goals", "## Goals", "## Goals 1", "## Non-goals & `<risks>`!", "## Überblick", "## Own {#Context}", '<a name="old"></a>', "", "```", "# Code", "```"];
  const text = lines.join("\n");
  const lineOf = (fragment: string) => text.slice(findAnchor(anchorsIn(text), fragment) ?? text.length).split("\n")[0];
  const fragments = ["#goals", "#goals-1", "#goals-1-1", "#non-goals--risks", "#%C3%BCberblick", "#Context", "#old"];
  assert.deepEqual(fragments.map(lineOf), lines.slice(0, 7));
  assert.deepEqual(["#Goals-1", "#s-goals-1", "#user-content-goals-1", "#code", "#100%"].map(lineOf), ["## Goals", "## Goals", "## Goals", "", ""]);
});

test("an anchor keeps what GitHub keeps, and the anchors of earlier releases still lead to their headings", () => {
  const lines = ["## ⚠\ufe0f Risks", "## ⚠\ufe0f Risks!", "## m²", "## m³", "## ΟΔΟΣ", "## Cafe\u0301"];
  const text = lines.join("\n");
  const lineOf = (name: string): string | undefined => text.slice(findAnchor(anchorsIn(text), `#${name}`) ?? text.length).split("\n")[0];
  assert.deepEqual(["%EF%B8%8F-risks", "\ufe0f-risks-1", "m", "m-1", "οδος", "cafe\u0301"].map(lineOf), lines);
  assert.deepEqual(["-risks", "s--risks-1", "m²", "m³", "οδοσ", "cafe"].map(lineOf), lines);
});

test("only a path among files needs the design's file", () => {
  for (const address of ["../0007-x.md", "x.md#a", "notes", "/keps/1.md"]) assert.ok(isFilePath(address), address);
  for (const address of ["", "#a", "?a", "/settings", "/teams/x/files/a.md", "//a.example/b.md", "mailto:a@b.example"]) assert.ok(!isFilePath(address), address);
});

test("an HTML link opens from its words only", () => {
  assert.equal(urlBetween('see <a href="https://a.example/">wo', "rds</a>"), "https://a.example/");
  assert.equal(urlBetween('<table><td><a href="/x">wo', "rds</a></table>"), "http://quorum.example/x");
  assert.equal(urlBetween('see <a href="/x">words</a> and mo', "re"), null);
  assert.equal(urlBetween('see <a href="javascript:alert(1)">wo', "rds</a>"), null);
});
