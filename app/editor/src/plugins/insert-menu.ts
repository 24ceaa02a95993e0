/** The `/` menu. It offers everything at the start of a line and only inline items elsewhere. */
import { pickedCompletion, type Completion, type CompletionContext, type CompletionResult, type CompletionSection } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { isTemplate } from "../preview/prompts.ts";
import { templateEntries, lineStartEntries, GROUPS, expandEntry, inlineEntries, type InsertEntry } from "./inserts.ts";
import { isVerbatim } from "./verbatim.ts";

const sections = new Map(GROUPS.map((name, rank): [string, CompletionSection] => [name, { name, rank }]));

export function insertMenu(context: CompletionContext): CompletionResult | null {
  const typed = context.matchBefore(/(^|[\s([])\/([\p{L}\d][\p{L}\d -]{0,24})?$/u);
  if (!typed || isVerbatim(context.state, context.pos)) return null;
  const slash = typed.from + typed.text.indexOf("/");
  const before = context.state.sliceDoc(context.state.doc.lineAt(slash).from, slash);
  const inserts = /^[\s>]*([-*+] |\d+[.)] )?$/.test(before) ? [...(context.state.facet(isTemplate) ? templateEntries : []), ...lineStartEntries] : inlineEntries;
  const query = context.state.sliceDoc(slash + 1, context.pos).trim().toLowerCase();
  const options = inserts.filter((insert) => matchesQuery(insert, query)).map(toCompletion);
  // The slash is not part of the query, but is removed when an entry is chosen.
  return options.length === 0 ? null : { from: slash + 1, options, filter: false };
}

/** Whether a word of the entry's name or keywords starts with the query. */
function matchesQuery({ name, keywords = "" }: InsertEntry, query: string): boolean {
  return ` ${name} ${keywords}`.toLowerCase().includes(` ${query}`);
}

function toCompletion(insert: InsertEntry): Completion {
  return {
    label: insert.name,
    section: sections.get(insert.group)!,
    ...(insert.hint === undefined ? {} : { detail: insert.hint }),
    apply: (view, chosen, from, to) => apply(view, chosen, insert, from - 1, to),
  };
}

/** Whether a block would continue the text above it or turn that text into a heading. Headings, quotes and fences never do. */
function needsBlankLine(state: EditorState, at: number, { group, text }: InsertEntry): boolean {
  if (group === "Inline" || /^[#>`]/.test(text)) return false;
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, 1);
  while (node && !/^(Paragraph|Task|Table)$/.test(node.name)) node = node.parent;
  const isBelow = node !== null && node.from < state.doc.lineAt(at).from;
  // An item below another item simply continues the list.
  return isBelow && !(node!.parent?.name === "ListItem" && /^(-|1\.) /.test(text));
}

function apply(view: EditorView, chosen: Completion, insert: InsertEntry, from: number, to: number): void {
  const { text, from: start, to: end } = expandEntry(needsBlankLine(view.state, from, insert) ? { ...insert, text: `\n${insert.text}` } : insert);
  // Later lines repeat the first line's quote marks and list indentation.
  const line = view.state.doc.lineAt(from);
  const lead = view.state.sliceDoc(line.from, from).replace(/[^>\s]/g, " ");
  const indented = (part: string) => part.replace(/\n/g, `\n${lead}`);
  view.dispatch({
    changes: { from, to, insert: indented(text) },
    selection: { anchor: from + indented(text.slice(0, start)).length, head: from + indented(text.slice(0, end)).length },
    annotations: pickedCompletion.of(chosen),
    scrollIntoView: true,
    userEvent: "input.complete",
  });
  insert.afterInsert?.(view);
}
