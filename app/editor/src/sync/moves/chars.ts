/** The characters of a Yjs text by identity, deleted or not. An offset cannot say where among deleted characters something belongs. */
import * as Y from "yjs";

/** One UTF-16 unit's Yjs id as a number. Characters that one client wrote in a row have consecutive numbers. */
export type Char = number;

/** A place right before (-1) or after (1) a character. */
export interface Spot {
  char: Char;
  side: -1 | 1;
}

/** Each client's clock at some moment. */
export type Clocks = ReadonlyMap<number, number>;

const CLOCKS_PER_CLIENT = 2 ** 32;

/** A client's id and a clock together are too large for a number, so clients are numbered as they appear. */
const clients: number[] = [];
const clientNumbers = new Map<number, number>();

export function charOf({ client, clock }: Pick<Y.ID, "client" | "clock">): Char {
  if (!clientNumbers.has(client)) clientNumbers.set(client, clients.push(client) - 1);
  return clientNumbers.get(client)! * CLOCKS_PER_CLIENT + clock;
}

export function idOf(char: Char): Y.ID {
  return Y.createID(clients[Math.floor(char / CLOCKS_PER_CLIENT)]!, char % CLOCKS_PER_CLIENT);
}

export function charsFrom(first: Char, length: number): Char[] {
  return Array.from({ length }, (_, at) => first + at);
}

export function charsOf(item: Y.Item): Char[] {
  return charsFrom(charOf(item.id), item.length);
}

/** Groups consecutive characters. */
export function runsOf(chars: Iterable<Char>): [first: Char, length: number][] {
  const runs: [Char, number][] = [];
  for (const char of chars) {
    const last = runs.at(-1);
    if (last && last[0] + last[1] === char) last[1] += 1;
    else runs.push([char, 1]);
  }
  return runs;
}

export function isNewer(char: Char, clocks: Clocks): boolean {
  const { client, clock } = idOf(char);
  return clock >= (clocks.get(client) ?? 0);
}

/** An item's text. Yjs forgets the text of a deleted item, unless undo needs that text. */
export function textOf({ content }: Y.Item): string {
  return content instanceof Y.ContentString ? content.str : "";
}

/** Some characters with their text. */
export interface Stretch {
  chars: Char[];
  text: string;
}

export class Chars {
  readonly doc: Y.Doc;

  constructor(readonly text: Y.Text) {
    this.doc = text.doc!;
  }

  /** Returns null if the document does not have the character yet. */
  itemOf(char: Char): Y.Item | null {
    const id = idOf(char);
    const item = id.clock < Y.getState(this.doc.store, id.client) ? Y.getItem(this.doc.store, id) : null;
    return item instanceof Y.Item && item.parent === this.text ? item : null;
  }

  isShown(char: Char): boolean {
    return this.itemOf(char)?.deleted === false;
  }

  letter(char: Char | undefined): string {
    const item = char === undefined ? null : this.itemOf(char);
    return item ? (textOf(item)[char! - charOf(item.id)] ?? "") : "";
  }

  read(chars: readonly Char[]): string {
    return chars.map((char) => this.letter(char)).join("");
  }

  *items(): Generator<Y.Item> {
    for (let item = this.text._start; item; item = item.right) yield item;
  }

  /** Yields the characters beyond a spot, nearest first, each with its item. */
  *beyond({ char, side }: Spot, isWanted: (item: Y.Item) => boolean = (): boolean => true): Generator<[Char, Y.Item]> {
    let item = this.itemOf(char);
    for (let start: Char | null = char + side; item; item = side > 0 ? item.right : item.left, start = null) {
      if (!isWanted(item)) continue;
      const first = charOf(item.id);
      for (let next = start ?? (side > 0 ? first : first + item.length - 1); first <= next && next < first + item.length; next += side)
        yield [next, item];
    }
  }

  /** Returns the nearest shown characters beyond a spot, nearest first, up to a number or a character that `ends` them. */
  shownBeyond(spot: Spot, limit: number, ends: (char: Char) => boolean = (): boolean => false): Char[] {
    const found: Char[] = [];
    for (const [char] of this.beyond(spot, ({ deleted }) => !deleted)) {
      if (ends(char) || found.push(char) === limit) break;
    }
    return found;
  }

  /** Returns what stands between two characters, or null if the second does not follow the first with only what `mayStand` there. */
  between(first: Char, second: Char, mayStand: (char: Char) => boolean = (): boolean => true): Char[] | null {
    const found: Char[] = [];
    for (const [char] of this.beyond({ char: first, side: 1 })) {
      if (char === second) return found;
      if (!mayStand(char)) break;
      found.push(char);
    }
    return null;
  }

  /** Returns the shown character at an offset. */
  at(offset: number): Char {
    return charOf(Y.createRelativePositionFromTypeIndex(this.text, offset).item!);
  }

  offsetOf({ char, side }: Spot): number {
    const position = new Y.RelativePosition(null, null, idOf(char), side > 0 ? -1 : 0);
    return Y.createAbsolutePositionFromRelativePosition(position, this.doc, false)?.index ?? 0;
  }

  /** Returns a function that numbers characters in the order of the text. It is valid until the next edit. */
  ranks(): (char: Char) => number {
    const starts = new Map<Y.Item | null, number>();
    let rank = 0;
    for (const item of this.items()) {
      starts.set(item, rank - charOf(item.id));
      rank += item.length;
    }
    return (char) => (starts.get(this.itemOf(char)) ?? 0) + char;
  }

  /** Writes at a spot, as `Y.UndoManager` restores text, and returns the first new character. */
  insert(tr: Y.Transaction, { char, side }: Spot, words: string): Char {
    const { store, clientID } = this.doc;
    const beside = side > 0 ? Y.getItemCleanEnd(tr, store, idOf(char)) : Y.getItemCleanStart(tr, idOf(char));
    const [left, right] = side > 0 ? [beside, beside.right] : [beside.left, beside];
    const id = Y.createID(clientID, Y.getState(store, clientID));
    new Y.Item(id, left, left?.lastId ?? null, right, right?.id ?? null, this.text, null, new Y.ContentString(words)).integrate(tr, 0);
    this.#forgetOffsets();
    return charOf(id);
  }

  delete(tr: Y.Transaction, chars: Iterable<Char>): void {
    for (const [first, length] of runsOf(chars)) {
      for (let char = first; char < first + length;) {
        const item = Y.getItemCleanStart(tr, idOf(char));
        if (char + item.length > first + length) Y.getItemCleanStart(tr, idOf(first + length));
        item.delete(tr);
        char += item.length;
      }
    }
    this.#forgetOffsets();
  }

  #forgetOffsets(): void {
    this.text._searchMarker?.splice(0);
  }
}
