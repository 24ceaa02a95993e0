/** Sends the rows of a plan. Each call makes a whole design or nothing, so a run can stop anywhere and be started again. */
import { toBase64 } from "lib0/buffer";

import type { KeepFile } from "../../base/contract/generated.ts";
import { RpcError } from "../../base/net/rpc.ts";
import { planArchive } from "./plan.ts";
import { MAX_FILE_MB, readText, readUpTo } from "./read/content.ts";
import { problemOf, Refusal, Unreadable } from "./read/limits.ts";
import { corrected, isDue, missingAttachments, type Outcome, type Plan, type Row } from "./rows.ts";
import { call, causeOf, interruptionOf, upload } from "./server.ts";
import type { Work } from "./work.ts";

/** Enough to hide the network's delay, and it leaves the server to other people too. */
const AT_ONCE = 3;

/** A file as the operations take it. */
type Content = Pick<KeepFile, "text" | "pictures" | "fingerprint">;

/** The import of one plan, over as many runs as it takes. */
export class Importer {
  /** The addresses of the pictures by their hashes, so that each file is sent once. */
  readonly #uploads = new Map<string, Promise<string>>();
  /** What came of each text, so that a run that stopped at its linked files goes on with these. */
  readonly #sent = new Map<Row, Outcome>();
  readonly #rows: Map<string, Row>;

  constructor(readonly plan: Plan) {
    this.#rows = new Map(plan.rows.map((row) => [row.planned.path, row]));
  }

  /** Sends the rows that are due, and gives each an outcome or a failure. Rejects if the run is interrupted or stopped. */
  async run(work: Work, onRow: (row: Row) => void): Promise<void> {
    const due = this.plan.rows.filter(isDue);
    for (const row of due) row.failure = undefined;
    let done = 0;
    work.progress("Importing", done, due.length);
    await this.#rememberSkips(work);
    for (const { rows, atOnce } of stages(due)) {
      await inParallel(rows, atOnce, async (row) => {
        try {
          const outcome = this.#sent.get(row) ?? (await this.#send(row, work));
          this.#sent.set(row, outcome);
          await this.#attach(row, outcome.warnings, work);
          row.outcome = outcome;
        } catch (error) {
          if (work.signal.aborted || interruptionOf(error)) throw error;
          row.failure = sentenceFor(error);
        }
        work.progress("Importing", ++done, due.length);
        onRow(row);
      });
    }
  }

  /** Otherwise the next import or `quorum sync` would make designs of the files that were unticked. */
  async #rememberSkips(work: Work): Promise<void> {
    const unticked = this.plan.rows.filter(({ planned, isIncluded }) => planned.action === "create" && !isIncluded);
    if (unticked.length > 0) await call(work, "archives/remember", { skipped: unticked.map(({ planned }) => planned.path) });
  }

  async #send(row: Row, work: Work): Promise<Outcome> {
    const { path, number, moved } = row.planned;
    const parent = this.#rows.get(row.planned.parent ?? "");
    if (row.action === "keep" && parent?.action === "create" && !this.#sent.has(parent))
      throw new Unreadable("The design that it belongs to was not imported.");
    if (moved) await call(work, "archives/move", { number: number!, path });
    const outcome: Outcome = { number, proposal: null, warnings: [] };
    if (row.action === "same") return outcome;
    const content = await this.#content(row, outcome.warnings, work);
    if (row.action === "create") {
      const made = await this.#create(row, content, work);
      return { ...outcome, number: made.number, warnings: [...outcome.warnings, ...made.warnings] };
    }
    if (row.action === "keep") {
      await call(work, "archives/keep", { path, ...content, parent: row.planned.parent });
      return outcome;
    }
    const { proposal, conflicts } = await call(work, "archives/update", {
      number: number!,
      ...content,
      authors: [],
    });
    if (conflicts > 0) outcome.warnings.push("The design changed here too. Open it and resolve the conflicts.");
    return { ...outcome, proposal };
  }

  async #create(row: Row, content: Content, work: Work): Promise<Pick<Outcome, "number" | "warnings">> {
    const { path, name, status, state, successor, repository } = row.planned;
    const fields = corrected(row);
    // The file's own words and its successor would contradict a corrected state.
    const asWritten =
      fields.state === state ? { status, successor } : { status: "", successor: fields.state === "superseded" ? successor : null };
    try {
      return await call(work, "archives/import", { path, name, repository, ...content, ...fields, ...asWritten });
    } catch (error) {
      if (!(error instanceof RpcError) || error.answer?.code !== "path-taken") throw error;
      // An earlier try came through but its answer was lost, and a plan says which number it got.
      const { rows } = await planArchive({ entries: [this.plan.files.get(path)!], leftOut: [] }, { ...work, progress: () => undefined });
      return { number: rows[0]?.planned.number ?? null, warnings: [] };
    }
  }

  async #content({ planned }: Row, warnings: string[], work: Work): Promise<Content> {
    const { text } = await readText(this.plan.files.get(planned.path)!, work);
    const pictures: [string, Content["pictures"][string]][] = [];
    for (const [key, { path, hash }] of Object.entries(planned.pictures)) {
      try {
        pictures.push([key, { url: await this.#upload(path, hash, work), source: hash }]);
      } catch (error) {
        if (work.signal.aborted || isPassing(error)) throw error;
        warnings.push(`The picture ${path} was not imported. ${sentenceFor(error)}`);
      }
    }
    return { text, pictures: Object.fromEntries(pictures), fingerprint: planned.fingerprint };
  }

  async #attach({ planned }: Row, warnings: string[], work: Work): Promise<void> {
    for (const { address, path } of missingAttachments(planned)) {
      try {
        const content = toBase64(await readUpTo(this.plan.files.get(path)!, MAX_FILE_MB));
        await call(work, "archives/attach", { parent: planned.path, address, path, content });
      } catch (error) {
        if (work.signal.aborted || isPassing(error)) throw error;
        warnings.push(`The linked file ${path} was not imported. ${sentenceFor(error)}`);
      }
    }
  }

  #upload(path: string, hash: string, work: Work): Promise<string> {
    const known = this.#uploads.get(hash);
    if (known) return known;
    const started = readUpTo(this.plan.files.get(path)!, MAX_FILE_MB).then((bytes) => upload(work, bytes));
    this.#uploads.set(hash, started);
    started.catch((error: unknown) => (work.signal.aborted || isPassing(error)) && this.#uploads.delete(hash));
    return started;
  }
}

/** A successor and a parent must exist before they are named, and the next free number must not take one that is planned. */
function stages(due: readonly Row[]): { rows: Row[]; atOnce: number }[] {
  const stageOf = (row: Row): number => {
    if (row.action !== "create") return row.action === "keep" ? 3 : 0;
    if (corrected(row).number === null) return 2;
    return row.planned.successor === null ? 0 : 1;
  };
  return [AT_ONCE, 1, 1, AT_ONCE].map((atOnce, stage) => ({ rows: due.filter((row) => stageOf(row) === stage), atOnce }));
}

/** After a rejection it starts nothing more, and waits for what is under way. */
async function inParallel(rows: readonly Row[], atOnce: number, action: (row: Row) => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    while (errors.length === 0 && next < rows.length) await action(rows[next++]!).catch((error: unknown) => errors.push(error));
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  if (errors.length > 0) throw errors[0];
}

/** Whether a later try may succeed, so that the design should not come without its picture. */
function isPassing(error: unknown): boolean {
  return interruptionOf(error) !== null || (error instanceof RpcError && error.answer?.status === 500);
}

function sentenceFor(error: unknown): string {
  if (error instanceof RpcError) return causeOf(error);
  return error instanceof Refusal ? error.message : problemOf(error);
}
