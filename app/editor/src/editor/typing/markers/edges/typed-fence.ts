/** Typing a fence. Enter after the opening mark closes the block at once, and whoever types the closing mark too still gets only one. */
import type { ChangeSet, EditorState, StateCommand, Transaction, TransactionSpec } from "@codemirror/state";

import { breakLine, continueMarkup } from "../../../../markdown/formatting/commands.ts";
import { startParagraph } from "../../paragraphs/enter.ts";
import { blockOf, isBlank, marginOf, neighbour } from "../../paragraphs/lines.ts";
import type { Edit } from "../replacing/replace.ts";
import { unescaped } from "../../../preview/visible/spans.ts";
import { type Converted, setConverted, takenKey } from "../conversions/take-back.ts";
import { contentStart, FILLER, fenceAt, partAt } from "./fence.ts";

/** A language and its settings, such as `js title="a"`. A sentence after the mark would vanish from Read. */
const INFO = String.raw` *\S*(?: +(?:\w+=|\{).*)?\s*`;
const OPENING = new RegExp(String.raw`^(?:(\`{3,})(?!.*\`)${INFO}|(~{3,})${INFO}|(\$\$)\s*)$`);

/** Turns a line that shows an opening mark into a closed block, with the caret inside. */
export const openFence: StateCommand = ({ state, dispatch }) => {
  const { main, ranges } = state.selection;
  const line = state.doc.lineAt(main.head);
  if (state.readOnly || !main.empty || ranges.length > 1 || main.head < line.to || !/[`~$]/.test(line.text)) return false;
  const block = blockOf(state, line);
  if (block?.name !== "Paragraph" || fenceAt(state, main.head)) return false;
  const from = Math.max(block.from, line.from + /^[\s>]*/.exec(line.text)![0].length);
  const opening = unescaped(state.sliceDoc(from, line.to));
  const [, ticks, tildes, dollars] = OPENING.exec(opening) ?? [];
  const mark = ticks ?? tildes ?? dollars;
  // Dollars on a later line may close a formula that began amid words.
  if (!mark || (dollars && from > block.from)) return false;
  const margin = block.parent?.name === "Document" ? "" : marginOf(state.doc.lineAt(block.from));
  const start = `${opening}\n${margin}${dollars ? FILLER : ""}`;
  const gap = isBlank(neighbour(state, line, 1)?.text ?? "") || !dollars ? "" : `\n${margin.trimEnd()}`;
  const changes = state.changes({ from, to: line.to, insert: `${start}\n${margin}${mark}${gap}` });
  const [selection, effects] = [{ anchor: from + start.length }, setConverted.of(plainEnter(state, changes))];
  dispatch(state.update({ changes, selection, effects, scrollIntoView: true, userEvent: "input.continue" }));
  return true;
};

/** Returns the way from the new block to what Enter would have written after any other signs. */
function plainEnter(state: EditorState, opened: ChangeSet): Converted {
  let plain = state.update();
  const dispatch = (tr: Transaction): void => {
    plain = tr;
  };
  [startParagraph, continueMarkup, breakLine].some((command) => command({ state, dispatch }));
  return { back: opened.invert(state.doc).compose(plain.changes), caret: plain.newSelection.main.head };
}

/** To Markdown a formula is a paragraph, in which Enter would start another paragraph or item. */
export const breakFormulaLine: StateCommand = ({ state, dispatch }) => {
  const { from } = state.selection.main;
  const fence = state.readOnly ? null : fenceAt(state, from);
  if (!fence?.isFormula || (from === fence.to && state.selection.main.empty)) return false;
  dispatch(state.update(state.replaceSelection("\n"), { scrollIntoView: true, userEvent: "input" }));
  return true;
};

/** If a typed sign completes a closing mark at the end of the content, removes that mark and puts the caret after the real one. */
export function stepOut(state: EditorState, { from, to, insert }: Edit): TransactionSpec | null {
  const fence = from === to && /^[`~$]+$/.test(insert) ? fenceAt(state, from) : null;
  if (!fence?.body || from !== fence.body.to || partAt(state, fence, from) !== "body") return null;
  const line = state.doc.lineAt(from);
  const start = contentStart(fence, line);
  const typed = state.sliceDoc(start, from);
  const mark = state.sliceDoc(fence.open.from, fence.open.to);
  // The formula's first dollar was escaped.
  const signs = fence.isFormula ? (/\\\$$/.exec(typed)?.[0] ?? "") : typed.trimStart();
  if ((fence.isFormula ? signs.slice(1) : signs) + insert !== mark) return null;
  const isAlone = typed.trimStart() === signs && line.from > fence.from;
  const isLast = start === fence.body.from && typed.trimStart() === signs;
  const changes = state.changes(
    fence.isFormula && isLast ? { from: start, to, insert: FILLER } : { from: isAlone ? line.from - 1 : to - signs.length, to },
  );
  return { changes, selection: { anchor: changes.mapPos(fence.to) }, effects: takenKey.of(insert) };
}
