/** Finds the sequence diagrams from which a model can be started. */
import type { EditorState } from "@codemirror/state";
import type { WidgetType } from "@codemirror/view";

import { previewedBlocks } from "../../preview/blocks/blocks.ts";
import { LiveBlock } from "../../preview/blocks/live.ts";

/** A diagram's source, and the end of its closing fence. */
export interface Sequence {
  source: string;
  end: number;
}

/** Front matter and comments may come before the keyword. */
const KEYWORD = /^[ \t]*sequenceDiagram\b/m;
/** What follows a diagram whose flow was added. */
const NEXT_BLOCK = /^\s*(?:`{3,}|~{3,})[ \t]*architecture\b/;
/** How far after a diagram that block is looked for, in characters. */
const LOOK_AHEAD = 100;
const CLOSING_FENCE = /^\s*(?:`{3,}|~{3,})\s*$/;

/** Returns each closed sequence diagram of an editable text that no architecture block follows. */
export function sequences(state: EditorState): Sequence[] {
  const found: Sequence[] = [];
  if (state.readOnly) return found;
  for (const block = previewedBlocks(state).iter(); block.value; block.next()) {
    const { widget } = block.value.spec as { widget: WidgetType };
    if (!(widget instanceof LiveBlock) || !KEYWORD.test(widget.source)) continue;
    const isOpen = CLOSING_FENCE.test(state.doc.lineAt(block.to).text) && !NEXT_BLOCK.test(state.sliceDoc(block.to, block.to + LOOK_AHEAD));
    if (isOpen) found.push({ source: widget.source, end: block.to });
  }
  return found;
}

/** Finds a diagram again after other people's edits. Of equal diagrams, the nearest is taken. */
export function findAgain(all: readonly Sequence[], { source, end }: Sequence): Sequence | undefined {
  return all.filter((one) => one.source === source).sort((one, other) => Math.abs(one.end - end) - Math.abs(other.end - end))[0];
}
