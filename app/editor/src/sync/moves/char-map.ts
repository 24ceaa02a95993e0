/** Values for runs of characters. A moved section costs a few entries instead of one for each letter. */
import type { Char } from "./chars.ts";

const BUCKET_SIZE = 256;

export interface Entry<T> {
  first: Char;
  length: number;
  value: T;
}

export class CharMap<T> {
  /** Oldest first. */
  readonly entries: Entry<T>[] = [];
  readonly #buckets = new Map<number, Entry<T>[]>();

  set(first: Char, length: number, value: T): void {
    const entry = { first, length, value };
    this.entries.push(entry);
    for (let number = Math.floor(first / BUCKET_SIZE); number * BUCKET_SIZE < first + length; number++) {
      const bucket = this.#buckets.get(number);
      if (bucket) bucket.push(entry);
      else this.#buckets.set(number, [entry]);
    }
  }

  /** Returns the value that was set last. */
  get(char: Char): T | undefined {
    return this.#buckets.get(Math.floor(char / BUCKET_SIZE))?.findLast(({ first, length }) => first <= char && char < first + length)
      ?.value;
  }
}
