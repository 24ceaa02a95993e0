/** Attributes a passage to the Yjs clients that inserted it. */
import type * as Y from "yjs";

import type { ClientSpan } from "../../base/contract/generated.ts";

/** How much of a passage one client wrote. */
export type Contribution = ClientSpan;

/** Returns one entry per client for a range of the shared text. */
export function contributionsIn(text: Y.Text, from: number, to: number): Contribution[] {
  const units = new Map<number, number>();
  let at = 0;
  // Yjs exposes a character's client only through its internal item list.
  for (let item = text._start; item !== null && at < to; item = item.right) {
    if (item.deleted || !item.countable) continue;
    const within = Math.min(at + item.length, to) - Math.max(at, from);
    if (within > 0) units.set(item.id.client, (units.get(item.id.client) ?? 0) + within);
    at += item.length;
  }
  return [...units].map(([client, count]) => ({ client, units: count }));
}
