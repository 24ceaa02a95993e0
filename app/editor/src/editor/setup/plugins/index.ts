/** Editing plugins that are not needed at startup. They load once the text is ready. */
import { Prec, type Extension } from "@codemirror/state";
import { keymap } from "@codemirror/view";

import type { Emit } from "../../../base/contract/contract.ts";
import { ownEdits } from "../../threads/own-edits.ts";
import type { SharedText } from "../../../sync/shared-text.ts";
import { visibleSearch } from "../../find/panel.ts";
import { fixCrossedTicks } from "../../typing/lists/crossed-ticks.ts";
import { levelKeys } from "../../typing/lists/levels.ts";
import { renumberLists } from "../../typing/lists/numbers.ts";
import { markerOvertype } from "../../typing/lists/overtype.ts";
import { parseForKeys } from "../../../markdown/syntax/parse-for-keys.ts";
import { blockEdges } from "../../typing/markers/edges/block-edges.ts";
import { hiddenMarkers } from "../../typing/markers/hidden-markers.ts";
import { paragraphEditing } from "../../typing/paragraphs/editing.ts";
import { lineEdgeKeys } from "../../preview/inline/line-edge.ts";
import { formattedSuggestions } from "../../suggestions/formatted.ts";
import { tableEditing } from "../../table/editing.ts";
import { reconcileTables } from "../../table/together/reconcile.ts";
import { moveLineKeys } from "../../moves/move-lines.ts";
import { startModelButtons } from "../../architecture/start-model/button.ts";
import { brokenLinks } from "../../links/broken-links.ts";
import { drawnMarks } from "./drawn-marks.ts";
import { printWhole } from "../../preview/print.ts";
import { designLinks } from "../../links/design-links.ts";
import { loadLookups } from "../../preview/load-lookups.ts";
import { menuStyle } from "../../controls/menu-style.ts";
import { menus } from "../../menus/menus.ts";
import { smartPaste } from "../../clipboard/paste.ts";
import { pictureBar } from "../../pictures/picture-bar.ts";
import { pictureUploads } from "../../pictures/pictures.ts";
import { pictureReplacing } from "../../pictures/replace-picture.ts";
import { pictureSelecting } from "../../pictures/select-picture.ts";
import { selectionBar } from "../../menus/selection-bar.ts";
import { whoWroteButton, type AuthorshipSource } from "../../authorship/who-wrote.ts";

export { showDoubt } from "../../moves/notice.ts";

/** Returns the `/`, `@` and `D-` menus, smart paste, uploading and replacing pictures, lookups, paragraph, table and list editing, toolbars, authorship, design links, "Start a model from this", marks in drawn blocks and printing. A template has no `source`. */
export function plugins(source: (AuthorshipSource & { shared: SharedText; emit?: Emit }) | null): Extension {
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
    source?.emit ? ownEdits(source.shared.doc, source.emit) : [],
    markerOvertype,
    renumberLists,
    // Takes precedence over Enter in other blocks.
    Prec.highest(keymap.of([...levelKeys, ...lineEdgeKeys, ...moveLineKeys])),
  ];
}
