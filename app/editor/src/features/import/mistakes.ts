/** Finds what must be corrected before an import starts. */
import { type Fields, isDesign, isDue, type Row } from "./rows.ts";

/** The server has the same limit. */
const MAX_TITLE = 200;

/** Sets the `mistakes` of every row, and returns the rows that have any. */
export function findMistakes(rows: readonly Row[]): Row[] {
  const holders = new Map<number, Row[]>();
  for (const row of rows) {
    const number = numberHeld(row);
    if (number) holders.get(number)?.push(row) ?? holders.set(number, [row]);
  }
  return rows.filter((row) => {
    const other = holders.get(numberHeld(row))?.find((holder) => holder !== row);
    row.mistakes = row.action === "create" && isDue(row) ? mistakesIn(row.fields, other) : {};
    return Object.keys(row.mistakes).length > 0;
  });
}

/** A design that exists holds its number even if its row is left out. 0 is no number. */
function numberHeld(row: Row): number {
  if (!isDesign(row) || (row.action === "create" && !row.isIncluded)) return 0;
  return row.outcome?.number ?? (Number(row.fields.number) || 0);
}

function mistakesIn({ number, title, date }: Fields, other: Row | undefined): Partial<Fields> {
  const mistakes: Partial<Fields> = {};
  if (!/^(0*[1-9]\d{0,8})?$/.test(number.trim())) mistakes.number = "Give a whole number from 1, or none to get the next free one.";
  else if (other) mistakes.number = `${other.file} has the number ${Number(number)} too.`;
  if (title.trim() === "") mistakes.title = "Give a title.";
  else if ([...title.trim()].length > MAX_TITLE) mistakes.title = `Shorten the title to ${MAX_TITLE} characters.`;
  if (date.trim() !== "" && !isDate(date.trim())) mistakes.date = "Write the date as 2017-06-30, 2017-06 or 2017.";
  return mistakes;
}

/** Whether the text is a real day, month or year, such as 2017-06-30. */
export function isDate(text: string): boolean {
  // JavaScript reads 30 February as a day in March, which the way back shows.
  return /^\d{4}(-\d\d){0,2}$/.test(text) && (new Date(text).toJSON() ?? "").startsWith(text);
}
