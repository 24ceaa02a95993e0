/** A bare address ends at a backslash, so one that needed an escape would lead elsewhere. It is written as a link once it is complete. */
import type { ChangeSet, ChangeSpec, EditorState, Transaction, TransactionSpec } from "@codemirror/state";

import { writeAddress } from "../../../../markdown/formatting/link.ts";
import { escapesFor, treeUpTo } from "./escapes.ts";
import { hiddenSpans, unescaped } from "../../../preview/visible/spans.ts";

const ADDRESS = /https?:\/\/[^\s<>"`[\]|]+/g;
/** The punctuation of the sentence, which the server leaves out of an address too. */
const TRAILING = /(\\?[?!.,:;*_~'])*$/;

/** Returns the edit, after a transaction and its `escapes`, that links the addresses which it wrote or ended. */
export function linkAddresses(tr: Transaction, escapes: ChangeSet): TransactionSpec | null {
  const links: ChangeSpec[] = [];
  const caret = tr.isUserEvent("input.type") ? escapes.mapPos(tr.newSelection.main.head) : -1;
  const done = new Set<number>();
  let state: EditorState | undefined;
  tr.changes.iterChangedRanges((_from, _to, start, end) => {
    if (start === end || !tr.newDoc.sliceString(tr.newDoc.lineAt(start).from, end).includes("://")) return;
    state ??= escapes.empty ? tr.state : tr.state.update({ changes: escapes, filter: false }).state;
    const [line, from, to] = [state.doc.lineAt(escapes.mapPos(start)), escapes.mapPos(start), escapes.mapPos(end, 1)];
    for (const { 0: found, index } of state.sliceDoc(line.from, state.doc.lineAt(to).to).matchAll(ADDRESS)) {
      const [at, after] = [line.from + index, line.from + index + found.length];
      const address = trimmed(found);
      const isFinished = from <= after && at <= to && !(at <= caret && caret <= after);
      if (!isFinished || !address.includes("\\") || done.has(at) || !isBare(state, at, at + address.length)) continue;
      done.add(at);
      // A dollar in the words would begin a formula that ends in the destination.
      for (const sign of address.matchAll(/\\.|\$/g)) if (sign[0] === "$") links.push({ from: at + sign.index, insert: "\\" });
      links.push({ from: at, insert: "[" }, { from: at + address.length, insert: `](${writeAddress(unescaped(address))})` });
    }
  });
  if (!state || links.length === 0) return null;
  const { changes: linked, state: after } = state.update({ changes: links, filter: false });
  // The new brackets can turn the signs beside them into syntax.
  const changes = linked.compose(escapesFor({ before: state, after, changes: linked, literal: [], meant: new Set(), loose: [] }));
  return { changes, selection: tr.newSelection.map(escapes).map(changes, 1), sequential: true };
}

function trimmed(found: string): string {
  const address = found.replace(TRAILING, "");
  return address.endsWith(")") && !address.includes("(") ? trimmed(address.slice(0, -1)) : address;
}

/** Whether an address stands among plain words, where a link can begin and end. */
function isBare(state: EditorState, from: number, to: number): boolean {
  const { name, parent } = treeUpTo(state, to).resolveInner(from, 1);
  const isClear = !/[!\\\]]$/.test(state.sliceDoc(from - 1, from)) && !/(?<!\\)(\\\\)*\\$/.test(state.sliceDoc(from, to));
  const spans = hiddenSpans(state, from, to);
  // Before a bracket, a plain sign could close emphasis.
  if (/(?<!\\)[*_~]$/.test(state.sliceDoc(Math.max(0, from - 2), from)) && spans.every(({ start }) => start !== from)) return false;
  // A marker inside a word stops working beside a bracket.
  const isLetter = (at: number): boolean => /[^\s\p{P}\p{S}]/u.test(state.sliceDoc(at, at + 1));
  if (spans.some((span) => (span.start === from && isLetter(span.from - 1)) || (span.end === to && isLetter(span.to)))) return false;
  const isInside = spans.every(({ kind, start, end }) => kind !== "Link" && start <= from && to <= end);
  return name === "URL" && !/^(Link|Image|Autolink|LinkReference)$/.test(parent!.name) && isClear && isInside;
}
