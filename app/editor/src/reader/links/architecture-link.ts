/** The link from a proposal's diagram to its architecture view. */
import type { Variants } from "../../base/contract/variants.ts";
import type { ComparisonSide } from "../../base/contract/generated.ts";
import { createEl } from "../../base/dom/dom.ts";

/** Adds it below the diagram's source. An accepted design has that view on its own page. Returns a cleanup function. */
export function linkArchitecture(root: HTMLElement): () => void {
  const page = root.closest<HTMLElement>("[data-proposal]:not([data-accepted])");
  const side = JSON.parse(page?.dataset["text"] ?? "null") as ComparisonSide | null;
  const revision = (side as Variants<ComparisonSide> | null)?.revision;
  const line = createEl("p", "small architecture-link");
  if (side === "live" || revision !== undefined) {
    const link = line.appendChild(createEl("a", "", "Rehearse a failure, and see the findings"));
    link.href = revision === undefined ? "architecture" : `architecture?text=${revision}`;
    root.querySelector("details.drawn-from")?.after(line);
  }
  return () => line.remove();
}
