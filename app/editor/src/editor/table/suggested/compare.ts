/** Works out what a suggestion does to a table's rows, columns and cells, whichever characters it happens to change. */
import { alignOf, type Align, type Change } from "../../../markdown/table/cells.ts";
import { type Grid, RULE } from "../../../markdown/table/grid.ts";
import { contentOf, isDelimiterRow, splitRow } from "../../../markdown/table/row-lines.ts";

/** Lining up more pairs of rows than this would slow down typing. */
const MAX_PAIRS = 10_000;

/** An index in the shown table and one in the other table. Null where only one table has the row or column. */
export type Match = readonly [shown: number | null, other: number | null];

export interface RowMatch {
  /** The shown row. For a row that only the other table has, the shown row above it, which is -1 above the header. */
  row: number;
  isShown: boolean;
  /** The other table's cells, or null if the row is not in that table. */
  other: string[] | null;
}

export interface Comparison {
  columns: Match[];
  /** Only the rows that the changes touch. */
  rows: RowMatch[];
  otherAligns: readonly Align[];
}

/** Neighbouring rows, from `first` on, as both tables have them. */
interface Run {
  first: number;
  shown: string[][];
  other: string[][];
  rule?: string[];
}

/** Compares a table with the other table that `changes` make of it, or returns null if they make something else. The changes are in order. */
export function compare(grid: Grid, changes: readonly Change[]): Comparison | null {
  const runs = groupByRows(grid, changes).map((group) => runOf(grid, group));
  if (!runs.every((run) => run !== null)) return null;
  const rule = runs[0]?.rule;
  const paired = runs.filter(({ shown, other }) => shown.length === other.length);
  const columnOf = (side: "shown" | "other", at: number): string[] =>
    (paired[0] === runs[0] ? paired.flatMap((run) => run[side]) : runs[0]![side].slice(0, 1)).map((cells) => cells[at] ?? "");
  const indexes = (length: number): number[] => Array.from({ length }, (_, at) => at);
  const columns = rule
    ? lineUp(
        indexes(grid.width).map((at) => columnOf("shown", at)),
        indexes(rule.length).map((at) => columnOf("other", at)),
      )
    : indexes(grid.width).map((at): Match => [at, at]);
  return { columns, rows: runs.flatMap((run) => rowsOf(run, columns)), otherAligns: rule?.map(alignOf) ?? grid.aligns };
}

function rowsOf({ first, shown, other }: Run, columns: Match[]): RowMatch[] {
  const common = columns.filter((match) => !match.includes(null));
  const inCommon = (rows: string[][], side: 0 | 1): string[][] => rows.map((cells) => common.map((match) => cells[match[side]!] ?? ""));
  let row = first - 1;
  return lineUp(inCommon(shown, 0), inCommon(other, 1)).map(([here, there]) => {
    if (here !== null) row = first + here;
    return { row, isShown: here !== null, other: there === null ? null : other[there]! };
  });
}

/** The delimiter row counts as a part of the header. */
const rowAt = (grid: Grid, at: number): number => Math.max(0, grid.rowAt(at));

function groupByRows(grid: Grid, changes: readonly Change[]): Change[][] {
  const groups: Change[][] = [];
  for (const change of changes) {
    const last = groups.at(-1);
    if (last && rowAt(grid, last.at(-1)!.to) >= rowAt(grid, change.from)) last.push(change);
    else groups.push([change]);
  }
  return groups;
}

function runOf(grid: Grid, changes: Change[]): Run | null {
  const [first, last] = [rowAt(grid, changes[0]!.from), rowAt(grid, changes.at(-1)!.to)];
  const [from, to] = [grid.line(first).from, grid.line(last === 0 ? RULE : last).to];
  if (changes[0]!.from < from || changes.at(-1)!.to > to) return null;
  const pieces = changes.map(({ to: end, insert }, at) => insert + grid.text({ from: end, to: changes[at + 1]?.from ?? to }));
  const lines = (grid.text({ from, to: changes[0]!.from }) + pieces.join("")).split("\n").map(contentOf);
  // An empty line ends the table.
  while (last === grid.height - 1 && lines.at(-1) === "") lines.pop();
  const rule = first === 0 ? (lines.splice(1, 1)[0] ?? "") : null;
  const isTable = !lines.includes("") && (rule === null || (isDelimiterRow(rule) && splitRow(rule).length === splitRow(lines[0]!).length));
  if (!isTable || lines.length * (last - first + 1) > MAX_PAIRS) return null;
  const shown = Array.from({ length: last - first + 1 }, (_, at) => grid.row(first + at).cells.map((cell) => grid.text(cell)));
  return { first, shown, other: lines.map(splitRow), ...(rule !== null && { rule: splitRow(rule) }) };
}

/** Pairs rows, or columns, in order, so that the pairs are as alike as can be. One equal pair counts for more than two similar ones. */
function lineUp(shown: string[][], other: string[][]): Match[] {
  const likeness = (a: string[], b: string[]): number => 0.01 + (a.filter((text, at) => text === b[at]).length / (a.length || 1)) ** 8;
  const best = Array.from({ length: shown.length + 1 }, () => new Float64Array(other.length + 1));
  for (let a = shown.length - 1; a >= 0; a--) {
    for (let b = other.length - 1; b >= 0; b--) {
      best[a]![b] = Math.max(best[a + 1]![b]!, best[a]![b + 1]!, best[a + 1]![b + 1]! + likeness(shown[a]!, other[b]!));
    }
  }
  const matches: Match[] = [];
  for (let [a, b] = [0, 0]; a < shown.length || b < other.length;) {
    const isPair = a < shown.length && b < other.length && best[a]![b] === best[a + 1]![b + 1]! + likeness(shown[a]!, other[b]!);
    if (isPair) matches.push([a++, b++]);
    else if (a < shown.length && best[a]![b] === best[a + 1]![b]) matches.push([a++, null]);
    else matches.push([null, b++]);
  }
  return matches;
}
