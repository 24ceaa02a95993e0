/** Gives each marked passage a link to its card. Screen readers need the link, because a painted highlight is not in the accessibility tree. */
import type { Emit, ReadThread } from "../../base/contract/contract.ts";
import { visitCard } from "../../embeds/marks/visit-card.ts";
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { elementOf } from "../text/geometry.ts";
import { partPassages } from "../text/parts.ts";
import type { ShownPassage } from "./passages.ts";

/** The blocks that hold words directly. */
const TEXT_BLOCK = "p, h1, h2, h3, h4, h5, h6, td, th, li, dt, dd, summary, pre, div, .block";
const INNER_BLOCK = ":scope > :is(ul, ol, p, pre, div, blockquote, .block)";
/** Enough to tell two passages of one paragraph apart. */
const QUOTED_WORDS = 8;

const KINDS: Readonly<Record<string, string>> = { blocking: "Blocking comment", suggestion: "Suggestion", nit: "Nit" };

export class PassageLinks {
  readonly #links = new Map<string, HTMLElement>();

  constructor(private readonly emit: Emit) {}

  /** A link that is in its place already stays, so that a screen reader does not lose its position. */
  set(all: readonly ShownPassage[]): void {
    // A history without words only places a line of the margin.
    const passages = all.filter(({ thread, painted }) => thread.kind !== "history" || painted.length > 0);
    const wanted = new Set(passages.map(({ thread }) => thread.id));
    for (const [id, link] of this.#links) {
      if (wanted.has(id)) continue;
      link.remove();
      this.#links.delete(id);
    }
    for (const passage of passages) {
      const link = this.#links.get(passage.thread.id) ?? this.#create(passage.thread.id);
      link.setAttribute(
        "aria-label",
        labelOf(passage.thread, passage.drawing ? (partPassages.get(passage.drawing)?.quote ?? "") : passage.painted.join("")),
      );
      const block = passage.drawing ?? elementOf(passage.range.endContainer)?.closest(TEXT_BLOCK) ?? passage.outer[1];
      if (link.parentElement !== block) block.insertBefore(link, block.matches("li") ? block.querySelector(INNER_BLOCK) : null);
    }
  }

  /** The link is empty and no tab stop: it adds nothing to the layout, to copied text or to source offsets. */
  #create(thread: string): HTMLElement {
    const link = createEl("span");
    setAttrs(link, { role: "link", tabindex: "-1" });
    const follow = (event: Event): void => {
      event.stopPropagation();
      visitCard(thread, this.emit, () => focusInPlace(link));
    };
    link.addEventListener("click", follow);
    link.addEventListener("keydown", (event) => event.key === "Enter" && follow(event));
    this.#links.set(thread, link);
    return link;
  }
}

/** Names the kind of thread and the first words of its passage. */
function labelOf({ kind, resolved }: Pick<ReadThread, "kind" | "resolved">, passage: string): string {
  const name = KINDS[kind] ?? "Comment";
  const subject = kind === "history" ? "Why? The history of" : `${resolved ? `Resolved ${name.toLowerCase()}` : name} on`;
  const words = passage.split(/\s+/).filter((word) => word !== "");
  if (words.length === 0) return `${subject} this place`;
  return `${subject} “${words.slice(0, QUOTED_WORDS).join(" ")}${words.length > QUOTED_WORDS ? "…" : ""}”`;
}
