/** Tracks open texts whose unacknowledged changes exist only in memory because storage is unavailable or not allowed. Sign-out must warn about them. */

import type * as Y from "yjs";

import type { SuggestedEdit } from "../../base/contract/contract.ts";

export interface OpenText {
  readonly proposal: string;
  /** The number of changes that are neither on the server nor on disk. */
  pending(): number;
  readonly text: Y.Text;
  /** The user's suggestions that are newer than the server's list, by id. Empty edits mean withdrawn. */
  suggestions(): ReadonlyMap<string, SuggestedEdit[]>;
}

const texts = new Set<OpenText>();

/** Registers a text. Returns a function that unregisters it. */
export function registerOpenText(text: OpenText): () => void {
  texts.add(text);
  return () => texts.delete(text);
}

/** Whether a proposal's text is open in this page. */
export function isOpen(proposal: string): boolean {
  return [...texts].some((text) => text.proposal === proposal);
}

/** Returns the texts that currently have such changes. */
export function memoryOnlyTexts(): OpenText[] {
  return [...texts].filter((text) => text.pending() > 0);
}

export function countMemoryOnlyChanges(): number {
  return memoryOnlyTexts().reduce((sum, text) => sum + text.pending(), 0);
}
