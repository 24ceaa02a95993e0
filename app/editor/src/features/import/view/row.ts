/** Draws one file of an import. Each is a group of table rows: its cells, and below them its notes across the whole width. */
import { designUrl } from "../../../markdown/references/names.ts";
import { createEl, createIcon } from "../../../base/dom/dom.ts";
import { type Fields, hasWork, missingAttachments, type Plan, type Row, warningsOf } from "../rows.ts";
import { box, button, link } from "./elements.ts";
import { fieldControl, LABELS, showMistakes, stateLabel } from "./fields.ts";

/** What a row needs from its table. */
export interface RowContext {
  team: string;
  plan: Plan;
  isLocked: boolean;
  /** Called after a field was corrected. */
  onChange(): void;
  include(row: Row, isIncluded: boolean): void;
  makeDesign(row: Row): void;
}

/** Draws a design. A new one has fields until it is sent. */
export function designRow(row: Row, context: RowContext): HTMLElement {
  const cells = (Object.keys(LABELS) as (keyof Fields)[]).map((name) => {
    const cell = box("td", `of-${name}`, cellContent(row, name, context));
    if (name === "state" && row.action === "create" && !row.outcome) cell.append(...statusAsWritten(row));
    cell.dataset["label"] = LABELS[name];
    return cell;
  });
  const element = group(row, context, cells);
  showMistakes(row, element);
  return element;
}

/** Draws a file that is no design, with the reason. */
export function otherRow(row: Row, context: RowContext): HTMLElement {
  const reason = box("div", "line apart", createEl("span", "", row.planned.why));
  if (row.hasText && !row.outcome && !context.isLocked) {
    const make = button("button compact", "Make it a design", () => context.makeDesign(row));
    make.setAttribute("aria-label", `Make it a design: ${row.file}`);
    reason.append(make);
  }
  return group(row, context, [box("td", "of-reason", reason)]);
}

/** The file's own words help to judge a state that was guessed from them. */
function statusAsWritten({ planned: { status, state } }: Row): HTMLElement[] {
  return status === "" || status.toLowerCase() === stateLabel(state).toLowerCase()
    ? []
    : [Object.assign(createEl("p", "cut muted", `“${status}”`), { title: status })];
}

function group(row: Row, context: RowContext, cells: HTMLElement[]): HTMLElement {
  const notes = box("td", "notes", createEl("p", "mistakes"));
  notes.colSpan = cells.length + 1;
  if (row.failure) notes.append(note("failure", "circle-alert", row.failure));
  if (row.action === "create" && row.guess) notes.append(note("guess muted", "info", row.guess));
  notes.append(...warningsOf(row).map((warning) => note("caution", "triangle-alert", warning)));
  return box("tbody", "", box("tr", "", fileCell(row, context), ...cells), box("tr", "", notes));
}

function note(className: string, icon: string, text: string): HTMLElement {
  return box("p", className, createIcon(icon), createEl("span", "", text));
}

function fileCell(row: Row, context: RowContext): HTMLElement {
  const name = box("span", "", row.file);
  const [words, tone] = badgeOf(row);
  if (words) name.append(" ", createEl("span", `badge ${tone}`, words));
  const cell = box("th", "of-file", box("div", "choice", name));
  cell.scope = "row";
  if (!hasWork(row)) return cell;
  const tick = Object.assign(createEl("input"), { type: "checkbox", checked: row.isIncluded, disabled: context.isLocked });
  tick.setAttribute("aria-label", `Import ${row.file}`);
  tick.addEventListener("change", () => context.include(row, tick.checked));
  cell.replaceChildren(box("label", "choice", tick, name));
  return cell;
}

function badgeOf({ action, planned, outcome, failure }: Row): [words: string, tone: string] {
  if (failure) return ["Failed", "danger"];
  if (action === "create") return [outcome ? "Imported" : "", "success"];
  if (action === "keep") return outcome ? ["Kept", "success"] : ["Keep for links", ""];
  if (action === "skip") return ["Left out", ""];
  if (action === "same" && !planned.moved && missingAttachments(planned).length > 0)
    return ["New linked files", outcome ? "success" : "accent"];
  if (action === "same") return planned.moved ? ["Moved", outcome ? "success" : "accent"] : ["Already here", ""];
  if (!outcome) return ["Changed: becomes a proposal", "accent"];
  return [outcome.proposal === null ? "Nothing to propose" : "Proposal opened", "success"];
}

function cellContent(row: Row, name: keyof Fields, { team, plan, isLocked, onChange }: RowContext): Node | string {
  const { action, outcome, fields } = row;
  if (action === "create" && !outcome && !isLocked && (name !== "state" || plan.mayAccept)) return fieldControl(row, name, onChange);
  const number = outcome?.number ?? (action === "create" ? null : row.planned.number);
  if (name === "number") return `${number ?? fields.number}`;
  if (name === "state") return stateLabel(fields.state);
  if (name !== "title" || number === null) return fields[name];
  return link(
    "",
    fields.title || row.file,
    designUrl(team, number) + ((outcome?.proposal ?? 1) > 1 ? `/proposals/${outcome?.proposal}` : ""),
  );
}
