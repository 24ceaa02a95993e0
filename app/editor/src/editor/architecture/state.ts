/** The latest architecture analysis as editor state, with its blocks mapped through edits. */
import { StateEffect, StateField, type ChangeDesc, type EditorState } from "@codemirror/state";

import type { Block, Finding, Analysis } from "./worker-client.ts";

export const setAnalysis = StateEffect.define<Analysis>();

export const analysisField = StateField.define<Analysis>({
  create: () => ({ picture: "", components: [], lead: [], blocks: [], marks: [] }),
  update(before, tr) {
    const moved = tr.docChanged && before.blocks.length > 0 ? { ...before, blocks: before.blocks.map((block) => mapRange(block, tr.changes)) } : before;
    return tr.effects.reduce((now, effect) => (effect.is(setAnalysis) ? mergeAnalysis(now, effect.value) : now), moved);
  },
});

/** While there is a syntax error, keeps the previous diagram if the new one has fewer components. */
export function mergeAnalysis(before: Analysis, now: Analysis): Analysis {
  const isWhole = now.components.length >= before.components.length || !now.marks.some(isSyntaxError);
  return isWhole || now.blocks.length === 0 ? now : { ...now, picture: before.picture, components: before.components, lead: before.lead };
}

export function isSyntaxError({ rule, severity }: Finding): boolean {
  return rule === null && severity === "error";
}

/** Maps a range through changes, including text inserted at its edges. */
export function mapRange<R extends { from: number; to: number }>(range: R, changes: ChangeDesc): R {
  return { ...range, from: changes.mapPos(range.from, -1), to: changes.mapPos(range.to, 1) };
}

export function blockAt(state: EditorState, at: number): Block | null {
  return state.field(analysisField).blocks.find(({ from, to }) => from <= at && at <= to) ?? null;
}
