/** Keeps track of the text's blocks of HTML comments and its link definitions, for `comment-folds.ts` and `prompts.ts` to draw. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type Range, RangeSet, RangeValue, StateField, type Transaction } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

import { findHidden } from "../../../markdown/invisible/find.ts";
import { type HtmlComment, readComment, visibleNeighbour } from "../../../markdown/elements/comments.ts";
import { dirtyRange, touching } from "../blocks/dirty-range.ts";

/** A longer list is not searched for comments, because it is read again on each key in it. In UTF-16 units. */
const MAX_LIST_LENGTH = 50_000;
/** Link definitions that are further apart are no run, which spares reading the text between them. In UTF-16 units. */
const MAX_RUN_GAP = 20;
const LIST = /^(BulletList|OrderedList|ListItem)$/;
/** A definition that leads nowhere is a way to write a comment, and so is one with a title. */
const NOTE = /\]:\s*(#|<>)\s*$/;

class CommentValue extends RangeValue {
  /** Null stands for a link definition. */
  constructor(readonly comment: HtmlComment | null) {
    super();
  }
}

/** A comment and where it is. */
export type PlacedComment = HtmlComment & { from: number; to: number };

interface Comments {
  all: RangeSet<CommentValue>;
  /** Stays the same while comments only move. */
  version: number;
}

function isAddress(state: EditorState, node: SyntaxNode): boolean {
  return node.name === "LinkReference" && !node.getChild("LinkTitle") && !NOTE.test(state.sliceDoc(node.from, node.to));
}

function rescan({ all, version }: Comments, state: EditorState, dirty: { from: number; to: number }): Comments {
  const tree = syntaxTree(state);
  // Whether a comment is a prompt depends on the blocks around it.
  const from = Math.min(dirty.from, visibleNeighbour(tree.topNode.childBefore(dirty.from)?.prevSibling ?? null, "prevSibling")?.to ?? 0);
  const to = Math.max(
    dirty.to,
    visibleNeighbour(tree.topNode.childAfter(dirty.to)?.nextSibling ?? null, "nextSibling")?.from ?? state.doc.length,
  );
  const add: Range<CommentValue>[] = [];
  let [filterFrom, filterTo] = [from, to];
  for (const block of touching(tree, from, to)) {
    [filterFrom, filterTo] = [Math.min(filterFrom, block.from), Math.max(filterTo, block.to)];
    block.cursor().iterate((node) => {
      const comment = node.name === "CommentBlock" ? readComment(state.doc, node.node) : null;
      const words = isAddress(state, node.node) ? state.sliceDoc(node.from, node.to) : comment?.words;
      // Only the source has labels for hidden characters.
      if (words !== undefined && findHidden(words).length === 0) add.push(new CommentValue(comment).range(node.from, node.to));
      return LIST.test(node.name) && node.to - node.from <= MAX_LIST_LENGTH;
    });
  }
  const next = all.iter(filterFrom);
  if (add.length === 0 && !(next.value && next.from <= filterTo)) return { all, version };
  return { all: all.update({ filterFrom, filterTo, filter: () => false, add }), version: version + 1 };
}

/** Every comment and link definition that has its lines to itself. */
export const htmlComments = StateField.define<Comments>({
  create: (state) => rescan({ all: RangeSet.empty, version: 0 }, state, { from: 0, to: state.doc.length }),
  update(before, tr) {
    const dirty = dirtyRange(tr);
    if (!dirty) return before;
    const all = before.all.map(tr.changes);
    return rescan({ all, version: before.version + before.all.size - all.size }, tr.state, dirty);
  },
});

/** Returns the comments that touch a range, in order. There are none while the source is shown. */
export function commentsIn(state: EditorState, start = 0, end = state.doc.length): PlacedComment[] {
  const found: PlacedComment[] = [];
  const all = state.field(htmlComments, false)?.all ?? RangeSet.empty;
  for (const next = all.iter(Math.max(0, start)); next.value && next.from <= end; next.next()) {
    if (next.value.comment) found.push({ ...next.value.comment, from: next.from, to: next.to });
  }
  return found;
}

/** Returns the runs of link definitions that have only blank lines between them, in order. */
export function definitionRuns(state: EditorState): { from: number; to: number; count: number }[] {
  const runs: { from: number; to: number; count: number }[] = [];
  for (const next = state.field(htmlComments).all.iter(); next.value; next.next()) {
    if (next.value.comment) continue;
    const last = runs.at(-1);
    if (last && next.from - last.to <= MAX_RUN_GAP && state.sliceDoc(last.to, next.from).trim() === "")
      Object.assign(last, { to: next.to, count: last.count + 1 });
    else runs.push({ from: next.from, to: next.to, count: 1 });
  }
  return runs;
}

/** Whether a transaction can change how a comment is drawn. Most keys cannot, and must not cost a pass over all comments. */
export function affectsComments({ startState, state, effects }: Transaction): boolean {
  const hasCaret = (each: EditorState): boolean => {
    const { from, to } = each.selection.main;
    const next = each.field(htmlComments, false)?.all.iter(from);
    return next?.value != null && next.from <= each.doc.lineAt(to).to;
  };
  // Threads, suggestions and the focus arrive as effects.
  if (effects.length > 0 || startState.field(htmlComments, false)?.version !== state.field(htmlComments).version) return true;
  return hasCaret(startState) || hasCaret(state);
}
