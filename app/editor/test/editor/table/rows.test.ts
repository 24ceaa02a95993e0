// Rows stay rows when they are pasted or dropped into a table.
import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { transferRows } from "../../../src/editor/clipboard/paste-rows.ts";
import "../../support/stopped-clock.ts";

const [HEAD, RULE, SYNC, REPORT, PURGE] = ["| Job | Retries |", "| --- | --- |", "| sync | 1 |", "| report | `2` |", "| purge | 3 |"];
const table = (...rows: string[]): string => [HEAD, RULE, ...rows].join("\n");

/** Returns the text after a paste, or null if it is left to others. `^` marks the caret or both ends of the selection. */
function paste(marked: string, text: string, moved?: string): string | null {
  const [before = "", selected = "", after] = marked.split("^");
  const state = EditorState.create({ doc: marked.replaceAll("^", ""), extensions: markdownLanguage() });
  const range = { from: before.length, to: before.length + (after === undefined ? 0 : selected.length) };
  const at = moved === undefined ? -1 : state.doc.toString().indexOf(moved);
  const spec = transferRows(state, range, text, moved === undefined ? null : { from: at, to: at + moved.length });
  return spec && state.update(spec).newDoc.toString();
}

test("rows go before or after a row from every place in it, in every container, with or without line ends", () => {
  for (const [first, margin] of [["", ""], ["> ", "> "], ["- ", "  "], ["> 1. ", ">    "]] as const) {
    const nested = (text: string): string => `${first}${text.replaceAll("\n", `\n${margin}`)}\n\nEnd.`;
    for (const rows of [[PURGE], [PURGE, "| a \\| b | 4 |"]]) {
      for (const text of [rows.join("\n"), `${rows.join("\n")}\n`, `\n${rows.join("\n")}`, rows.map((row) => `> ${row}`).join("\n")]) {
        for (let at = 0; at <= REPORT.length; at++) {
          const expected = at <= 2 ? table(SYNC, ...rows, REPORT) : table(SYNC, REPORT, ...rows);
          assert.equal(paste(nested(table(SYNC, `${REPORT.slice(0, at)}^${REPORT.slice(at)}`)), text), nested(expected));
        }
        for (const head of [`^${HEAD}\n${RULE}`, `${HEAD}^\n${RULE}`, `${HEAD}\n^${RULE}`, `${HEAD}\n${RULE}^`]) {
          assert.equal(paste(nested(`${head}\n${SYNC}`), text), nested(table(...rows, SYNC)));
        }
      }
    }
  }
});

test("a pasted table loses its delimiter row, and its header only if that is the same", () => {
  assert.equal(paste(table(`${SYNC}^`), table(PURGE)), table(SYNC, PURGE));
  assert.equal(paste(table(`${SYNC}^`), `| Task | Tries |\n|:-|-:|\n${PURGE}\n`), table(SYNC, "| Task | Tries |", PURGE));
  assert.equal(paste(table(`${SYNC}^`), `${RULE}\n${PURGE}`), table(SYNC, PURGE));
  assert.equal(paste(table(`${SYNC}^`), "| - | - |"), table(SYNC, "| - | - |"));
});

test("wider rows widen the header, so that no cell is hidden", () => {
  assert.equal(paste(`${HEAD}^\n${RULE}`, "| a | b | c |"), `${HEAD}     |\n${RULE} --- |\n| a | b | c |`);
});

test("selected rows and an empty row are replaced, and a selected cell is kept", () => {
  assert.equal(paste(table(`^${SYNC}^`, REPORT), PURGE), table(PURGE, REPORT));
  assert.equal(paste(table(`^${SYNC}\n^${REPORT}`), `${PURGE}\n`), table(PURGE, REPORT));
  assert.equal(paste(table(SYNC, "| ^ |  |"), PURGE), table(SYNC, PURGE));
  assert.equal(paste(table("| ^sync^ | 1 |"), PURGE), table(SYNC, PURGE));
  assert.equal(paste(`^${table(SYNC)}^`, table(PURGE)), table(PURGE));
  assert.equal(paste(`^${HEAD}^\n${RULE}\n${SYNC}`, `| A | B |\n${PURGE}`), `| A | B |\n${RULE}\n${PURGE}\n${SYNC}`);
});

test("the gap that a cut row leaves does not matter", () => {
  assert.equal(paste(table(SYNC, "", `^${REPORT}`), PURGE), table(SYNC, "", PURGE, REPORT));
  assert.equal(paste(`> ${HEAD}\n> ${RULE}\n> ^\n> ${SYNC}`, `${PURGE}\n${REPORT}`), table(PURGE, REPORT, SYNC).replace(/^/gm, "> "));
});

test("a table without outer pipes takes rows of its kind", () => {
  assert.equal(paste("a | b\n--- | ---\n^1 | 2", "3 | 4"), "a | b\n--- | ---\n3 | 4\n1 | 2");
});

test("other text, and other places, are left to the ordinary paste", () => {
  for (const text of ["a | b", "|x|", "|a|+|b|", "word", "", `${PURGE}\nand more`]) assert.equal(paste(table("| sy^nc | 1 |"), text), null, text);
  for (const marked of ["Some ^prose | here", `\`\`\`\n^${SYNC}\n\`\`\``, `${table(SYNC)}\n\n^`, `^${table(SYNC)}\n\nEnd.^`]) assert.equal(paste(marked, PURGE), null, marked);
});

test("a dragged row moves and leaves no gap", () => {
  for (const moved of [PURGE, `${PURGE}\n`]) {
    assert.equal(paste(table(`^${SYNC}`, PURGE, REPORT), moved, moved), table(PURGE, SYNC, REPORT));
    assert.equal(paste(table(PURGE, SYNC, "| rep^ort | `2` |"), moved, moved), table(SYNC, REPORT, PURGE));
    for (const rows of [[`${SYNC}^`, PURGE, REPORT], [SYNC, `^${PURGE}`, REPORT], [SYNC, `${PURGE}^`, REPORT], [SYNC, PURGE, `^${REPORT}`]]) {
      assert.equal(paste(table(...rows), moved, moved), table(SYNC, PURGE, REPORT));
    }
  }
});
