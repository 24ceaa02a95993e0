/** What the preview looks up outside the source that it draws. `load-lookups.ts` fetches each part once a text needs it. */
import { StateEffect, StateField, type EditorState } from "@codemirror/state";

import type { EmojiNames } from "../../markdown/elements/emoji.ts";
import type { PictureSources } from "../../markdown/elements/picture.ts";

/** A new object means that everything is drawn again. */
export interface Lookups extends PictureSources {
  emoji: EmojiNames;
}

const NONE: Lookups = { pictures: null, definitions: new Map(), emoji: new Map() };

/** Replaces some of the lookups. */
export const setLookups = StateEffect.define<Partial<Lookups>>();

/** Holds the lookups. */
export const lookups = StateField.define<Lookups>({
  create: () => NONE,
  update(value, tr) {
    const set = tr.effects.find((effect) => effect.is(setLookups));
    return set ? { ...value, ...set.value } : value;
  },
});

/** Returns the lookups, which are empty until the plugins have loaded. */
export function lookupsOf(state: EditorState): Lookups {
  return state.field(lookups, false) ?? NONE;
}
