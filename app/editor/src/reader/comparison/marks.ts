/** The marks of a comparison's changes, as they are in the page now. */

/** What was added or removed. The other marks are labels and diagrams. */
export const WORD_MARKS = "ins, del, tr.ins, tr.del";

/** Returns each change's outermost marks by its number. Only the first mark has the number, so the marks after it belong to it. */
export function groupMarks(root: Element): Map<number, Element[]> {
  const changes = new Map<number, Element[]>();
  let own: Element[] = [];
  for (const mark of Array.from(root.querySelectorAll(`${WORD_MARKS}, .change`))) {
    const number = /^change-(\d+)$/.exec(mark.id)?.[1];
    if (number !== undefined) {
      own = [mark];
      changes.set(Number(number), own);
    } else if (!mark.parentElement?.closest(WORD_MARKS)) own.push(mark);
  }
  return changes;
}
