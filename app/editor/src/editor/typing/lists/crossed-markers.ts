/** Two people who make one line a heading or an item at the same moment each write a marker. The second would show as words, or nest the line. */
import type { Transaction } from "@codemirror/state";
import * as Y from "yjs";

const MARKER = String.raw`(?:(?:\\?#){1,6}|\\?[-+*]|\d{1,9}\\?[.)]|\\?>) `;
const TWO_MARKERS = new RegExp(String.raw`^(\s*)(${MARKER})(${MARKER})`);

/** Returns the letters of the second markers in the lines that a transaction has written in. Its positions must be those of the shared text. */
export function surplusMarkers(text: Y.Text, { changes, newDoc }: Transaction): Y.RelativePosition[] {
  const { store, clientID } = text.doc!;
  const surplus: Y.RelativePosition[] = [];
  changes.iterChangedRanges((_fromA, _toA, start, end) => {
    const line = newDoc.lineAt(start);
    const [all, margin = "", first = "", second = ""] = (start < end && TWO_MARKERS.exec(line.text)) || [];
    if (!all || start >= line.from + all.length) return;
    const letters = Array.from(first + second, (_, at) => Y.createRelativePositionFromTypeIndex(text, line.from + margin.length + at));
    const [one, other] = [letters[0]!.item!, letters[first.length]!.item!];
    // Each marker was begun in front of the same character. Otherwise its writer has seen the other marker, and means both.
    const isCrossed =
      Y.compareIDs(Y.getItem(store, one).rightOrigin, Y.getItem(store, other).rightOrigin) &&
      Y.getItem(store, other).origin?.client !== one.client;
    // An editor that only looks on writes nothing, because that would make its user an author.
    if (one.client !== other.client && isCrossed && [one.client, other.client].includes(clientID))
      surplus.push(...letters.slice(first.length));
  });
  return surplus;
}
