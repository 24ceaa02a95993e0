/** The verdict's form, which appears at the end of a reviewer's list. */
import { revealInList } from "../../base/viewport/scroll.ts";

/** Around the form, in px. */
const GAP = 12;

/** Scrolls the list to the form. */
export function showVerdict(): void {
  const form = document.querySelector(".list-verdict");
  if (form) revealInList(form, GAP);
}
