/**
 * Maps between the shared text and the view. They differ only in suggesting mode, where the view includes the user's suggestions. Positions sent to
 * others (threads, carets) always refer to the shared text.
 */
import { Facet, type ChangeSet, type EditorState, type Text } from "@codemirror/state";

export interface ViewOverlay {
  /** The shared text. */
  readonly base: Text;
  /** From the shared text to the view. */
  readonly changes: ChangeSet;
  /** The user's suggestions that are shown as typed text. */
  readonly drafts: readonly { readonly id: string }[];
}

/** Null when the view shows the shared text itself. */
export const viewOverlay = Facet.define<ViewOverlay, ViewOverlay | null>({ combine: (values) => values[0] ?? null });

export function baseText(state: EditorState): Text {
  return state.facet(viewOverlay)?.base ?? state.doc;
}

/** Maps a position in the shared text to the view. */
export function toView(state: EditorState, position: number, assoc: -1 | 1): number {
  return state.facet(viewOverlay)?.changes.mapPos(position, assoc) ?? position;
}

/** Maps a view position to the shared text. Positions inside suggested text map to its insertion point. */
export function toBase(state: EditorState, position: number, assoc: -1 | 1): number {
  return state.facet(viewOverlay)?.changes.invertedDesc.mapPos(position, assoc) ?? position;
}
