/** The sentences that sum up a plan and its result. */
import { RpcError } from "../../../base/net/rpc.ts";
import { createEl } from "../../../base/dom/dom.ts";
import { isDesign, isDue, type Row, warningsOf } from "../rows.ts";
import { causeOf, interruptionOf } from "../server.ts";
import { isGuessed } from "../statuses.ts";
import { box, counted, link, notice } from "./elements.ts";

/** The table has them all. */
const FAILURES_NAMED = 5;

/** "38 new designs, 2 changed designs, 3 files kept for links, 1 file left out." */
export function describePlan(rows: readonly Row[]): string {
  if (!rows.some(isDesign)) return "No designs were found. The table says why for each file.";
  const count = (action: Row["action"]): number => rows.filter((row) => (row.isIncluded ? row.action : "skip") === action).length;
  const known = rows.filter((row) => row.action === "same" && row.isIncluded && isDesign(row)).length;
  return sentence([
    [count("create"), "new design", ""],
    [count("change"), "changed design", ""],
    [known, "design", " already here"],
    [count("keep") + count("same") - known, "file", " kept for links"],
    [count("skip"), "file", " left out"],
    [rows.filter(isGuessed).length, "state", " guessed"],
  ]);
}

/** Returns the words on the button that sends these rows. */
export function startLabel(due: readonly Row[], hasRun: boolean): string {
  if (hasRun) return due.every(({ failure }) => failure) ? "Try again" : "Continue";
  const designs = due.filter(isDesign).length;
  return `Import ${designs > 0 ? counted(designs, "design") : counted(due.length, "file")}`;
}

/** Returns what came of a run. `error` is what ended it early, if anything did. */
export function resultNotice(team: string, rows: readonly Row[], error: unknown): HTMLElement {
  const failed = rows.filter((row) => isDue(row) && row.failure);
  const toDesigns = box("div", "line", link("button", "See the team’s designs", `/teams/${team}`));
  if (error) {
    const cause = interruptionOf(error) ?? (error instanceof RpcError ? causeOf(error) : null);
    const left = `Press “Continue” for the other ${counted(rows.filter(isDue).length, "file")}.`;
    return notice(
      cause ? "danger" : "plain",
      createEl("strong", "", "The import has stopped."),
      ` ${cause ?? ""} ${describeDone(rows)} ${left}`,
    );
  }
  if (failed.length === 0) return notice("success", createEl("strong", "", "The import is finished."), ` ${describeDone(rows)}`, toDesigns);
  const causes = failed.slice(0, FAILURES_NAMED).map(({ file, failure }) => createEl("li", "", `${file}: ${failure}`));
  if (failed.length > FAILURES_NAMED) causes.push(createEl("li", "", "Choose “With errors” below to see them all."));
  const head = createEl("strong", "", `${counted(failed.length, "file")} could not be imported.`);
  return notice("warning", head, ` ${describeDone(rows)}`, box("ul", "", ...causes), toDesigns);
}

function describeDone(rows: readonly Row[]): string {
  const done = rows.filter(({ outcome }) => outcome);
  return sentence([
    [done.filter(({ action }) => action === "create").length, "design", " imported"],
    [done.filter(({ outcome }) => outcome!.proposal !== null).length, "proposal", " opened"],
    [done.filter(({ planned }) => planned.moved).length, "moved file", " followed"],
    [done.filter(({ action }) => action === "keep").length, "file", " kept for links"],
    [done.filter((row) => warningsOf(row).length > 0).length, "row", " with warnings"],
  ]);
}

function sentence(parts: readonly [count: number, noun: string, rest: string][]): string {
  const said = parts.filter(([count]) => count > 0).map(([count, noun, rest]) => counted(count, noun) + rest);
  return said.length > 0 ? `${said.join(", ")}.` : "";
}
