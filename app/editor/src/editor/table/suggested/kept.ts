/** A redrawn row hides the usual marks of all suggestions. Those that cannot be drawn as cells get their marks again here. */
import type { EditorState, Range } from "@codemirror/state";
import { Decoration } from "@codemirror/view";

import { SuggestedTextWidget, suggestionFormat } from "../../suggestions/widget.ts";
import { activeThread } from "../../threads/anchors.ts";
import type { TextRange } from "../../../markdown/table/cells.ts";
import type { Edit } from "./suggestions.ts";

class KeptWidget extends SuggestedTextWidget {
  override toDOM(): HTMLElement {
    const element = super.toDOM();
    element.classList.add("cm-suggest-kept");
    return element;
  }
}

/** Returns the marks of those parts of the edits that are in the line. */
export function keptMarks(state: EditorState, edits: readonly Edit[], line: TextRange): Range<Decoration>[] {
  return edits.flatMap(({ thread, from, to, insert, isTyped }) => {
    const ranges: Range<Decoration>[] = [];
    const isActive = state.field(activeThread, false) === thread;
    const [start, end] = [Math.max(from, line.from), Math.min(to, line.to)];
    if (start < end) {
      const name = `cm-suggest-kept cm-suggest-${isTyped ? "added" : "del"}${isActive ? " cm-suggest-active" : ""}`;
      ranges.push(Decoration.mark({ class: name, attributes: { "data-thread": thread } }).range(start, end));
    }
    if (insert !== "" && line.from <= from && from <= line.to) {
      const widget = new KeptWidget(isTyped ? "del" : "ins", insert, thread, isActive, state.facet(suggestionFormat));
      ranges.push(Decoration.widget({ widget, side: isTyped ? -1 : 1 }).range(from));
    }
    return ranges;
  });
}
