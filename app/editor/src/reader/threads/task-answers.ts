/** Gives each answered task its answer. It is an attribute that the style sheet shows, so that it is no part of the text that is selected or copied. */
import { startOf } from "../text/geometry.ts";
import type { ShownPassage } from "./passages.ts";

/** Replaces the answers in a text. */
export function showTaskAnswers(root: HTMLElement, passages: readonly ShownPassage[]): void {
  for (const task of root.querySelectorAll("li[data-answer]")) task.removeAttribute("data-answer");
  for (const { thread, range } of passages) {
    const item = thread.answer ? startOf(range).closest("li") : null;
    if (thread.answer && item?.matches(".task")) item.setAttribute("data-answer", thread.answer);
  }
}
