/** Finds the suggestions that change a table's rows or columns, which cannot be drawn letter by letter. */
import type { EditorState } from "@codemirror/state";

import { suggestedEdits } from "../../preview/blocks/marked.ts";
import type { Change, TextRange } from "../../../markdown/table/cells.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";
import { type Comparison, compare } from "./compare.ts";

export interface TableSuggestion extends Comparison {
  thread: string;
  /** Whether the editor's text has the suggestion in it, as while the user types it. The other table is then the one before. */
  isTyped: boolean;
}

export type Edit = Change & Pick<TableSuggestion, "thread" | "isTyped">;

/** Returns those suggestions near the window and all others in the rows that they touch, and the edits of the rest. */
export function tableSuggestions(state: EditorState, grid: Grid, window: TextRange): { suggestions: TableSuggestion[]; rest: Edit[] } {
  const edits = suggestedEdits(state)
    .flatMap(({ thread, from, to, inserted, deleted }): Edit[] => {
      const insert = inserted ?? deleted;
      return insert !== undefined && from <= grid.to && to >= grid.from
        ? [{ thread, from, to, insert, isTyped: deleted !== undefined }]
        : [];
    })
    .sort((a, b) => a.from - b.from || a.to - b.to);
  const isNear = ({ from, to }: Edit): boolean => from <= grid.line(RULE).to || (from <= window.to && to >= window.from);
  const isStructural = (edit: Edit): boolean => grid.rowAt(edit.from) === RULE || /\n|(?<!\\)\|/.test(edit.insert + grid.text(edit));
  const ids = new Set(edits.filter(isNear).map(({ thread }) => thread));
  const threads = [...ids].map((id) => edits.filter(({ thread }) => thread === id));
  const suggestionOf = (own: Edit[]): TableSuggestion[] => {
    const comparison = own[0] && compare(grid, own);
    return comparison ? [{ ...comparison, thread: own[0]!.thread, isTyped: own[0]!.isTyped }] : [];
  };
  const structural = threads.filter((own) => own.some(isStructural)).flatMap(suggestionOf);
  const rows = new Set(structural.flatMap(({ rows }) => rows.filter(({ isShown }) => isShown).map(({ row }) => row)));
  const beside = threads.filter((own) => !own.some(isStructural)).map((own) => own.filter(({ from }) => rows.has(grid.rowAt(from))));
  const suggestions = [...structural, ...beside.flatMap(suggestionOf)];
  const compared = new Set(suggestions.map(({ thread }) => thread));
  return { suggestions, rest: edits.filter(({ thread }) => !compared.has(thread)) };
}
