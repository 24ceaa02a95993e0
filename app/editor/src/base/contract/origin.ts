/** What the text on the page knows about a passage that a suggestion's form is about. */
import type { ThreadTarget } from "./generated.ts";
import type { Variants } from "./variants.ts";

/** A `ThreadTarget` that is a passage. */
export type Place = Variants<ThreadTarget>;

/** The source of the passage's blocks before it and after it. A rendered text knows only their lengths. */
export interface Surroundings {
  before: string | number;
  after: string | number;
}

export interface PassageOrigin {
  /** Returns null if the text is shown as source, which is edited as it stands. */
  surroundings(place: Place): Surroundings | null;
  /** Editor only: moves a place's ends outwards by these many UTF-16 units. */
  widen?(place: Place, before: number, after: number): Place;
}
