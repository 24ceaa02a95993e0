/** Yjs relative positions in base64, as exchanged with the server and the pages. */
import { fromBase64, toBase64 } from "lib0/buffer";
import * as Y from "yjs";

/** Encodes a position that follows its text. `assoc` 0 sticks to the next character and -1 to the previous one. */
export function encodePosition(text: Y.Text, index: number, assoc: 0 | -1): string {
  return toBase64(Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, index, assoc)));
}

/** Returns the current offset, or null if the position belongs to another document or is not known yet. */
export function decodePosition(text: Y.Text, encoded: string): number | null {
  if (!text.doc) return null;
  try {
    const position = Y.decodeRelativePosition(fromBase64(encoded));
    const at = Y.createAbsolutePositionFromRelativePosition(position, text.doc);
    return at && at.type === text ? at.index : null;
  } catch {
    return null;
  }
}

/** Returns the character that a position sticks to, or null. */
export function decodeId(encoded: string): Y.ID | null {
  try {
    return Y.decodeRelativePosition(fromBase64(encoded)).item;
  } catch {
    return null;
  }
}
