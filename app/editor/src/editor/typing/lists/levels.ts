/** Tab and Shift+Tab in lists. Items move one level in or out where Markdown allows it. */
import type { ChangeSpec, EditorState, StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { SHORTCUTS } from "../../../base/keys/registry.ts";
import { beginsLine, itemsOf, markersLike, withMarker, parseList, rewriteItem, type ListItem } from "./items.ts";

/** A list split around the selected items. */
interface ListSelection {
  list: SyntaxNode;
  before: ListItem[];
  selected: ListItem[];
  after: ListItem[];
}

/** Nests the selected items under the preceding item. */
export const indentItems = listCommand((state, { before, selected, after }) => {
  const parent = before.at(-1);
  if (!parent) return [];
  const markers = markersLike([...before, ...selected, ...after]);
  return [nestUnder(state, parent, parent, selected), after.map((item, index) => rewriteItem(state, item, markers(before.length + index)))];
});

/** Moves the selected items out to follow their parent. Later items keep their level. */
export const outdentItems = listCommand((state, { list, selected, after }) => {
  if (list.parent?.name !== "ListItem" || !beginsLine(state, selected[0]!)) return [];
  const outer = itemsOf(state, list.parent.parent!);
  const next = outer.findIndex(({ node }) => node.from === list.parent!.from) + 1;
  const { column } = outer[next - 1]!;
  const markers = markersLike(outer);
  const last = selected.at(-1)!;
  return [
    selected.map((item, index) => rewriteItem(state, item, markers(next + index), column)),
    nestUnder(state, last, withMarker(last, markers(next + selected.length - 1), column), after),
    outer.slice(next).map((item, index) => rewriteItem(state, item, markers(next + selected.length + index))),
  ];
});

export const levelKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.indent.keys[0], run: indentItems },
  { key: SHORTCUTS.outdent.keys[0], run: outdentItems },
];

/** Appends items to the parent's trailing sublist, or to a new one numbered from 1. `placed` is the parent after the edit. */
function nestUnder(state: EditorState, parent: ListItem, placed: ListItem, items: readonly ListItem[]): ChangeSpec {
  if (items.length === 0) return [];
  let end = parent.node.lastChild;
  while (end?.name === "QuoteMark") end = end.prevSibling;
  const there = end?.name.endsWith("List") ? itemsOf(state, end) : [];
  const markers = there.length > 0 ? markersLike(there) : markersLike(items, 1);
  const column = placed.content + (there.at(-1)?.column ?? parent.content) - parent.content;
  return items.map((item, index) => rewriteItem(state, item, markers(there.length + index), column));
}

/** Makes a command that handles its key whenever the selection starts in a list, except in code. */
function listCommand(edit: (state: EditorState, selected: ListSelection) => ChangeSpec): StateCommand {
  return ({ state, dispatch }) => {
    const selected = state.readOnly ? null : selectedItems(state);
    if (!selected) return false;
    const changes = state.changes(edit(state, selected));
    if (!changes.empty) dispatch(state.update({ changes, selection: state.selection.map(changes, 1), scrollIntoView: true, userEvent: "input.indent.item" }));
    return true;
  };
}

function selectedItems(state: EditorState): ListSelection | null {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  let node: SyntaxNode | null = parseList(state, to).resolveInner(line.from + line.text.trimEnd().length, -1);
  while (node && !/^(ListItem|FencedCode|CodeBlock)$/.test(node.name)) node = node.parent;
  if (node?.name !== "ListItem") return null;
  const list = node.parent!;
  const items = itemsOf(state, list);
  const first = items.findIndex((item) => item.node.from === node.from);
  const end = Math.max(first, items.findLastIndex(({ at }) => at < to)) + 1;
  return { list, before: items.slice(0, first), selected: items.slice(first, end), after: items.slice(end) };
}
