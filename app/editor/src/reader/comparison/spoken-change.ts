/** Says a change of a comparison in words, for screen readers. */
import { announce } from "../../base/dom/toast.ts";

const MARKS = "ins, del, tr.ins, tr.del";
/** Longer changes are read in the text. */
const MAX_CHARACTERS = 300;

/** Announces the change that starts with this mark. */
export function announceChange(first: Element): void {
  const marks = [...(first.closest(".diff")?.querySelectorAll(`${MARKS}, .change`) ?? [])];
  const rest = marks.slice(marks.indexOf(first));
  const next = rest.findIndex((mark) => mark !== first && mark.id.startsWith("change-"));
  const own = (next < 0 ? rest : rest.slice(0, next)).filter((mark) => mark === first || !mark.parentElement?.closest(MARKS));
  const listed = [...first.querySelectorAll(".diagram-changes :is(ins, del)")];
  const words = (first.matches(".diagram-change") ? ["Changed diagram.", ...listed.map(describe)] : own.map(describe)).join(" ");
  announce(words.length > MAX_CHARACTERS ? `${words.slice(0, MAX_CHARACTERS)}…` : words, "aside");
}

function describe(mark: Element): string {
  const cells = mark instanceof HTMLTableRowElement ? [...mark.cells] : [mark];
  const words = cells.map((cell) => cell.textContent.trim()).join(" ");
  if (!mark.matches(MARKS)) return `${words}.`;
  const verb = mark.matches(".moved") ? "Moved" : mark.matches("ins, .ins") ? "Added" : "Removed";
  return words === "" ? `${verb}.` : `${verb} “${words}”.`;
}
