/** Says a change of a comparison in words, for screen readers. */
import { WORD_MARKS } from "./marks.ts";

/** Longer changes are read in the text. */
const MAX_CHARACTERS = 300;

/** Returns what the change with these marks removes and adds. */
export function describeChange(marks: readonly Element[]): string {
  const diagram = marks[0]?.matches(".diagram-change") ? marks[0] : null;
  const listed = diagram ? Array.from(diagram.querySelectorAll(".diagram-changes ins, .diagram-changes del")) : marks;
  const words = [...(diagram ? ["Changed diagram."] : []), ...listed.map(describeMark)].join(" ");
  if (words.length <= MAX_CHARACTERS) return words;
  // Rust refuses JSON that has half of a character.
  return `${words.slice(0, MAX_CHARACTERS).replace(/\p{Surrogate}$/u, "")}… The rest is in the text.`;
}

function describeMark(mark: Element): string {
  const cells = mark.matches("tr") ? Array.from(mark.children) : [mark];
  const words = cells.map((cell) => cell.textContent.trim()).join(" ");
  if (!mark.matches(WORD_MARKS)) return `${words}.`;
  const verb = mark.matches(".moved") ? "Moved" : mark.matches("ins, .ins") ? "Added" : "Removed";
  return words === "" ? `${verb}.` : `${verb} “${words}”.`;
}
