/** The toolbar for selected text. */
import { syntaxTree } from "@codemirror/language";
import { Prec, StateField, type EditorState, type Extension } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";

import { blockKind, setBlockKind } from "../../markdown/formatting/block-kinds.ts";
import { formatKeys, hasMark, toggleMark } from "../../markdown/formatting/formatting.ts";
import { textRangesIn } from "../../markdown/elements/text-ranges.ts";
import { linkAround } from "../typing/markers/links.ts";
import { selectedPicture } from "../typing/markers/pictures.ts";
import { mayCompose, passageButtons, TOOLBAR_NAME } from "../../embeds/passage/actions.ts";
import { copyLink } from "../../embeds/passage/copy.ts";
import { stripLinkUrls, CONTEXT_LENGTH, createPassage } from "../../embeds/passage/link.ts";
import { isMac } from "../../base/dom/platform.ts";
import { formatShortcut } from "../../base/keys/keycaps.ts";
import { SHORTCUTS } from "../../base/keys/registry.ts";
import { textCommands } from "../../base/keys/text-commands.ts";
import { readingBand } from "../../base/viewport/screen.ts";
import { canCompose } from "../threads/selection.ts";
import { KINDS } from "./inserts.ts";
import { isLinkFieldOpen, linkField, openLinkField } from "../links/link-field.ts";
import { choiceButton, iconButton, moreButton, type ToolbarAction } from "../controls/toolbar-controls.ts";
import { floatingToolbar, focusToolbar, type ToolbarPlace } from "../controls/toolbar.ts";
import { wrapSelected } from "../typing/wrap.ts";

/** A longer selection, in UTF-16 units, is not searched for its formats on every change. */
const MAX_INSPECTED = 5_000;

const keys = (name: keyof typeof SHORTCUTS): string => formatShortcut(SHORTCUTS[name].keys[0], isMac);
const isShort = ({ selection: { main } }: EditorState): boolean => main.to - main.from <= MAX_INSPECTED;

function format(name: string, icon: string, shortcut: keyof typeof SHORTCUTS, mark: Parameters<typeof toggleMark>[0]): ToolbarAction {
  return { name, icon, keys: keys(shortcut), run: toggleMark(mark), isOn: (state) => isShort(state) && hasMark(state, mark) };
}

const FORMATS: readonly ToolbarAction[] = [
  format("Bold", "bold", "bold", "**"),
  format("Italic", "italic", "italic", "*"),
  format("Code", "code", "code", "`"),
  { name: "Link", icon: "link", keys: keys("link"), run: openLinkField, isOn: (state) => isShort(state) && linkAround(state, state.selection.main) !== undefined },
];
const STRIKE = format("Strikethrough", "strikethrough", "strike", "~~");
const BLOCK_KINDS = KINDS.map(({ name, icon, kind }): ToolbarAction => ({ name, icon, run: setBlockKind(kind), isOn: (state) => blockKind(state) === kind }));
const SUGGEST: ToolbarAction = { name: "Suggest", icon: "pencil", run: () => textCommands()?.compose(true) };
const COPY_LINK: ToolbarAction = { name: "Copy link", icon: "copy", run: copyPassage };

/** Links to the rendered text, which every reader can open. */
function copyPassage({ state }: EditorView): void {
  const { from, to } = state.selection.main;
  const around = [state.sliceDoc(Math.max(0, from - 8 * CONTEXT_LENGTH), from), state.sliceDoc(to, to + 8 * CONTEXT_LENGTH)] as const;
  const page = new URL(location.pathname.replace(/[^/]*$/, "read"), location.href);
  void copyLink(page, createPassage(stripLinkUrls(state.sliceDoc(from, to)), stripLinkUrls(around[0]), stripLinkUrls(around[1])));
}

/** Whether the selection holds words, and not only a block of code or maths. */
function canFormat(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  return !state.readOnly && textRangesIn(state, syntaxTree(state), { from, to: Math.min(to, from + MAX_INSPECTED) }).length > 0;
}

/** Whether the selection is the cell that Tab or Enter went to. A toolbar at every step would hide the row above. */
const isCellStep = StateField.define<boolean>({
  create: () => false,
  update: (was, tr) => (tr.selection ? tr.isUserEvent("input.table") : was),
});

function place(state: EditorState): ToolbarPlace | null {
  const { empty, from, to } = state.selection.main;
  if (empty || state.field(isCellStep) || isLinkFieldOpen(state) || (!state.readOnly && selectedPicture(state))) return null;
  // On a touch screen the system's own menu is above the selection.
  const above = !matchMedia("(pointer: coarse)").matches;
  const variant = [state.readOnly, canFormat(state), canCompose(state, false), canCompose(state, true), blockKind(state) !== null].join();
  return { pos: above ? from : to, above, variant };
}

/** Falls back to the selection's moving end, because the other may have been scrolled away. */
function coords(view: EditorView, pos: number): ReturnType<EditorView["coordsAtPos"]> {
  const [at, { top, bottom }] = [view.coordsAtPos(pos), readingBand()];
  return at && at.top >= top && at.top < bottom ? at : view.coordsAtPos(view.state.selection.main.head);
}

function groups(view: EditorView, extra: readonly ToolbarAction[]): HTMLElement[][] {
  const { state } = view;
  const [formats, canSuggest] = [canFormat(state), canCompose(state, true) && mayCompose(view.dom, true)];
  // Without formats there is room for Suggest and Copy link, as in Read.
  const passage = passageButtons(view.dom, {
    canComment: canCompose(state, false),
    canSuggest: canSuggest && !formats,
    showsKeys: state.readOnly,
    compose: (suggest) => textCommands()?.compose(suggest),
    ...(!formats && extra.length > 0 && { copyLink: () => copyPassage(view) }),
  });
  // A template has no extra action, and no page to link to.
  const more = [...(formats ? [STRIKE, ...(canSuggest ? [SUGGEST] : []), ...(extra.length > 0 ? [COPY_LINK] : [])] : []), ...extra];
  return [
    formats && blockKind(state) !== null ? [choiceButton(view, "Kind of block", BLOCK_KINDS)] : [],
    formats ? FORMATS.map((action) => iconButton(view, action)) : [],
    [...passage, ...(more.length > 0 ? [moreButton(view, more)] : [])],
  ];
}

/** The toolbar with extra actions in its menu, the link field, their shortcuts, and wrapping a selection by typing a mark. */
export const selectionBar = (extra: readonly ToolbarAction[]): Extension => [
  isCellStep,
  linkField,
  floatingToolbar({ name: TOOLBAR_NAME, gap: 6, place, coords, groups: (view) => groups(view, extra) }),
  Prec.high(keymap.of([{ key: SHORTCUTS.bar.keys[0], run: focusToolbar }, ...formatKeys])),
  wrapSelected,
];
