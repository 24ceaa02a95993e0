/** The toolbar for selected text. */
import { Prec, type EditorState, type Extension, type SelectionRange } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";

import { insertLink } from "../markdown/commands.ts";
import { formatKeys, toggleMark } from "../markdown/formatting.ts";
import { copyLink } from "../passage/copy.ts";
import { stripLinkUrls, CONTEXT_LENGTH, createPassage } from "../passage/link.ts";
import { isMac } from "../ui/platform.ts";
import { formatShortcut } from "../shortcuts/keycaps.ts";
import { SHORTCUTS } from "../shortcuts/registry.ts";
import { tableAt } from "../table/grid.ts";
import { floatingToolbar, focusToolbar, type ToolbarButton } from "./toolbar.ts";
import { isVerbatim } from "./verbatim.ts";
import { wrapSelected } from "./wrap.ts";

const keys = (name: keyof typeof SHORTCUTS): string => formatShortcut(SHORTCUTS[name].keys[0], isMac);

const BUTTONS: readonly ToolbarButton[] = [
  { name: `Bold (${keys("bold")})`, icon: "bold", run: toggleMark("**") },
  { name: `Italic (${keys("italic")})`, icon: "italic", run: toggleMark("*") },
  { name: `Strikethrough (${keys("strike")})`, icon: "strikethrough", run: toggleMark("~~") },
  { name: `Code (${keys("code")})`, icon: "code", run: toggleMark("`") },
  { name: `Link (${keys("link")})`, icon: "link", run: insertLink },
  { name: "Copy a link to this passage", icon: "copy", run: copyPassage },
];

/** Links to the Read tab, which every reader can open. */
function copyPassage({ state }: EditorView): boolean {
  const { from, to } = state.selection.main;
  const around = [state.sliceDoc(Math.max(0, from - 8 * CONTEXT_LENGTH), from), state.sliceDoc(to, to + 8 * CONTEXT_LENGTH)] as const;
  const page = new URL(location.pathname.replace(/[^/]*$/, "read"), location.href);
  void copyLink(page, createPassage(stripLinkUrls(state.sliceDoc(from, to)), stripLinkUrls(around[0]), stripLinkUrls(around[1])));
  return true;
}

/** Returns the selection if it can be formatted. Marks cannot span paragraphs, and tables have their own toolbar because each step selects a cell. */
export function formattableSelection(state: EditorState): SelectionRange | null {
  const { main } = state.selection;
  const isOneBlock = !main.empty && !/\n\s*\n/.test(state.sliceDoc(main.from, Math.min(main.to, main.from + 2_000)));
  return isOneBlock && !isVerbatim(state, main.to) && !tableAt(state, main.from) ? main : null;
}

/** The toolbar with one extra button, its shortcuts, and wrapping a selection by typing a mark. */
export const selectionBar = (extra: ToolbarButton): Extension => [
  floatingToolbar("Format the selection", [{ buttons: BUTTONS }, { buttons: [extra] }], 6, formattableSelection),
  Prec.high(keymap.of([{ key: SHORTCUTS.bar.keys[0], run: focusToolbar }, ...formatKeys])),
  wrapSelected,
];
