/** What the user has written and deleted in this tab, which a colleague's move may not have known of. */
import type * as Y from "yjs";

import { CharMap } from "./char-map.ts";
import { type Char, charOf, type Chars, charsFrom, type Clocks, idOf, runsOf, type Spot, textOf } from "./chars.ts";
import type { Lineage } from "./lineage.ts";
import { sticksTo } from "./sticking.ts";

export class OwnText {
  /** The Yjs clients that the user has written with. */
  readonly clients = new Set<number>();
  /** The spot that written text belongs at. A key that continues the user's typing has no entry. */
  readonly anchors = new CharMap<Spot | null>();
  /** Whether the user wants a family gone, by its root. */
  readonly deletions = new CharMap<boolean>();
  /** Signs that only give the user's letters a row or a cell. They are dropped when a move brings one. */
  readonly fillers = new Map<Char, "row" | "cell">();

  constructor(
    private readonly chars: Chars,
    private readonly lineage: Lineage,
  ) {}

  has(char: Char): boolean {
    return this.clients.has(idOf(char).client);
  }

  /** Lists what the user has written since some moment, oldest first. */
  since(clocks: Clocks): Char[] {
    return [...this.clients].flatMap((client) => {
      const [clock, last] = [clocks.get(client) ?? 0, this.chars.doc.store.clients.get(client)?.at(-1)];
      return last ? charsFrom(charOf({ client, clock }), Math.max(0, last.id.clock + last.length - clock)) : [];
    });
  }

  anchorOf(char: Char): Spot | null {
    const anchor = this.anchors.get(char);
    return anchor === undefined ? { char: char - 1, side: 1 } : anchor;
  }

  /** Notes a new item. `caret` is where the caret stood before a colleague deleted the text around it. */
  write(item: Y.Item, caret: Spot | null): void {
    const first = charOf(item.id);
    const [left] = this.chars.shownBeyond({ char: first, side: -1 }, 1);
    const [right] = this.chars.shownBeyond({ char: first + item.length - 1, side: 1 }, 1);
    const side = sticksTo(this.chars.letter(left), textOf(item), this.chars.letter(right));
    // A key behind the user's moved lines belongs to the next line.
    const continues = left === first - 1 && !(this.chars.letter(left) === "\n" && this.lineage.pieceOf(left));
    if (!caret && side !== 0 && continues && item.length === 1) return;
    const char = side > 0 ? right : left;
    this.anchors.set(first, item.length, caret ?? (side === 0 || char === undefined ? null : { char, side: side > 0 ? -1 : 1 }));
  }

  isDeleted(char: Char): boolean {
    return this.deletions.get(this.lineage.root(char)) === true;
  }

  setDeleted(chars: readonly Char[], isDeleted: boolean): void {
    for (const run of runsOf(chars.map((char) => this.lineage.root(char)))) this.deletions.set(...run, isDeleted);
  }
}
