/** The verdict's form appears after the last Satisfied. One click too many must not submit it. */
import type { Band } from "../../base/viewport/screen.ts";
import { revealInList } from "../../base/viewport/scroll.ts";

/** Between the old button and the new one, in px. */
const GAP = 12;

/** Shows the form, and moves its button off the one that was `pressed` last. */
export function showVerdict(pressed: Band | undefined): void {
  const form = document.querySelector<HTMLElement>(".list-verdict");
  const button = form?.querySelector<HTMLElement>("[type=submit]");
  if (!form || !button) return;
  button.style.marginBlock = "";
  revealInList(form, GAP);
  // A list grows downwards and a sheet upwards, so room on both sides moves the button in either.
  const { top, bottom } = button.getBoundingClientRect();
  if (pressed && top < pressed.bottom && pressed.top < bottom) {
    button.style.marginBlock = `${pressed.bottom - top + GAP}px ${bottom - pressed.top + GAP}px`;
  }
}
