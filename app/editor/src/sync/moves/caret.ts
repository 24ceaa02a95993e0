/** Pins the selection to its characters as soon as somebody else edits, so that the selection can follow if they turn out to have moved. */
import * as Y from "yjs";

import { type Char, charOf, type Chars, type Clocks, idOf, isNewer, type Spot } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import type { OwnText } from "./own-text.ts";
import { movedPlace } from "./place.ts";
import { sticksTo } from "./sticking.ts";

/** Offsets in the shared text. */
export interface Selected {
  anchor: number;
  head: number;
}

/** The editor's selection. */
export interface SelectionHost {
  /** Null while the editor shows something other than the shared text. */
  selected(): Selected | null;
  select(selected: Selected): void;
}

export class Caret {
  host: SelectionHost | null = null;
  /** Whether the user's last edit was a key within a line, and the user has selected nothing since. */
  isTyping = false;
  #pinned: (Record<keyof Selected, Spot> & { seen: Clocks | null }) | null = null;

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
    private readonly own: OwnText,
  ) {}

  /** The caret's spot, if the character there is deleted. */
  get lost(): Spot | null {
    const head = this.#pinned?.head;
    return head && !this.chars.isShown(head.char) ? head : null;
  }

  /** Call when the user edits or selects. */
  release(isTyping = false): void {
    this.#pinned = null;
    this.isTyping = isTyping;
  }

  /** Call with a transaction that the editor has yet to show. Returns the caret's spot if the transaction deletes the character there. */
  watch(tr: Y.Transaction): Spot | null {
    const selected = this.#pinned ? null : this.host?.selected();
    if (selected) {
      const inwards = Math.sign(selected.head - selected.anchor);
      const head = this.#spotAt(tr, selected.head, -inwards);
      const anchor = inwards === 0 ? head : this.#spotAt(tr, selected.anchor, inwards);
      if (anchor && head) this.#pinned = { anchor, head, seen: tr.beforeState };
    }
    const head = this.#pinned?.head;
    return head && Y.isDeleted(tr.deleteSet, idOf(head.char)) ? head : null;
  }

  /** Call after moves have arrived. A selection that a move has torn apart stays with the part that was left. */
  follow(): void {
    const [before, { host, chars }] = [this.#pinned, this];
    const selected = host?.selected();
    if (!before || !selected) return;
    const [anchor, head] = [this.#moved(before.anchor, before.seen), this.#moved(before.head, before.seen)];
    const hasMoved = anchor.char !== before.anchor.char && head.char !== before.head.char;
    // Lines that land at a caret at the start of a line would come between the caret and that line.
    const isParted = head.side < 0 && chars.letter(chars.shownBeyond(head, 1)[0]) === "\n" && chars.offsetOf(head) > selected.head;
    if (!hasMoved && !isParted) return;
    const { isTyping } = this;
    host!.select({ anchor: chars.offsetOf(anchor), head: chars.offsetOf(head) });
    this.isTyping = isTyping;
    this.#pinned = { anchor, head, seen: null };
  }

  #moved({ char, side }: Spot, seen: Clocks | null): Spot {
    const home = this.lineage.home(char);
    const gap = { first: home, last: home, text: "", seen: home === char ? seen : null };
    return (this.chars.isShown(home) ? null : movedPlace(this.chars, this.lineage, gap)) ?? { char: home, side };
  }

  /** Returns the character that an offset in the text before the transaction sticks to. A selection's end sticks `inwards`. */
  #spotAt(tr: Y.Transaction, offset: number, inwards: number): Spot | undefined {
    let left: Char | undefined;
    let right: Char | undefined;
    for (const item of this.chars.items()) {
      const first = charOf(item.id);
      if (isNewer(first, tr.beforeState) || (item.deleted && !Y.isDeleted(tr.deleteSet, item.id))) continue;
      if (offset > 0) left = first + Math.min(offset, item.length) - 1;
      if (offset < item.length) {
        right = first + offset;
        break;
      }
      offset -= item.length;
    }
    const isTyping = left !== undefined && this.own.has(left) && !this.chars.itemOf(left + 1) && this.chars.letter(left) !== "\n";
    const side = inwards || (isTyping ? -1 : sticksTo(this.chars.letter(left), "", this.chars.letter(right)) || -1);
    const char = side > 0 ? right : left;
    return char === undefined ? undefined : { char, side: side > 0 ? -1 : 1 };
  }
}
