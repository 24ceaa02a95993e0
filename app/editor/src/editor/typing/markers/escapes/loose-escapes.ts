/** Finds the backslashes that an edit may have made needless. `-` alone needs one, and `-5` does not. */
import { type EditorState, type Line, MapMode, type Transaction } from "@codemirror/state";

import type { TextRange } from "../../../../markdown/elements/text-ranges.ts";
import { isUserEdit } from "../guard.ts";
import { escapesIn, hiddenSpans } from "../../../preview/visible/spans.ts";

/** How far from an edit the ends of its word are looked for, in UTF-16 units. */
const MAX_WORD = 200;
const MARGIN = /^(?:[\s>]|(?:[-+*]|\d{1,9}[.)]|#{1,6}) )*/;

/** Returns those in the edited words, in the first word of their lines, and in new code. Positions are in the new text. */
export function looseEscapes(tr: Transaction): number[] {
  const { startState, changes, newDoc } = tr;
  const ranges: TextRange[] = [];
  const isByHand = isUserEdit(tr) || tr.isUserEvent("input.continue");
  changes.iterChanges((from, to, _from, _to, text) => {
    if (tr.isUserEvent("input.format") && text.toString() === "`") ranges.push(startState.selection.main);
    for (const at of isByHand ? new Set([from, to]) : []) {
      const line = startState.doc.lineAt(at);
      if (!line.text.includes("\\") || isSameLine(line, newDoc.lineAt(changes.mapPos(at, at === line.from ? 1 : -1)))) continue;
      ranges.push(wordAt(startState, at), wordAt(startState, line.from + MARGIN.exec(line.text)![0].length));
    }
  });
  const escapes = ranges.flatMap(({ from, to }) =>
    escapesIn(startState, from, to).filter((backslash) => from <= backslash.from && backslash.from < to),
  );
  // A bracket in a link's words would end the link.
  const isNeeded = ({ to }: TextRange): boolean =>
    startState.sliceDoc(to, to + 1) === "]" && hiddenSpans(startState, to, to).some(({ kind }) => kind === "Link");
  return [
    ...new Set(
      survivingEscapes(
        tr,
        escapes.filter((backslash) => !isNeeded(backslash)),
      ),
    ),
  ];
}

/** An item that only gets a new number or indentation has not been edited. */
function isSameLine(one: Line, other: Line): boolean {
  const [first, second] = [one, other].map(({ text }) => text.replace(MARGIN, (margin) => margin.replace(/[\d\s]/g, "")));
  return first === second;
}

/** Returns where the backslashes are that still have their signs. A pipe's backslash belongs to its table. */
export function survivingEscapes({ changes, newDoc }: Transaction, escapes: readonly TextRange[]): number[] {
  return escapes.flatMap(({ from, to }) => {
    const [at, sign] = [changes.mapPos(from, 1, MapMode.TrackAfter), changes.mapPos(to, 1, MapMode.TrackAfter)];
    return at !== null && sign === at + 1 && newDoc.sliceString(sign, sign + 1) !== "|" ? [at] : [];
  });
}

function wordAt({ doc }: EditorState, at: number): TextRange {
  const before = doc
    .sliceString(Math.max(0, at - MAX_WORD), at)
    .split(/\s/)
    .at(-1)!;
  return { from: at - before.length, to: at + /^\S*/.exec(doc.sliceString(at, at + MAX_WORD))![0].length };
}
