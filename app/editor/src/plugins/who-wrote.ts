/** The "Who wrote this" button. Its implementation loads on first use. */
import type { EditorState, Extension, SelectionRange } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import type * as Y from "yjs";

import { SHORTCUTS } from "../shortcuts/registry.ts";
import { floatingToolbar, focusToolbar, type ToolbarButton } from "./toolbar.ts";

export interface AuthorshipSource {
  proposal: string;
  text: Y.Text;
}

export function whoWroteButton({ proposal, text }: AuthorshipSource): ToolbarButton {
  return {
    name: "Who wrote this",
    icon: "users",
    run: (view) => {
      // If loading fails, nothing happens and the user can press again.
      void import("../authorship/index.ts").then(({ showAuthors }) => view.dom.isConnected && showAuthors(view, text, proposal)).catch(() => undefined);
      return true;
    },
  };
}

/** A toolbar for selections that have no other: in read-only text, across paragraphs and in code. */
export function whoWroteBar(button: ToolbarButton, hasOther: (state: EditorState) => boolean): Extension {
  const where = (state: EditorState): SelectionRange | null => {
    const { main } = state.selection;
    return main.empty || (!state.readOnly && hasOther(state)) ? null : main;
  };
  return [floatingToolbar("About the selection", [{ buttons: [button] }], 6, where, true), keymap.of([{ key: SHORTCUTS.bar.keys[0], run: focusToolbar }])];
}
