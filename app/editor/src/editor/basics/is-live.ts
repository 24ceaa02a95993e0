/** Tells the live preview from Source, for the parts of the editor that act differently in each. */
import { Facet } from "@codemirror/state";

/** Whether the live preview is on. */
export const isLive = Facet.define<true, boolean>({ combine: (given) => given.length > 0 });
