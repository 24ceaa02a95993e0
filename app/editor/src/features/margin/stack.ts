/** Puts each card next to its passage, and pushes the cards apart so that none overlap. All lengths are in px. */

export interface Card {
  /** The top of its passage. */
  wanted: number;
  height: number;
}

/** The open card, which the others make room for. */
export interface Pinned {
  index: number;
  /** Where the card stands if the earlier cards fit above it. */
  top: number;
  /** How far down the earlier cards may push the card before it leaves the window. */
  lowest: number;
}

const GAP = 12;

/** Returns the top of each card, given in the order of the text. Earlier cards that would push the pinned card too far go below it. */
export function stack(cards: readonly Card[], pinned: Pinned | null = null): number[] {
  const slots = cards.map(({ wanted, height }) => ({ top: Math.max(0, wanted), room: height + GAP }));
  const order = [...slots];
  const [open] = pinned ? order.splice(pinned.index, 1) : [];
  let free = 0;
  if (pinned && open) {
    let needed = 0;
    const above = order.slice(0, pinned.index).filter(({ room }) => {
      needed += room;
      return needed <= pinned.lowest;
    });
    order.splice(above.length, 0, open);
    open.top = pinned.top;
    let below = open;
    for (const slot of above.reverse()) {
      slot.top = Math.min(slot.top, below.top - slot.room);
      below = slot;
    }
    // The window may end above the first card's place, beside a long list of threads on the whole proposal.
    free = Math.min(pinned.lowest, 0);
  }
  for (const slot of order) {
    slot.top = Math.max(slot.top, free);
    free = Math.max(0, slot.top + slot.room);
  }
  return slots.map(({ top }) => top);
}
