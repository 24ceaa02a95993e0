/** One rule for all that Mermaid leaves out: a label of the source must be in the text that was drawn. */
import { FORMATTING } from "./as-written.ts";
import { labelsOf } from "./labels.ts";

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: " " };

/** What is drawn with other signs than it is written: a formula, an icon, a class's `~type~`, and the gap before a method's type. */
const REWRITTEN = /\$\$.*?\$\$|\bfa[bklrs]?:fa-[\w-]+|~(?=\w)|(?<=~\w+)~|(?<=\)) /s;

/** Leaves out formatting, white space and the hyphens of wrapped words, and writes an entity as its sign. */
function essence(text: string): string {
  const decode = (entity: string, name: string): string =>
    ENTITIES[name] ?? (/^\d{1,6}$/.test(name) ? String.fromCodePoint(Number(name)) : entity);
  const words = text.replace(FORMATTING, "").replace(/(?:&#?|#)(\w+);/g, decode);
  return words.replace(/\\n|[\s`*_-]/g, "");
}

/** Returns the labels that are not drawn whole, each once. */
export function missingLabels(source: string, drawn: string): string[] {
  const shown = essence(drawn);
  const isDrawn = (label: string): boolean => label.split(REWRITTEN).every((part) => shown.includes(essence(part)));
  return [...new Set(labelsOf(source).flatMap(({ text }) => (isDrawn(text) ? [] : text.trim())))];
}
