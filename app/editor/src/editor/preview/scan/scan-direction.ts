/** Sets each paragraph's direction from its first letter, as the rendered text does (`crates/render/src/html/write/direction.rs`). */
import type { SyntaxNodeRef } from "@lezer/common";

import { addLineClass, type ScanContext } from "./piece.ts";

const BLOCKS = /^(Paragraph|Task|(ATX|Setext)Heading\d)$/;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/** How many UTF-16 units are searched for the first letter. */
const LOOKAHEAD = 200;

export function isRtl(text: string): boolean {
  return RIGHT_TO_LEFT.test(/\p{L}/u.exec(text)?.[0] ?? "");
}

export function scanDirection(scan: ScanContext, { name, from, to }: SyntaxNodeRef): void {
  if (!BLOCKS.test(name)) return;
  const text = scan.state.sliceDoc(from, Math.min(to, from + LOOKAHEAD)).replace(/^\[(x|![a-z]+)\]/i, "");
  if (isRtl(text)) addLineClass(scan, from, to, () => "cm-rtl");
}
