/** Toggles bold, italic, strikethrough and code so that the result is always valid Markdown. */
import { syntaxTree } from "@codemirror/language";
import { EditorSelection, type ChangeSpec, type EditorState, type SelectionRange, type StateCommand } from "@codemirror/state";
import type { KeyBinding } from "@codemirror/view";
import type { SyntaxNode, Tree } from "@lezer/common";

import { closingShift, openingShift } from "./flanking.ts";
import { SHORTCUTS } from "../../base/keys/registry.ts";
import { parseToSelection, TEXT_BLOCK, textRangesIn, type TextRange } from "../elements/text-ranges.ts";

/** The syntax node that each mark produces. */
const NODE_NAMES = { "**": "StrongEmphasis", "*": "Emphasis", "~~": "Strikethrough", "`": "InlineCode" } as const;
type Mark = keyof typeof NODE_NAMES;

/** Nodes that can contain other marks. */
const SPAN = /^(StrongEmphasis|Emphasis|Strikethrough|Link)$/;

interface Edit extends TextRange {
  insert: string;
}

interface RangeChange {
  changes?: ChangeSpec;
  range: SelectionRange;
}

export const formatKeys: readonly KeyBinding[] = [
  { key: SHORTCUTS.bold.keys[0], run: toggleMark("**"), preventDefault: true },
  { key: SHORTCUTS.italic.keys[0], run: toggleMark("*"), preventDefault: true },
  { key: SHORTCUTS.code.keys[0], run: toggleMark("`"), preventDefault: true },
  { key: SHORTCUTS.strike.keys[0], run: toggleMark("~~"), preventDefault: true },
];

/** Adds a mark around the text of each selected line or the word at the caret, or removes it if all of them have it. */
export function toggleMark(mark: Mark): StateCommand {
  return ({ state, dispatch }) => {
    if (state.readOnly) return false;
    const format = new MarkToggler(state, parseToSelection(state), mark);
    const tr = state.changeByRange((range) => (range.empty ? format.atCaret(range.head) : format.toggle(range, range)));
    dispatch(state.update(tr, { scrollIntoView: true, userEvent: "input.format" }));
    return true;
  };
}

/** Whether all the selected words have a mark. */
export function hasMark(state: EditorState, mark: Mark): boolean {
  return new MarkToggler(state, syntaxTree(state), mark).covers(state.selection.main);
}

/** Adds or removes one kind of mark. */
class MarkToggler {
  constructor(
    private readonly state: EditorState,
    private readonly tree: Tree,
    private readonly mark: Mark,
  ) {}

  atCaret(at: number): RangeChange {
    const { state, mark } = this;
    const marked = this.#markedNodes({ from: at, to: at }).at(-1);
    // At the end of marked text, step out so that further typing is unmarked.
    if (marked && contentRange(marked).to === at) return this.#stepOut(marked);
    const word = marked?.from === at || marked?.to === at ? marked : state.wordAt(at);
    if (word) return this.toggle(EditorSelection.cursor(at), word);
    const width = mark.length;
    const before = /(.)\1*$/.exec(state.sliceDoc(at - 3, at))?.[0] ?? "";
    // `**` is one bold mark, not an empty pair of italic marks.
    const isBetween = before.endsWith(mark) && (before.length !== 2 || width === 2) && state.sliceDoc(at, at + width) === mark;
    return isBetween
      ? { changes: { from: at - width, to: at + width }, range: EditorSelection.cursor(at - width) }
      : { changes: { from: at, insert: mark + mark }, range: EditorSelection.cursor(at + width) };
  }

  covers(part: TextRange): boolean {
    const marked = this.#markedNodes(part).filter((node) => overlaps(node, part));
    return marked.length > 0 && textRangesIn(this.state, this.tree, part).every((line) => this.#isAllIn(marked, line));
  }

  toggle(selected: SelectionRange, part: TextRange): RangeChange {
    const { state } = this;
    const lines = textRangesIn(state, this.tree, part);
    if (lines.length === 0) return { range: selected };
    const marked = this.#markedNodes(part).filter((node) => overlaps(node, part));
    const without = lines.filter((line) => !this.#isAllIn(marked, line));
    const edits = without.length > 0 ? without.flatMap((line) => this.#addMark(line)) : marked.flatMap((node) => this.#removeMark(node, part));
    const changes = state.changes(edits.filter(({ from, to, insert }) => state.sliceDoc(from, to) !== insert));
    if (selected.empty) return { changes, range: EditorSelection.cursor(changes.mapPos(selected.head, 1)) };
    const [from, to] = [changes.mapPos(lines[0]!.from, 1), changes.mapPos(lines.at(-1)!.to, -1)];
    return { changes, range: selected.anchor < selected.head ? EditorSelection.range(from, to) : EditorSelection.range(to, from) };
  }

  /** No space follows full-width Chinese and Japanese punctuation, so the mark closes before it. */
  #stepOut(marked: SyntaxNode): RangeChange {
    const { from, to } = contentRange(marked);
    const range = EditorSelection.cursor(marked.to);
    const isWide = this.mark !== "`" && /[^\s\\](?=\p{P})[\u3000-\u303f\uff00-\uffef]$/u.test(this.state.sliceDoc(Math.max(from, to - 2), to));
    return isWide ? { changes: [{ from: to - 1, insert: this.state.sliceDoc(to, marked.to) }, { from: to, to: marked.to }], range } : { range };
  }

  /** Returns the nearest valid position for an opening mark whose content ends at `to`. */
  #opening(at: number, to: number): number {
    return this.mark === "`" ? at : at + openingShift(this.state.sliceDoc(Math.max(0, at - 2), at), this.state.sliceDoc(at, to));
  }

  /** Returns the nearest valid position for a closing mark. */
  #closing(from: number, at: number): number {
    return this.mark === "`" ? at : at + closingShift(this.state.sliceDoc(from, at), this.state.sliceDoc(at, at + 2));
  }

  /** Returns the nodes with this mark that overlap or touch a range. */
  #markedNodes({ from, to }: TextRange): SyntaxNode[] {
    const found: SyntaxNode[] = [];
    this.tree.iterate({ from, to, enter: ({ name, node }) => name !== NODE_NAMES[this.mark] || (found.push(node), false) });
    return found;
  }

  /** Whether every word of a line is inside these nodes. Punctuation at either end may have had to stay outside. */
  #isAllIn(marked: readonly SyntaxNode[], { from, to }: TextRange): boolean {
    const text = [...this.state.sliceDoc(from, to).matchAll(/[^\s*_~`]+/g)];
    const isEdge = (word: string, index: number) => this.mark !== "`" && text.length > 1 && /^[\p{P}\p{S}]$/u.test(word) && (index === 0 || from + index + word.length === to);
    return text.every(({ 0: word, index }) => isEdge(word, index) || marked.some((node) => isWithin({ from: from + index, to: from + index + word.length }, node)));
  }

  /** Marks a range, merging with adjacent text that already has the mark. */
  #addMark(range: TextRange): Edit[] {
    let node = this.tree.resolveInner(range.from, 1);
    while (!TEXT_BLOCK.test(node.name) && !(SPAN.test(node.name) && isWithin(range, contentRange(node)))) {
      range = union(range, node);
      node = node.parent!;
    }
    const all = this.#expand(node, range, true);
    const old = this.#markedNodes(all).filter((node) => isWithin(node, all)).flatMap(marksOf);
    const first = old[0]?.from === all.from ? old.shift()! : point(this.#opening(all.from, all.to));
    const last = old.at(-1)?.to === all.to ? old.pop()! : point(this.#closing(first.to, all.to));
    return [{ ...first, insert: this.mark }, ...old.map((mark) => ({ ...mark, insert: "" })), { ...last, insert: this.mark }];
  }

  /** Removes the mark from part of a node and keeps it on the rest. */
  #removeMark(node: SyntaxNode, part: TextRange): Edit[] {
    const { from, to } = contentRange(node);
    const off = this.#expand(node, { from: Math.max(from, part.from), to: Math.min(to, part.to) }, false);
    const mark = this.state.sliceDoc(node.from, from);
    const before = this.state.sliceDoc(from, off.from).replace(/[\s>]+$/, "").length;
    const after = this.state.sliceDoc(off.to, to).replace(/^[\s>]+/, "").length;
    return [
      before > 0 ? { ...point(this.#closing(from, from + before)), insert: mark } : { from: node.from, to: from, insert: "" },
      after > 0 ? { ...point(this.#opening(to - after, to)), insert: mark } : { from: to, to: node.to, insert: "" },
    ];
  }

  /** Expands a range so that it splits no link or other emphasis. With `mergeAdjacent` it also takes in neighbours with this mark. */
  #expand(parent: SyntaxNode, range: TextRange, mergeAdjacent: boolean): TextRange {
    // A space between two code spans is not code.
    const gap = this.mark === "`" ? /^$/ : /^ *$/;
    for (let child = parent.firstChild; child; child = child.nextSibling) {
      if (child.name.endsWith("Mark")) continue;
      const between = this.state.sliceDoc(Math.min(child.to, range.to), Math.max(child.from, range.from));
      if (overlaps(child, range) || (mergeAdjacent && child.name === NODE_NAMES[this.mark] && gap.test(between))) range = union(range, child);
    }
    return range;
  }
}

function point(at: number): TextRange {
  return { from: at, to: at };
}

function overlaps(a: TextRange, b: TextRange): boolean {
  return a.from < b.to && b.from < a.to;
}

function isWithin(a: TextRange, b: TextRange): boolean {
  return b.from <= a.from && a.to <= b.to;
}

function union(a: TextRange, b: TextRange): TextRange {
  return { from: Math.min(a.from, b.from), to: Math.max(a.to, b.to) };
}

/** Returns the range between a node's marks. */
function contentRange(node: SyntaxNode): TextRange {
  const close = node.name === "Link" ? node.getChildren("LinkMark")[1]! : node.lastChild!;
  return { from: node.firstChild!.to, to: close.from };
}

function marksOf(node: SyntaxNode): TextRange[] {
  const { from, to } = contentRange(node);
  return [{ from: node.from, to: from }, { from: to, to: node.to }];
}
