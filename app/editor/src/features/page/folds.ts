/**
 * A comparison folds each unchanged section by itself, so that a thread, a link or a search opens only the section that it is about.
 * Neighbouring folds that are all closed, or all open, share the first one's row. This keeps that row true, and lets it toggle them all.
 */

const FOLD = "details.same";
/** As in `crates/render/src/compare/fold/summary.rs`. */
const MAX_NAMED = 3;

/** Returns a fold and those after it that share its row. */
function runFrom(first: HTMLDetailsElement): HTMLDetailsElement[] {
  const run = [first];
  for (let next = first.nextElementSibling; isFold(next) && next.open === first.open; next = next.nextElementSibling) run.push(next);
  return run;
}

function isFold(element: unknown): element is HTMLDetailsElement {
  return element instanceof HTMLDetailsElement && element.matches(FOLD);
}

/** Returns "5 unchanged sections: C, D, E and 2 more". */
function describeSections(headings: readonly string[]): string {
  if (headings.length === 0) return "The rest of this section";
  const count = headings.length === 1 ? "1 unchanged section" : `${headings.length} unchanged sections`;
  const names = headings.slice(0, MAX_NAMED).filter(Boolean);
  const more = headings.length - names.length;
  return names.length === 0 ? count : `${count}: ${names.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

function renameRows(text: Element): void {
  for (const fold of text.querySelectorAll<HTMLDetailsElement>(`:scope > ${FOLD}`)) {
    const [before, summary] = [fold.previousElementSibling, fold.firstElementChild];
    const isAlone = !isFold(before) && !isFold(fold.nextElementSibling);
    if (!summary || isAlone || (isFold(before) && before.open === fold.open)) continue;
    const headings = runFrom(fold).flatMap((each) => each.querySelector(":scope > :is(h1, h2, h3, h4, h5, h6)") ?? []);
    const words = describeSections(headings.map((heading) => heading.textContent?.trim() ?? ""));
    if (summary.textContent !== words) summary.textContent = words;
  }
}

export function installFolds(): void {
  document.addEventListener("click", ({ target }) => {
    const fold = target instanceof Element ? target.closest("summary")?.parentElement : null;
    // The browser toggles the first one afterwards.
    if (isFold(fold)) for (const other of runFrom(fold).slice(1)) other.open = !fold.open;
  });
  // Once a frame, because one click can toggle thousands of folds.
  const toggled = new Set<Element>();
  const rename = (): void => {
    toggled.forEach(renameRows);
    toggled.clear();
  };
  const onToggle = ({ target }: Event): void => {
    if (!isFold(target) || !target.parentElement) return;
    if (toggled.size === 0) requestAnimationFrame(rename);
    toggled.add(target.parentElement);
  };
  document.addEventListener("toggle", onToggle, { capture: true });
}
