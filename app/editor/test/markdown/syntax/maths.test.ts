import { ensureSyntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import cases from "../../maths.json" with { type: "json" };

// `crates/render/tests/render/maths.rs` uses the same cases.
for (const { source, maths } of cases) {
  test(`maths in ${JSON.stringify(source)}`, () => {
    const state = EditorState.create({ doc: source, extensions: markdownLanguage() });
    const found: string[] = [];
    ensureSyntaxTree(state, source.length, 5000)!.iterate({
      enter: ({ name, from, to }) => void (/^(Inline|Display)Maths$/.test(name) && found.push(source.slice(from, to))),
    });
    assert.deepEqual(found, maths);
  });
}

test("100,000 unclosed dollars, braces and brackets parse quickly", () => {
  for (const part of ["${", "$", "[^", "$}", "\\$"]) {
    const source = part.repeat(100_000);
    const state = EditorState.create({ doc: source, extensions: markdownLanguage() });
    // Null means that parsing timed out. Searching for each closer separately would take hours.
    assert.ok(ensureSyntaxTree(state, source.length, 20_000), part);
  }
});
