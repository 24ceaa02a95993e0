/** The passage of a conflict that is written anew: its visible words, and the edit that gives it other words. */
import { type Excerpt, retype, shownWords } from "./retype.ts";

/** What sets the words off from their neighbours, which the field does not show. An indent of code is shown. */
const LEAD = /^(\n+| (?=\S))?/;

/** Takes a `ConflictSource` as JSON. The result is empty if the passage is only markup, such as a link's definition. */
export function conflictWords(source: string): string {
  return shownWords(JSON.parse(source) as Excerpt)
    .replace(LEAD, "")
    .trimEnd();
}

/** Returns a JSON pair: a `TypedEdit`, and the passage's own Markdown after that edit. */
export function rewordConflict(source: string, typed: string): string {
  const excerpt = JSON.parse(source) as Excerpt;
  const shown = shownWords(excerpt);
  const words = LEAD.exec(shown)![0] + typed.replace(/^\n+/, "").trimEnd() + shown.slice(shown.trimEnd().length);
  const { before, after, replacement, within } = retype(excerpt, words);
  const edit = { before: excerpt.before.slice(excerpt.before.length - before), after: excerpt.after.slice(0, after), replacement };
  return JSON.stringify([edit, within]);
}
