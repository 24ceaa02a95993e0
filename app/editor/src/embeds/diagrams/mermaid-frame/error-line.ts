/** Finds the line of a syntax error. Mermaid counts lines in what is left after it has removed some. */

/** What Mermaid 11.17 removes, in order: the front matter, directives, comments and leading white space. */
const REMOVED = [/^([^\S\n]*)---\s*\n.*?\n\1---\s*\n+/gs, /%%\{.*?(?:\}%%|$)/gs, /^\s*%%(?!\{)[^\n]+\n?/gm, /^\s+/g];
/** A flowchart also loses the blank lines after a brace. */
const AFTER_BRACE = /(?<=\})\s+(?=\n)/g;

interface ParseError {
  name?: string;
  message?: string;
  /** From a Jison parser. `loc` is the last token that was accepted. */
  hash?: { loc?: { first_line: number; first_column: number } };
}

/** Returns the line's number from 1, or null if the error names no line. */
export function errorLine(source: string, error: unknown): number | null {
  const { name, message = "", hash } = Object(error) as ParseError;
  const line = name === "UnknownDiagramError" ? 1 : (hash?.loc?.first_line ?? Number(/error on line (\d+)/i.exec(message)?.[1]));
  // An error that is not about syntax, such as a second deactivation, carries a made-up place.
  if (!line || (hash && !/error on line/i.test(message))) return null;
  let text = source;
  let lines = source.split("\n").flatMap((own, index) => Array<number>(own.length + 1).fill(index + 1));
  const remove = (pattern: RegExp): void => {
    for (const found of text.matchAll(pattern)) lines.fill(0, found.index, found.index + found[0].length);
    [text, lines] = [text.replace(pattern, ""), lines.filter(Boolean)];
  };
  REMOVED.forEach(remove);
  if (/^(?:flowchart|graph)/.test(text)) remove(AFTER_BRACE);
  const rest = text.split("\n").slice(line - 1);
  // If that token is a line's end, the next line is the one that cannot be read.
  const unread = rest
    .join("\n")
    .slice(Math.min(hash?.loc?.first_column ?? 0, rest[0]?.length ?? 0))
    .trimStart();
  return lines[unread === "" ? text.trimEnd().length - 1 : text.length - unread.length] ?? null;
}
