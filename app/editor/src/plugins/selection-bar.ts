/** The toolbar for selected text. */
import { Prec, StateField, type EditorState, type Extension } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";

import { insertLink } from "../markdown/commands.ts";
import { formatKeys, toggleMark } from "../markdown/formatting.ts";
import { passageButtons, TOOLBAR_NAME } from "../passage/actions.ts";
import { copyLink } from "../passage/copy.ts";
import { stripLinkUrls, CONTEXT_LENGTH, createPassage } from "../passage/link.ts";
import { isMac } from "../ui/platform.ts";
import { formatShortcut } from "../shortcuts/keycaps.ts";
import { SHORTCUTS } from "../shortcuts/registry.ts";
import { textCommands } from "../shortcuts/text-commands.ts";
import { readingBand } from "../viewport/screen.ts";
import { canCompose } from "../threads/selection.ts";
import { floatingToolbar, focusToolbar, type ButtonGroup, type ToolbarButton, type ToolbarPlace } from "./toolbar.ts";
import { isVerbatim } from "./verbatim.ts";
import { wrapSelected } from "./wrap.ts";

const keys = (name: keyof typeof SHORTCUTS): string => formatShortcut(SHORTCUTS[name].keys[0], isMac);

const FORMATS: readonly ToolbarButton[] = [
  { name: `Bold (${keys("bold")})`, icon: "bold", run: toggleMark("**") },
  { name: `Italic (${keys("italic")})`, icon: "italic", run: toggleMark("*") },
  { name: `Strikethrough (${keys("strike")})`, icon: "strikethrough", run: toggleMark("~~") },
  { name: `Code (${keys("code")})`, icon: "code", run: toggleMark("`") },
  { name: `Insert link (${keys("link")})`, icon: "link", run: insertLink },
];

/** Links to the rendered text, which every reader can open. */
function copyPassage({ state }: EditorView): void {
  const { from, to } = state.selection.main;
  const around = [state.sliceDoc(Math.max(0, from - 8 * CONTEXT_LENGTH), from), state.sliceDoc(to, to + 8 * CONTEXT_LENGTH)] as const;
  const page = new URL(location.pathname.replace(/[^/]*$/, "read"), location.href);
  void copyLink(page, createPassage(stripLinkUrls(state.sliceDoc(from, to)), stripLinkUrls(around[0]), stripLinkUrls(around[1])));
}

/** Marks cannot span paragraphs. */
function canFormat(state: EditorState): boolean {
  const { main } = state.selection;
  const isOneBlock = !/\n\s*\n/.test(state.sliceDoc(main.from, Math.min(main.to, main.from + 2_000)));
  return !state.readOnly && isOneBlock && !isVerbatim(state, main.to);
}

/** Whether the selection is the cell that Tab or Enter went to. A toolbar at every step would hide the row above. */
const isCellStep = StateField.define<boolean>({
  create: () => false,
  update: (was, tr) => (tr.selection ? tr.isUserEvent("input.table") : was),
});

function place(state: EditorState): ToolbarPlace | null {
  const { empty, from, to } = state.selection.main;
  if (empty || state.field(isCellStep)) return null;
  // On a touch screen the system's own menu is above the selection.
  const above = !matchMedia("(pointer: coarse)").matches;
  const variant = [state.readOnly, canFormat(state), canCompose(state, false), canCompose(state, true)].join();
  return { pos: above ? from : to, above, variant };
}

/** Falls back to the selection's moving end, because the other may have been scrolled away. */
function coords(view: EditorView, pos: number): ReturnType<EditorView["coordsAtPos"]> {
  const [at, { top, bottom }] = [view.coordsAtPos(pos), readingBand()];
  return at && at.top >= top && at.top < bottom ? at : view.coordsAtPos(view.state.selection.main.head);
}

function groups(view: EditorView, extra: ToolbarButton[]): ButtonGroup[] {
  const { state } = view;
  const buttons = passageButtons(view.dom, {
    canComment: canCompose(state, false),
    canSuggest: canCompose(state, true),
    showsKeys: state.readOnly,
    compose: (suggest) => textCommands()?.compose(suggest),
    copyLink: () => copyPassage(view),
  });
  const more = [...(canFormat(state) ? FORMATS : []), ...extra];
  return more.length > 0 ? [{ buttons }, { buttons: more }] : [{ buttons }];
}

/** The toolbar with one extra button, its shortcuts, and wrapping a selection by typing a mark. */
export const selectionBar = (extra: ToolbarButton[]): Extension => [
  isCellStep,
  floatingToolbar({ name: TOOLBAR_NAME, gap: 6, place, coords, groups: (view) => groups(view, extra) }),
  Prec.high(keymap.of([{ key: SHORTCUTS.bar.keys[0], run: focusToolbar }, ...formatKeys])),
  wrapSelected,
];
