/**
 * Tracks the local changes that the server has not acknowledged. Update frames are numbered from 1 per connection, and the server acknowledges all
 * frames up to a number. A state vector would not work, because it ignores deletions.
 */

interface Entry {
  /** The frame that carried it on this connection, or null if unsent. */
  frame: number | null;
  /** When it was made, in ms. */
  at: number;
  /** The Yjs update, if it was typed in this page while online. */
  update: Uint8Array | undefined;
}

export class AckLedger {
  readonly #entries = new Map<string, Entry>();
  #frames = 0;

  /** Adds a change that was just made or loaded from the offline copy. */
  add(id: string, at: number, update?: Uint8Array): void {
    this.#entries.set(id, { frame: null, at, update });
  }

  /** Records an outgoing frame with these changes and returns its number. */
  markSent(ids: Iterable<string>): number {
    this.#frames += 1;
    for (const id of ids) {
      const entry = this.#entries.get(id);
      if (entry) entry.frame = this.#frames;
    }
    return this.#frames;
  }

  /** Removes and returns the changes in frames up to `upTo`. A number that was never sent is ignored. */
  acknowledge(upTo: number): string[] {
    if (upTo > this.#frames) return [];
    const safe: string[] = [];
    for (const [id, entry] of this.#entries) {
      if (entry.frame !== null && entry.frame <= upTo) safe.push(id);
    }
    for (const id of safe) this.#entries.delete(id);
    return safe;
  }

  /** Resets frame numbers for a new connection. */
  restart(): void {
    this.#frames = 0;
    for (const entry of this.#entries.values()) entry.frame = null;
  }

  clear(): void {
    this.#entries.clear();
  }

  /** Every unacknowledged change, oldest first. */
  get ids(): string[] {
    return [...this.#entries.keys()];
  }

  /** The updates that were added with their changes. */
  get updates(): Uint8Array[] {
    return [...this.#entries.values()].flatMap(({ update }) => (update ? [update] : []));
  }

  has(id: string): boolean {
    return this.#entries.has(id);
  }

  get size(): number {
    return this.#entries.size;
  }

  /** When the oldest change was made, in ms, or null if there is none. */
  get oldest(): number | null {
    // A Map keeps insertion order, and changes are added as they are made.
    for (const entry of this.#entries.values()) return entry.at;
    return null;
  }
}
