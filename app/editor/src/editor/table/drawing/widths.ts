/** Estimates column widths from the text. The browser cannot do that here, because it sees only the rows near the window. */
import type { Grid } from "../../../markdown/table/grid.ts";

/** How many rows are looked at, evenly spread. */
const SAMPLE = 100;
/** All in em. */
const PADDING = 1.9;
const EMPTY = 5;
const SHORTEST = 1.5;
/** Text up to this width is not wrapped, and longer text gets at least the next width. */
const UNWRAPPED = 9;
const WRAPPED = 8;
const LONGEST_WORD = 18;
/** Longer text gets no larger share of the table. */
const LONGEST = 36;

/** Returns the tracks of the table's `grid-template-columns`. */
export function columnWidths(grid: Grid): string[] {
  const step = Math.ceil(grid.height / SAMPLE);
  const rows = Array.from({ length: Math.ceil(grid.height / step) }, (_, at) => grid.row(at * step));
  return grid.aligns.map((_, column) => columnWidth(rows.flatMap(({ cells }) => (cells[column] ? grid.text(cells[column]) : []))));
}

export function columnWidth(cells: readonly string[]): string {
  const lines = cells.flatMap((cell) => shownText(cell).split("\n"));
  const longest = Math.max(0, ...lines.map(widthOf)) || EMPTY;
  const word = Math.max(0, ...lines.flatMap((line) => line.split(/ |(?=\p{Ideographic})/u)).map(widthOf));
  const least = longest <= UNWRAPPED ? Math.max(SHORTEST, longest) : Math.max(WRAPPED, Math.min(LONGEST_WORD, word));
  return `minmax(${(least + PADDING).toFixed(1)}em, ${(Math.min(LONGEST, Math.max(least, longest)) + PADDING).toFixed(1)}fr)`;
}

/** Roughly what the preview shows. Code is wider than prose, and a picture needs room. */
function shownText(markdown: string): string {
  return markdown
    .slice(0, 500)
    .replace(/<br\s*\/?>/gi, "\n")
    .replace(/`([^`]*)`/g, (_, code: string) => `${code.replace(/\S/g, "n")}n`)
    .replace(/!\[[^\]]*\]\([^)]*\)?|<img[^>]*>?/g, "a picture in a column")
    .replace(/\]\([^)]*\)?|<\/?[a-z][^>]*>|[*~[\\]/g, "");
}

function widthOf(text: string): number {
  let width = 0;
  for (const letter of text)
    width +=
      letter > "\u2e7f" ? 1.05 : /[mwMW@%]/.test(letter) ? 0.92 : /[ ijlI.,:;'|!]/.test(letter) ? 0.3 : /[a-z]/.test(letter) ? 0.58 : 0.68;
  return width;
}
