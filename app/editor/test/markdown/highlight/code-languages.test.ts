import { highlightTree, classHighlighter } from "@lezer/highlight";
import assert from "node:assert/strict";
import { test } from "node:test";

import { codeLanguage } from "../../../src/markdown/highlight/code-languages.ts";

/** Returns the token classes of some code in the language that a fence names. */
async function colours(info: string, code: string): Promise<Record<string, string>> {
  const { language } = await codeLanguage(info)!.load();
  const found: Record<string, string> = {};
  highlightTree(language.parser.parse(code), classHighlighter, (from, to, classes) => (found[code.slice(from, to)] = classes));
  return found;
}

test("common languages are highlighted under all their aliases", async () => {
  const rows = [
    ["c", "return 1;", "return"],
    ["cpp", "class A {};", "class"],
    ["c#", "public class A {}", "public"],
    ["kotlin", "fun main() {}", "fun"],
    ["scala", "object A", "object"],
    ["swift", "func a() {}", "func"],
    ["rb", "def a; end", "def"],
    ["hcl", 'resource "a" "b" {} # why', "resource"],
    ["tf", "locals {}", "locals"],
    ["graphql", "type Query { a: Int } # why", "type"],
  ] as const;
  for (const [info, code, keyword] of rows) assert.equal((await colours(info, code))[keyword], "tok-keyword", info);
  assert.equal((await colours("graphql", "# don't"))["# don't"], "tok-comment");
  assert.ok("color" in (await colours("css", "a { color: red }")));
  for (const info of ["xml", "html"]) assert.ok("a" in (await colours(info, '<a b="c"></a>')), info);
});
