/**
 * Shows the changes of a comparison that the user asks for, and tells the page which of them have been shown whole. Nothing else makes a
 * change seen: a page cannot tell whether somebody reads what is on the screen, and a screen reader has no screen.
 */
import type { Emit } from "../../base/contract/contract.ts";
import { announce } from "../../base/dom/toast.ts";
import { type Band, readingBand } from "../../base/viewport/screen.ts";
import { reveal, revealInList, revealSpan } from "../../base/viewport/scroll.ts";
import { findChanges } from "./changes.ts";
import { groupMarks } from "./marks.ts";
import { describeChange } from "./spoken-change.ts";
import { shownWith, unreadPart } from "./unread.ts";

const CLOSED = "details:not([open])";

interface Tracker {
  /** How much of each change has been shown, for those that have been shown in part. */
  shown: Map<number, number>;
  report(seen: number[]): void;
}

/** Only a proposal's page has one. */
let tracker: Tracker | undefined;

/** Reports the changes, and later those that have been seen. Returns the function that stops it. */
export function trackUnseenChanges(root: HTMLElement, emit: Emit): () => void {
  const changes = findChanges(root);
  const marks = groupMarks(root);
  const own: Tracker = {
    shown: new Map(),
    report: (seen) => emit({ type: "seen", keys: changes.filter(({ number }) => seen.includes(number)).map(({ key }) => key) }),
  };
  tracker = own;
  emit({
    type: "changes",
    changes: changes.map(({ number, heading, key, blocks }) => ({
      number,
      heading,
      key,
      blocks,
      words: describeChange(marks.get(number) ?? []),
    })),
  });
  return () => {
    if (tracker === own) tracker = undefined;
  };
}

/** Shows the first of these changes and as many of the others as fit, and highlights and speaks them. A tall one goes on where it stopped. */
export function showChanges(numbers: readonly number[]): void {
  const root = document.querySelector(".diff #change-1")?.closest(".diff");
  const all = root ? groupMarks(root) : new Map<number, Element[]>();
  const changes = numbers.map((number) => ({ number, marks: all.get(number) ?? [] }));
  const first = changes[0];
  if (!root || !first?.marks[0]) return;
  const shown = tracker?.shown ?? new Map<number, number>();
  const marks = changes.flatMap((change) => change.marks);
  makeRoom(marks);
  reveal(first.marks[0]);
  showAsMuchAsFits({ top: unreadPart(boxOf(first.marks), shown.get(first.number) ?? 0).top, bottom: boxOf(marks).bottom });

  const band = readingBand();
  for (const { number, marks } of changes) shown.set(number, shownWith(boxOf(marks), shown.get(number) ?? 0, band));
  const seen = numbers.filter((number) => shown.get(number) === 1);
  for (const number of seen) shown.delete(number);
  for (const old of root.querySelectorAll(".current")) old.classList.remove("current");
  for (const { marks } of changes.filter((change) => change === first || seen.includes(change.number))) {
    marks[0]?.classList.add("current");
    announce(describeChange(marks), "aside");
  }
  tracker?.report(seen);
}

/** Opens the folds that hide a mark, and keeps a drawer or a sheet off the text (`style/components/rail.css`). */
function makeRoom(marks: readonly Element[]): void {
  const foldOf = (mark: Element): HTMLDetailsElement | null => mark.closest(CLOSED) ?? mark.querySelector(CLOSED);
  for (const mark of marks) for (let fold = foldOf(mark); fold; fold = foldOf(mark)) fold.open = true;
  document.getElementById("threads")?.toggleAttribute("data-beside-changes", true);
  const row = document.getElementById("next-change");
  if (row) revealInList(row);
}

/** A stretch that fits already stays held where it is while pictures load. */
function showAsMuchAsFits(stretch: Band): void {
  if (shownWith(stretch, 0, readingBand()) < 1) revealSpan(stretch);
}

/** Leaves out what the page does not draw, such as the source behind a drawing. A change without anything drawn has nothing to wait for. */
function boxOf(marks: readonly Element[]): Band {
  const boxes = marks.filter((mark) => mark.checkVisibility()).map((mark) => mark.getBoundingClientRect());
  const { top } = boxes[0] ?? readingBand();
  return boxes.reduce((all, box) => ({ top: Math.min(all.top, box.top), bottom: Math.max(all.bottom, box.bottom) }), { top, bottom: top });
}
