/** Names a passage's characters by their Yjs ids. The server knows who wrote each, and where a moved one comes from. */
import type * as Y from "yjs";

import type { ClientSpan } from "../../base/contract/generated.ts";

/** Characters that one client inserted in a row. */
export type Contribution = ClientSpan;

/** Returns the characters in a range of the shared text, in as few spans as possible. */
export function contributionsIn(text: Y.Text, from: number, to: number): Contribution[] {
  const spans: Contribution[] = [];
  let at = 0;
  // Yjs exposes a character's id only through its internal item list.
  for (let item = text._start; item !== null && at < to; item = item.right) {
    if (item.deleted || !item.countable) continue;
    const skipped = Math.max(0, from - at);
    const units = Math.min(item.length, to - at) - skipped;
    if (units > 0) spans.push({ client: item.id.client, clock: item.id.clock + skipped, units });
    at += item.length;
  }
  const joined: Contribution[] = [];
  for (const span of spans.sort((a, b) => a.client - b.client || a.clock - b.clock)) {
    const last = joined.at(-1);
    if (last?.client === span.client && last.clock + last.units === span.clock) last.units += span.units;
    else joined.push(span);
  }
  return joined;
}
