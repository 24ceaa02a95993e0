/** What a page says about a move: which characters became which. `crates/rooms/src/moves/report.rs` reads the same bytes. */
import * as decoding from "lib0/decoding";
import * as encoding from "lib0/encoding";

import { type Char, charOf, charsFrom, type Clocks, idOf, runsOf } from "./chars.ts";

/** Characters that stood in a row, and were written again in a row. */
export interface Piece {
  source: Char[];
  /** The first character of the copy. */
  copy: Char;
  /** Whether undo has put deleted text back where it was. */
  isRestored: boolean;
  /** The length of all that was moved with it as one passage. */
  size: number;
}

/** Makes one passage of pieces, so that another move beats all of them or none. */
export function asPassage(pieces: readonly Omit<Piece, "size">[]): Piece[] {
  const size = pieces.reduce((sum, { source }) => sum + source.length, 0);
  return pieces.map((piece) => ({ ...piece, size }));
}

export interface Move {
  pieces: Piece[];
  /** What the mover had seen when the source was taken. */
  seen: Clocks;
}

export function encodeMove({ pieces, seen }: Move): Uint8Array {
  const encoder = encoding.createEncoder();
  const write = (...numbers: number[]): void => {
    for (const number of numbers) encoding.writeVarUint(encoder, number);
  };
  const writeChar = (char: Char): void => write(idOf(char).client, idOf(char).clock);
  write(pieces.length);
  for (const { source, copy, isRestored, size } of pieces) {
    const runs = runsOf(source);
    writeChar(copy);
    write(Number(isRestored), size, runs.length);
    for (const [first, length] of runs) {
      writeChar(first);
      write(length);
    }
  }
  write(seen.size);
  for (const entry of seen) write(...entry);
  return encoding.toUint8Array(encoder);
}

/** Throws if the bytes are truncated. */
export function decodeMove(bytes: Uint8Array): Move {
  const decoder = decoding.createDecoder(bytes);
  const read = (): number => decoding.readVarUint(decoder);
  const readChar = (): Char => charOf({ client: read(), clock: read() });
  const list = <T>(readOne: () => T): T[] => Array.from({ length: read() }, readOne);
  const pieces = list(() => ({
    copy: readChar(),
    isRestored: read() === 1,
    size: read(),
    source: list(() => charsFrom(readChar(), read())).flat(),
  }));
  return { pieces, seen: new Map(list(() => [read(), read()] as const)) };
}
