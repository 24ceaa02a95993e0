/** The addresses of links and pictures, and the definitions (`[label]: address`) that reference-style ones take them from. */
import type { Text } from "@codemirror/state";

import { decodeEntities } from "./html-tags.ts";

/** Addresses by normalised label. */
export type Definitions = ReadonlyMap<string, string>;

/** Collects a text's definitions. The first of a label counts. */
export function definitionsIn(text: string): Definitions {
  const found = [...text.matchAll(/^[ >]*\[([^[\]]+)\]:\s*(<[^>\n]*>|\S+)/gm)];
  return new Map(found.reverse().map(([, label, address]) => [normalise(label!), address!]));
}

const collected = new WeakMap<Text, Definitions>();

/** Like `definitionsIn`, but reads each version of the editor's text only once. */
export function definitionsOf(doc: Text): Definitions {
  if (!collected.has(doc)) collected.set(doc, definitionsIn(doc.toString()));
  return collected.get(doc)!;
}

const labels = new WeakMap<Text, readonly string[]>();

/** Reads each piece of the text only once, because an edit keeps nearly all pieces. */
function labelsOf(doc: Text): readonly string[] {
  const read = (): string[] => Array.from(doc.toString().matchAll(/^[ >]*\[([^[\]\n]+)\]:/gm), ([, label]) => normalise(label!));
  if (!labels.has(doc)) labels.set(doc, doc.children?.flatMap(labelsOf) ?? read());
  return labels.get(doc)!;
}

/** Whether a link's label, or a footnote's with its `^`, has a definition. It is quick enough for every key. */
export function isDefined(doc: Text, label: string): boolean {
  return labelsOf(doc).includes(normalise(label));
}

/** Looks up the source of `[text][label]`, `[label][]` or `[label]`. */
export function definedAddress(definitions: Definitions, source: string): string | undefined {
  return definitions.get(normalise(/\[([^[\]]+)\](\[\])?$/.exec(source)?.[1] ?? ""));
}

/** Removes the angle brackets, escapes and character references of an address in Markdown. */
export function plainAddress(written: string): string {
  return decodeEntities(written.replace(/^<(.*)>$/, "$1").replace(/\\([!-/:-@[-`{-~])/g, "$1"));
}

function normalise(label: string): string {
  return label.trim().replace(/\s+/g, " ").toLowerCase();
}
