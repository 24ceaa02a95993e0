/** The link from a text's diagram to its architecture view. */
import type { Variants } from "../../base/contract/variants.ts";
import type { ComparisonSide } from "../../base/contract/generated.ts";
import { createEl } from "../../base/dom/dom.ts";

/** Adds it below the diagram's source. Returns a cleanup function. */
export function linkArchitecture(root: HTMLElement): () => void {
  const address = architectureAddress(root.closest<HTMLElement>("[data-proposal]"));
  const line = createEl("p", "small architecture-link");
  if (address !== undefined) {
    line.appendChild(createEl("a", "", "Rehearse a failure, and see the findings")).href = address;
    root.querySelector("details.drawn-from")?.after(line);
  }
  return () => line.remove();
}

/** An accepted text names its view itself. Of a proposal's texts, the latest and the revisions have one. */
function architectureAddress(page: HTMLElement | null): string | undefined {
  const side = JSON.parse(page?.dataset["text"] ?? "null") as ComparisonSide | null;
  const revision = (side as Variants<ComparisonSide> | null)?.revision;
  if (side === "live") return "architecture";
  return revision === undefined ? page?.dataset["architecture"] : `architecture?text=${revision}`;
}
