import assert from "node:assert/strict";
import { test } from "node:test";

import { type BlockKind, blockKind, setBlockKind } from "../../../src/markdown/formatting/block-kinds.ts";
import { emptyLineAt } from "../../../src/editor/menus/block-button.ts";
import { Typist } from "../../support/typist.ts";

const WRAPPED = "A line that an editor has wrapped after about sixty columns,";

test("lines change their kind, and stay apart from their neighbours", () => {
  const rows: [string, BlockKind, string][] = [
    ["a «b»", "h2", "## a «b»"],
    ["a\n«b»\nc", "h2", "a\n\n## «b»\n\nc"],
    ["### «a»", "text", "«a»"],
    ["«a»\n===\n\nb", "h2", "## «a»\n\nb"],
    ["«a\n\nb\nc»", "numbers", "1. «a\n2. b\n3. c»"],
    ["- «a\n- b»", "text", "«a\n\nb»"],
    ["- a\n- «b»\n- c", "text", "- a\n\n«b»\n\n- c"],
    ["- «a»\n  more\n  - b", "numbers", "1. «a»\n   more\n   - b"],
    ["1. «a\n   1. b»", "tasks", "- [ ] «a\n  - [ ] b»"],
    ["- [x] «a»", "bullets", "- «a»"],
    ["- a\n  «b»", "h3", "### a «b»"],
    ["«a\n\nb»", "quote", "> «a\n>\n> b»"],
    ["> «a\n>\n> b»", "text", "«a\n\nb»"],
    ["> - «a»", "numbers", "> 1. «a»"],
    ["a\n«2020. was» good", "bullets", "a\n\n- «2020\\. was» good"],
    ["## «1. A» ##", "text", "«1\\. A»"],
    ["«1\\. A»", "h2", "## «1. A»"],
    ["«a»\nb\n===", "h2", "## «a» b"],
    ["> [x] «a»", "text", "[x] «a»"],
    ["- [ ] # «a»", "bullets", "- \\# «a»"],
    ["* a\n* «b»", "tasks", "* a\n* [ ] «b»"],
    ["1. a\n   b\n- «c»", "numbers", "1. a\n   b\n2. «c»"],
    [`${WRAPPED}\nand «goes» on.`, "bullets", `- ${WRAPPED}\n  and «goes» on.`],
    [`«${WRAPPED}\nand goes on.\n\nb»`, "numbers", `1. «${WRAPPED}\n   and goes on.\n2. b»`],
    [`> «${WRAPPED}»\n> and goes on.`, "text", `«${WRAPPED}»\nand goes on.`],
    ["1. a\n^", "numbers", "1. a\n2. ^"],
    ["«a\n\n```\nb\n```\n\nc»", "bullets", "- «a\n\n```\nb\n```\n\n- c»"],
  ];
  const results = rows.map(([text, kind]) => {
    const typist = new Typist(text);
    typist.run(setBlockKind(kind));
    return [text, typist.state.selection.main.empty ? kind : blockKind(typist.state), typist.marked];
  });
  assert.deepEqual(results, rows);
  for (const text of ["```\n«a»\n```", "| a |\n| - |\n| «b» |"]) assert.equal(blockKind(new Typist(text).state), null);
});

test("the + finds an empty line, or adds one after the block, or an item after the item", () => {
  for (const [before, after] of [
    ["a\n^\nb", "a\n^\nb"],
    ["^a\nb\n\nc", "a\nb\n\n^\n\nc"],
    ["^# A\n\n\n\nb", "# A\n\n^\n\nb"],
    ["```\n^\n```", "```\n\n```\n\n^"],
    ["1. ^a\n   - b\n2. c", "1. a\n   - b\n2. ^\n3. c"],
    ["- a\n  - ^b\n- c", "- a\n  - b\n  - ^\n- c"],
    ["> - [x] ^a\n>\n> - [ ] b", "> - [x] a\n>\n> - [ ] ^\n>\n> - [ ] b"],
    ["- a\n^- \n- b", "- a\n- ^\n- b"],
  ] as const) {
    const typist = new Typist(before);
    assert.equal(typist.dispatch(emptyLineAt(typist.state, typist.state.selection.main.head)).marked, after);
  }
});
