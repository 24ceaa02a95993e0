/** Says what an edit means for moved text, where its user event does not. */
import { Annotation } from "@codemirror/state";

import type { Intent } from "../../sync/moves/moves.ts";

export const intent = Annotation.define<Intent | null>();
