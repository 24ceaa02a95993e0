/**
 * Tables in the live preview: the grid, and the rules that keep it whole. Keys and handles load later (`editing.ts`).
 *
 * A table's lines stay the editor's own text, drawn as a CSS grid, so carets, comments and undo need no code of their own. Filters keep an
 * edit inside its cells (`guard.ts`), unless its user event ends in `.table` or `.row`. `together/` repairs edits that cross.
 */
import type { Extension } from "@codemirror/state";

import { missingColumn, showsGrids, typesMarkdown } from "./caret.ts";
import { cellGuard } from "./guard/guard.ts";
import { lastRowInput } from "./guard/last-row.ts";
import { gridLayout } from "./drawing/layout.ts";
import { selectionInCells } from "./selection.ts";
import { gridStyle } from "./drawing/style.ts";

export const gridPreview: Extension = [
  showsGrids.of(true),
  missingColumn,
  typesMarkdown,
  cellGuard,
  lastRowInput,
  selectionInCells,
  gridLayout,
  gridStyle,
];
