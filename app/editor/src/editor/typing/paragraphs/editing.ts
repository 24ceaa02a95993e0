/** Paragraphs as in a word processor, while the text is shown formatted. In Source every key types just its character. */
import { type Extension, Prec } from "@codemirror/state";
import { type KeyBinding, keymap } from "@codemirror/view";

import { isLive } from "../../basics/is-live.ts";
import { paragraphStarts, startParagraph } from "./enter.ts";
import { paragraphGaps } from "./gaps.ts";
import { hasAddedLine, joinLines, leaveItem } from "./join.ts";
import { joinLaterLines } from "./later-lines.ts";
import { dropLeadingSpaces } from "./leading-spaces.ts";
import { breakLineVisibly, caretBeforeBreak, keepWrapped } from "./line-break.ts";

const keys: KeyBinding[] = [
  { key: "Enter", run: startParagraph, shift: breakLineVisibly },
  { key: "Backspace", run: joinLines(-1) },
  { key: "Backspace", run: leaveItem },
  { key: "Delete", run: joinLines(1) },
];

/** Its keys come after those of menus, tables and prompts. */
export const paragraphEditing: Extension = [
  paragraphStarts,
  paragraphGaps,
  Prec.high([keepWrapped, dropLeadingSpaces, joinLaterLines]),
  hasAddedLine,
  caretBeforeBreak,
  keymap.compute([isLive], (state) => (state.facet(isLive) ? keys : [])),
];
