/** Groups the new designs by the status word that their files have, so that one answer sets the state of all. */
import type { Row } from "./rows.ts";

/** Returns the word of a new design that is still to be imported, or "". */
export function statusWordOf({ action, outcome, planned }: Row): string {
  return action === "create" && !outcome ? planned.status_word : "";
}

/** Returns the rows by their word: first the groups with a guess, and then the larger ones. Corrections do not change the order. */
export function groupByStatus(rows: readonly Row[]): Map<string, Row[]> {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const word = statusWordOf(row);
    if (word) groups.get(word)?.push(row) ?? groups.set(word, [row]);
  }
  const rank = (group: readonly Row[]): number => group.length + (group.some(({ planned }) => planned.guess) ? rows.length : 0);
  return new Map([...groups].sort(([, a], [, b]) => rank(b) - rank(a)));
}

/** Sets a state that the user chose, which is no longer a guess. */
export function chooseState(row: Row, state: string): void {
  row.fields.state = state;
  row.guess = null;
}

/** Whether the row is a new design whose state nobody has said. */
export function isGuessed({ action, isIncluded, guess }: Row): boolean {
  return action === "create" && isIncluded && Boolean(guess);
}
