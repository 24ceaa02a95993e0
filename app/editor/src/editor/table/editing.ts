/** The part of table editing that is not needed to show a table. */
import { type Extension, Prec } from "@codemirror/state";
import { keymap } from "@codemirror/view";

import { keepSideways } from "../../base/viewport/editor/sideways.ts";
import { gridArrows } from "./arrows.ts";
import { gridHandles } from "./handles/handles.ts";
import { gridInput } from "./input.ts";
import { rowKeys, tableKeys } from "./keys.ts";
import { rowOvertype } from "./overtype.ts";
import { suggestedCells } from "./suggested/draw.ts";

/** Takes precedence over the keys of other blocks. */
export const tableEditing: Extension = [
  rowOvertype,
  gridInput,
  suggestedCells,
  keepSideways,
  Prec.highest([gridHandles, keymap.of([...tableKeys, ...rowKeys, ...gridArrows])]),
];
