/** Lets the page's shortcuts reach the reader or editor that is mounted. */
import type { PassageOrigin } from "../contract/origin.ts";

/** Each command returns whether it did anything. */
export interface TextCommands {
  /** Starts a comment or a suggestion on the selection or the current block. */
  compose(suggest: boolean): boolean;
  /** Makes the next or previous block the current one. */
  step?(by: 1 | -1): boolean;
  /** For the form that `compose` opens for a suggestion. */
  origin?: PassageOrigin;
}

let mounted: TextCommands | null = null;
/** Steps taken in a text that is on the screen before its reader has loaded. */
const earlySteps: (1 | -1)[] = [];

/** Returns a function that withdraws the commands. */
export function offerCommands(commands: TextCommands): () => void {
  mounted = commands;
  for (const by of earlySteps.splice(0)) commands.step?.(by);
  return () => {
    if (mounted === commands) mounted = null;
  };
}

/** The commands of the text on the page, if there is one. */
export function textCommands(): TextCommands | null {
  return mounted;
}

/** Moves the current block, now or as soon as the reader is there. Returns whether the page has a text for that. */
export function stepInText(by: 1 | -1): boolean {
  if (mounted) return mounted.step?.(by) ?? false;
  if (!document.querySelector(".desk-text > :is(.prose, .diff)")) return false;
  earlySteps.push(by);
  return true;
}
