/** Editing plugins that are not needed at startup. They load once the text is ready. */
import { Prec, type Extension } from "@codemirror/state";
import { keymap } from "@codemirror/view";

import type { SharedText } from "../document/shared-text.ts";
import { visibleSearch } from "../find/panel.ts";
import { fixCrossedTicks } from "../lists/crossed-ticks.ts";
import { levelKeys } from "../lists/levels.ts";
import { renumberLists } from "../lists/numbers.ts";
import { markerOvertype } from "../lists/overtype.ts";
import { parseForKeys } from "../markdown/parse-for-keys.ts";
import { blockEdges } from "../markers/edges/block-edges.ts";
import { hiddenMarkers } from "../markers/hidden-markers.ts";
import { paragraphEditing } from "../paragraphs/editing.ts";
import { lineEdgeKeys } from "../preview/line-edge.ts";
import { formattedSuggestions } from "../suggestions/formatted.ts";
import { tableEditing } from "../table/editing.ts";
import { reconcileTables } from "../table/together/reconcile.ts";
import { moveLineKeys } from "../threads/move-line.ts";
import { startModelButtons } from "./start-model/button.ts";
import { brokenLinks } from "./broken-links.ts";
import { drawnMarks } from "./drawn-marks.ts";
import { printWhole } from "./print.ts";
import { designLinks } from "./design-links.ts";
import { loadLookups } from "./load-lookups.ts";
import { menuStyle } from "./menu-style.ts";
import { menus } from "./menus.ts";
import { smartPaste } from "./paste.ts";
import { pictureBar } from "./picture-bar.ts";
import { pictureUploads } from "./pictures.ts";
import { pictureReplacing } from "./replace-picture.ts";
import { pictureSelecting } from "./select-picture.ts";
import { selectionBar } from "./selection-bar.ts";
import { whoWroteButton, type AuthorshipSource } from "./who-wrote.ts";

/** Returns the `/`, `@` and `D-` menus, smart paste, uploading and replacing pictures, lookups, paragraph, table and list editing, toolbars, authorship, design links, "Start a model from this", marks in drawn blocks and printing. A template has no `source`. */
export function plugins(source: (AuthorshipSource & { shared: SharedText }) | null): Extension {
  const whoWrote = source ? [whoWroteButton(source)] : [];
  return [
    parseForKeys,
    // Its last filters see an edit after all others have.
    blockEdges,
    // Its filter sees an edit after the markers' filter has.
    paragraphEditing,
    // Its keys prepare the steps that other keys take.
    hiddenMarkers,
    menus,
    menuStyle,
    // Must run before the paste is handled as text.
    pictureUploads,
    pictureSelecting,
    pictureReplacing(source?.proposal ?? null),
    pictureBar,
    source ? [loadLookups(source.proposal), startModelButtons(source.proposal)] : [],
    smartPaste,
    selectionBar(whoWrote),
    visibleSearch,
    drawnMarks(source?.proposal ?? null),
    formattedSuggestions,
    printWhole,
    designLinks,
    brokenLinks,
    tableEditing,
    // The ticks' positions are read before a table's repair can move them.
    source ? [fixCrossedTicks(source.shared), reconcileTables(source.shared)] : [],
    markerOvertype,
    renumberLists,
    // Takes precedence over Enter in other blocks.
    Prec.highest(keymap.of([...levelKeys, ...lineEdgeKeys, ...moveLineKeys])),
  ];
}
