/** Arabic and Hebrew are laid out from the right, paragraph by paragraph, by the first letter: as Read has it (`server/src/render/write/direction.rs`). */
import type { SyntaxNodeRef } from "@lezer/common";

import { eachLine, type Scan } from "./piece.ts";

const BLOCKS = /^(Paragraph|Task|(ATX|Setext)Heading\d)$/;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/** The first letter is looked for among so many units. */
const BEGINNING = 200;

/** Whether words run from right to left. */
export function isRtl(words: string): boolean {
  return RIGHT_TO_LEFT.test(/\p{L}/u.exec(words)?.[0] ?? "");
}

/** Gives the lines of such a block their direction. */
export function scanDirection(scan: Scan, { name, from, to }: SyntaxNodeRef): void {
  if (!BLOCKS.test(name)) return;
  const words = scan.state.sliceDoc(from, Math.min(to, from + BEGINNING)).replace(/^\[(x|![a-z]+)\]/i, "");
  if (isRtl(words)) eachLine(scan, from, to, () => "cm-rtl");
}
