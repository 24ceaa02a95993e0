/** The menu that `/` and "+" open. It offers everything at the start of a line and only inline items elsewhere. */
import { pickedCompletion, type Completion, type CompletionContext, type CompletionResult, type CompletionSection } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";

import { isTemplate } from "../preview/html-comments/prompts.ts";
import { blockSearch } from "./block-button.ts";
import { templateEntries, lineStartEntries, GROUPS, expandEntry, inlineEntries, type InsertEntry } from "./inserts.ts";
import { actionIcon } from "../controls/toolbar-controls.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

const sections = new Map(GROUPS.map((name, rank): [string, CompletionSection] => [name, { name, rank, header: () => document.createElement("completion-section") }]));

export function insertMenu({ state, pos }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const typed = /(?<=^|[\s([])\/([\p{L}\d][\p{L}\d -]{0,24})?$/u.exec(state.sliceDoc(Math.max(line.from, pos - 30), pos));
  const start = typed ? pos - typed[0].length : (state.field(blockSearch, false) ?? null);
  if (start === null || isVerbatim(state, pos)) return null;
  const isLineStart = /^[\s>]*([-*+] (\[[ x]\] )?|\d+[.)] )?$/.test(state.sliceDoc(line.from, start));
  const inserts = isLineStart ? [...(state.facet(isTemplate) ? templateEntries : []), ...lineStartEntries] : inlineEntries;
  // The slash is not part of the query, but is removed when an entry is chosen.
  const from = typed ? start + 1 : start;
  const query = state.sliceDoc(from, pos).trim().toLowerCase();
  const isBrowsing = query === "" && isLineStart;
  const found = isBrowsing ? inserts.filter(({ group }) => group) : search(inserts, query);
  const options = found.map((insert): Completion => ({
    label: insert.name,
    type: `block ${insert.icon}`,
    ...(isBrowsing && { section: sections.get(insert.group!)! }),
    apply: (view, chosen, at, to) => apply(view, chosen, insert, at - (from - start), to),
  }));
  return options.length === 0 ? null : { from, options, filter: false };
}

/** Returns the entries with a word that starts with the query: exact names first, then names, then keywords. */
function search(inserts: readonly InsertEntry[], query: string): InsertEntry[] {
  const rank = ({ name, keywords = "" }: InsertEntry): number => {
    const plain = name.replace("…", "").toLowerCase();
    return [plain === query, plain.startsWith(query), plain.includes(` ${query}`), ` ${keywords}`.includes(` ${query}`)].indexOf(true);
  };
  return inserts.filter((insert) => rank(insert) >= 0).sort((a, b) => rank(a) - rank(b));
}

/** Returns the icon of an option of this menu. */
export function renderOptionIcon({ type }: Completion): Node | null {
  return type?.startsWith("block ") ? actionIcon(type.slice("block ".length)) : null;
}

/** Returns a block's text with the blank lines that keep it apart from the lines around it. */
function spaced(state: EditorState, from: number, to: number, text: string): string {
  const line = state.doc.lineAt(from);
  const hasText = (number: number): boolean => number >= 1 && number <= state.doc.lines && /[^\s>]/.test(state.doc.line(number).text);
  const isInItem = /[^\s>]/.test(state.sliceDoc(line.from, from));
  const isFollowed = to < line.to ? text.endsWith("\n") : !text.endsWith("\n") && hasText(line.number + 1) && !isInItem;
  const hasRoom = to === line.to && line.number < state.doc.lines && !hasText(line.number + 1);
  return (hasText(line.number - 1) && !isInItem ? "\n" : "") + (hasRoom ? text.replace(/\n$/, "") : text) + (isFollowed ? "\n" : "");
}

/** A block of several lines takes the place of the item that "+" made, and belongs to the item above. Returns the new start of the search. */
function replaceItem(view: EditorView, from: number): number {
  const line = view.state.doc.lineAt(from);
  const [, margin = "", marker] = /^([\s>]*)((?:[-+*]|\d+[.)]) )(?:\[ \] )?$/.exec(view.state.sliceDoc(line.from, from)) ?? [];
  const item = syntaxTree(view.state).resolveInner(line.from + margin.length, 1).parent;
  if (!marker || view.state.field(blockSearch, false) !== from || item?.prevSibling?.name !== "ListItem") return from;
  view.dispatch({ changes: { from: line.from + margin.length, to: from, insert: " ".repeat(marker.length) }, userEvent: "input.format" });
  return view.state.doc.line(line.number).from + margin.length + marker.length;
}

function apply(view: EditorView, chosen: Completion, insert: InsertEntry, searchFrom: number, searchTo: number): void {
  const from = insert.text.includes("\n") ? replaceItem(view, searchFrom) : searchFrom;
  const to = from + searchTo - searchFrom;
  const { text, from: start, to: end } = expandEntry(insert.text.includes("\n") ? { ...insert, text: spaced(view.state, from, to, insert.text) } : insert);
  // Later lines repeat the first line's quote marks and list indentation.
  const line = view.state.doc.lineAt(from);
  const lead = view.state.sliceDoc(line.from, from).replace(/[^>\s]/g, " ");
  const indented = (part: string) => part.replace(/\n/g, `\n${lead}`);
  // The blank lines around a block in a list item need no indentation.
  const at = text.startsWith("\n") && view.state.sliceDoc(line.from, from).trim() === "" ? line.from : from;
  const inserted = end < text.length && to === line.to ? indented(text).replace(/\n +$/, "\n") : indented(text);
  view.dispatch({
    changes: { from: at, to, insert: inserted },
    selection: { anchor: at + indented(text.slice(0, start)).length, head: at + indented(text.slice(0, end)).length },
    annotations: pickedCompletion.of(chosen),
    scrollIntoView: true,
    userEvent: "input.complete",
  });
  insert.afterInsert?.(view);
}
