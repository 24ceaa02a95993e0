/** The rows of an import: what the server planned, what the user corrected, and what came of it. */
import type * as Rust from "../../base/contract/generated.ts";
import type { Entry } from "./read/archive.ts";

/** The states that an imported design can have. */
export const STATES = [
  "proposed",
  "accepted",
  "implemented",
  "superseded",
  "withdrawn",
  "rejected",
  "deferred",
] as const satisfies Rust.ImportState[];

/** A row of the answer of `archives/plan`, without the fields that only the command line uses. */
export interface PlannedRow extends Omit<Rust.Row, "can_create" | "possible_dates" | "attachments"> {
  attachments: Omit<Rust.Row["attachments"][number], "hash">[];
}

/** What can be corrected, as it is typed. */
export type Fields = Record<"number" | "title" | "state" | "authors" | "date", string>;

/** What was done for a row. `proposal` is the one that a changed file became. */
export interface Outcome {
  number: number | null;
  proposal: number | null;
  warnings: string[];
}

/** A row of the table. */
export interface Row {
  readonly planned: PlannedRow;
  /** The file as the user knows it, which for a converted one is the original. */
  readonly file: string;
  /** Whether it is Markdown that could be read, so that it can be made a design. */
  readonly hasText: boolean;
  action: PlannedRow["action"];
  isIncluded: boolean;
  fields: Fields;
  /** The planned guess, until the user chooses a state. */
  guess: string | null;
  /** What must be corrected before the start. */
  mistakes: Partial<Fields>;
  outcome?: Outcome;
  /** Why the last try failed. */
  failure?: string;
}

/** An archive and what would be done with it. */
export interface Plan {
  /** Whether the user may import designs in another state than proposed. */
  mayAccept: boolean;
  files: ReadonlyMap<string, Entry>;
  rows: Row[];
}

/** Returns an uncorrected row. */
export function toRow(planned: PlannedRow, hasText: boolean, file = planned.path): Row {
  const { number, title, state, authors, date } = planned;
  const fields = { number: `${number ?? ""}`, title, state, authors: formatAuthors(authors), date: date ?? "" };
  return { planned, file, hasText, action: planned.action, isIncluded: true, fields, guess: planned.guess, mistakes: {} };
}

/** Returns the row of a file that is left out without asking the server. */
export function skippedRow(path: string, why: string): Row {
  const unknown = { number: null, name: null, date: null, successor: null, parent: null, guess: null, repository: null };
  const empty = { title: "", status: "", status_word: "", fingerprint: "", authors: [], pictures: {}, attachments: [], warnings: [] };
  return toRow({ ...unknown, ...empty, path, why, action: "skip", state: "proposed", moved: false }, false);
}

/** Whether the row is a design, new or known. A file that was kept earlier is `same` too, but has no number. */
export function isDesign({ action, planned }: Row): boolean {
  return action === "same" ? planned.number !== null : action === "create" || action === "change";
}

/** Whether the row would send anything if it is included. */
export function hasWork({ action, planned, outcome }: Row): boolean {
  return !outcome && action !== "skip" && (action !== "same" || planned.moved || missingAttachments(planned).length > 0);
}

/** Returns the linked files that the server does not have yet. */
export function missingAttachments({ attachments }: PlannedRow): PlannedRow["attachments"] {
  return attachments.filter((attachment) => !attachment.is_stored);
}

/** Whether the row is still to be sent. */
export function isDue(row: Row): boolean {
  return row.isIncluded && hasWork(row);
}

/** Returns the warnings of the plan and of the import, each once. */
export function warningsOf({ planned, outcome }: Row): string[] {
  return [...new Set([...planned.warnings, ...(outcome?.warnings ?? [])])];
}

/** Returns the corrected fields as `archives/import` takes them. */
export function corrected({ fields, planned }: Row): Pick<PlannedRow, "number" | "title" | "state" | "authors" | "date"> {
  return {
    number: Number(fields.number) || null,
    title: fields.title.trim(),
    state: fields.state as PlannedRow["state"],
    authors: fields.authors === formatAuthors(planned.authors) ? planned.authors : parseAuthors(fields.authors),
    date: fields.date.trim() || null,
  };
}

/** Semicolons separate names that have commas themselves, such as "Lee, Ann". */
function formatAuthors(authors: readonly Rust.Author[]): string {
  const names = authors.map(({ name, email }) => (email && email !== name ? `${name} <${email}>` : name));
  return names.some((name) => name.includes(",")) ? `${names.join("; ")};` : names.join(", ");
}

function parseAuthors(text: string): Rust.Author[] {
  return text.split(text.includes(";") ? ";" : ",").flatMap((part) => {
    const email = /[^\s<>()]+@[^\s<>()]+/.exec(part)?.[0] ?? null;
    const name =
      part
        .replace(email ?? "", "")
        .replace(/<\s*>|\(\s*\)/, "")
        .trim() || email;
    return name ? [{ name, email }] : [];
  });
}
