/** Alt Up and Down. In formatted text, a paragraph moves whole and passes a whole block. A blank line would otherwise be its neighbour. */
import { moveLineDown, moveLineUp } from "@codemirror/commands";
import { EditorSelection, type EditorState, type Line, type StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { SHORTCUTS } from "../../base/keys/registry.ts";
import { parseUpTo, type TextRange } from "../../markdown/elements/text-ranges.ts";
import { continuesVerbatim } from "../../markdown/elements/verbatim.ts";
import { isLive } from "../basics/is-live.ts";
import { blockOf, isBlank, neighbour } from "../typing/paragraphs/lines.ts";

export function moveLines(side: 1 | -1): StateCommand {
  return ({ state, dispatch }) => {
    const { doc, selection } = state;
    const { main } = selection;
    // A selection that ends at the start of a line does not include that line.
    const [first, last] = [doc.lineAt(main.from), doc.lineAt(!main.empty && doc.lineAt(main.to).from === main.to ? main.to - 1 : main.to)];
    const isByLine = !state.facet(isLive) || selection.ranges.length > 1 || isBlank(first.text) || continuesVerbatim(state, main.from);
    if (isByLine || state.readOnly) return (side > 0 ? moveLineDown : moveLineUp)({ state, dispatch });
    const own = { from: linesOf(state, blockOf(state, first) ?? first).from, to: linesOf(state, blockOf(state, last) ?? last).to };
    const other = passedBlock(state, own, side);
    if (!other) return true;
    const text = state.sliceDoc(own.from, own.to);
    const gap = side > 0 ? state.sliceDoc(own.to, other.from) : state.sliceDoc(other.to, own.from);
    // An item that leaves a tight list must not leave the passed block attached to that list.
    const behind = neighbour(state, doc.lineAt(side > 0 ? own.from : own.to), side > 0 ? -1 : 1);
    const spacer = gap !== "\n" && behind && !isBlank(behind.text) ? gap.slice(1) : "";
    const changes =
      side > 0
        ? [
            { from: own.from, to: other.from - spacer.length },
            { from: other.to, insert: gap + text },
          ]
        : [
            { from: other.from, insert: text + gap },
            { from: other.to + spacer.length, to: own.to },
          ];
    const shift = side > 0 ? other.to - own.to + spacer.length : other.from - own.from;
    const moved = (at: number): number => Math.min(at, own.to) + shift;
    dispatch(
      state.update({
        changes,
        selection: EditorSelection.single(moved(main.anchor), moved(main.head)),
        scrollIntoView: true,
        userEvent: "move.line",
      }),
    );
    return true;
  };
}

function linesOf({ doc }: EditorState, { from, to }: TextRange): TextRange {
  return { from: doc.lineAt(from).from, to: doc.lineAt(to).to };
}

/** Returns the lines that a move passes: the next paragraph or item, or beyond a blank line the whole block that begins there. */
function passedBlock(state: EditorState, own: TextRange, side: 1 | -1): TextRange | null {
  const nearest = neighbour(state, state.doc.lineAt(side > 0 ? own.to : own.from), side);
  let line: Line | null = nearest;
  while (line && isBlank(line.text)) line = neighbour(state, line, side);
  if (!line) return null;
  const words = blockOf(state, line);
  if (line === nearest && words) return linesOf(state, words);
  let block: SyntaxNode = parseUpTo(state, line.to + 1).resolveInner(line.to, -1);
  const holdsOwn = ({ from, to }: SyntaxNode): boolean => from <= own.to && own.from <= to;
  while (block.parent && !holdsOwn(block.parent)) block = block.parent;
  return holdsOwn(block) ? line : linesOf(state, block);
}

export const moveLineKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.moveUp.keys[0], run: moveLines(-1) },
  { key: SHORTCUTS.moveDown.keys[0], run: moveLines(1) },
];
