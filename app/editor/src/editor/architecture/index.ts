/** The architecture tools, loaded by `loader.ts`. */
import { nextDiagnostic } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { keymap } from "@codemirror/view";

import { SHORTCUTS } from "../../base/keys/registry.ts";
import { renameAtCaret } from "./actions.ts";
import { completion } from "./complete.ts";
import { analysisRefresher } from "./refresh.ts";
import { analysisField } from "./state.ts";
import { diagramDecorations } from "./decorations.ts";
import { architectureStyle } from "./style.ts";

/** The diagram, diagnostics, completion and their shortcuts. */
export const architecture: Extension = [
  analysisField,
  diagramDecorations,
  analysisRefresher,
  completion,
  keymap.of([
    { key: SHORTCUTS.rename.keys[0], run: renameAtCaret },
    { key: SHORTCUTS.nextFinding.keys[0], run: nextDiagnostic },
  ]),
  architectureStyle,
];
