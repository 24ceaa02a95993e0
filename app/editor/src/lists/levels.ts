/** Tab and Shift+Tab in a list: items go one level in or out, as Markdown reads levels, or stay as they are. */
import type { ChangeSpec, EditorState, StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { SHORTCUTS } from "../shortcuts/registry.ts";
import { beginsLine, itemsOf, markersLike, moved, readList, rewritten, type Item } from "./items.ts";

/** A list, cut at the items that are selected. */
interface Selected {
  list: SyntaxNode;
  before: Item[];
  chosen: Item[];
  behind: Item[];
}

/** Makes the selected items a level of the item before them. */
export const indentItems = inList((state, { before, chosen, behind }) => {
  const parent = before.at(-1);
  if (!parent) return [];
  const markers = markersLike([...before, ...chosen, ...behind]);
  return [below(state, parent, parent, chosen), behind.map((item, index) => rewritten(state, item, markers(before.length + index)))];
});

/** Puts the selected items behind the item that they are a level of. The items behind them keep their level. */
export const outdentItems = inList((state, { list, chosen, behind }) => {
  if (list.parent?.name !== "ListItem" || !beginsLine(state, chosen[0]!)) return [];
  const outer = itemsOf(state, list.parent.parent!);
  const next = outer.findIndex(({ node }) => node.from === list.parent!.from) + 1;
  const { column } = outer[next - 1]!;
  const markers = markersLike(outer);
  const last = chosen.at(-1)!;
  return [
    chosen.map((item, index) => rewritten(state, item, markers(next + index), column)),
    below(state, last, moved(last, markers(next + chosen.length - 1), column), behind),
    outer.slice(next).map((item, index) => rewritten(state, item, markers(next + chosen.length + index))),
  ];
});

/** The keys. */
export const levelKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.indent.keys[0], run: indentItems },
  { key: SHORTCUTS.outdent.keys[0], run: outdentItems },
];

/** Puts items at the end of the list that a parent ends with, or into a new one that counts from 1. `placed` is the parent after the edit. */
function below(state: EditorState, parent: Item, placed: Item, items: readonly Item[]): ChangeSpec {
  if (items.length === 0) return [];
  let end = parent.node.lastChild;
  while (end?.name === "QuoteMark") end = end.prevSibling;
  const there = end?.name.endsWith("List") ? itemsOf(state, end) : [];
  const markers = there.length > 0 ? markersLike(there) : markersLike(items, 1);
  const column = placed.content + (there.at(-1)?.column ?? parent.content) - parent.content;
  return items.map((item, index) => rewritten(state, item, markers(there.length + index), column));
}

/** A command that takes its key wherever the selection begins in a list, but not in code there. */
function inList(edit: (state: EditorState, selected: Selected) => ChangeSpec): StateCommand {
  return ({ state, dispatch }) => {
    const selected = state.readOnly ? null : selectedItems(state);
    if (!selected) return false;
    const changes = state.changes(edit(state, selected));
    if (!changes.empty) dispatch(state.update({ changes, selection: state.selection.map(changes, 1), scrollIntoView: true, userEvent: "input.indent" }));
    return true;
  };
}

function selectedItems(state: EditorState): Selected | null {
  const { from, to } = state.selection.main;
  const line = state.doc.lineAt(from);
  let node: SyntaxNode | null = readList(state, to).resolveInner(line.from + line.text.trimEnd().length, -1);
  while (node && !/^(ListItem|FencedCode|CodeBlock)$/.test(node.name)) node = node.parent;
  if (node?.name !== "ListItem") return null;
  const list = node.parent!;
  const items = itemsOf(state, list);
  const first = items.findIndex((item) => item.node.from === node.from);
  const end = Math.max(first, items.findLastIndex(({ at }) => at < to)) + 1;
  return { list, before: items.slice(0, first), chosen: items.slice(first, end), behind: items.slice(end) };
}
