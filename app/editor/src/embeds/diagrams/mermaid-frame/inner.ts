/** Separates a diagram from those that it draws inside its boxes: `mermaid id["Title"] { … }`. */

export interface Inner {
  /** Its offset in the source. */
  from: number;
  source: string;
}

const OPENING = /(?:^|;)[ \t]*mermaid[ \t]+\S/;

export const blank = (text: string): string => text.replace(/./g, " ");

/** Returns the source with spaces for each inner diagram and its braces, which keeps every offset. Braces count by line, as in Mermaid. */
export function splitInner(source: string): { outer: string; inner: Inner[] } {
  const inner: Inner[] = [];
  let [outer, depth] = ["", 0];
  for (const line of source.split(/(?<=\n)/)) {
    const opens = line.trimEnd().endsWith("{") && line.split('"').length % 2 === 1 && !line.trimStart().startsWith("%%");
    if (depth === 0 && opens && OPENING.test(line)) {
      outer += line.replace(/\{(?=\s*$)/, " ");
      inner.push({ from: outer.length, source: "" });
      depth = 1;
    } else if (depth === 0) {
      outer += line;
    } else if (line.trimStart().startsWith("}") && --depth === 0) {
      outer += line.replace("}", " ");
    } else {
      outer += blank(line);
      inner.at(-1)!.source += line;
      if (opens) depth++;
    }
  }
  return { outer, inner };
}
