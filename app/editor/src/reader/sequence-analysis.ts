/** "Analyse this" under a sequence diagram: the first click shows what its failures do, and the second adds its flow to the text. */
import { analyseSequence, describeFailure, isSequence, type SequenceAnalysis } from "../architecture/sequence.ts";
import type { Emit } from "../bridge/contract.ts";
import { rpc } from "../net/rpc.ts";
import { createEl, setAttrs } from "../ui/dom.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import { announce } from "../ui/toast.ts";
import { focusAndReveal, focusInPlace } from "../viewport/focus.ts";
import { isRemoved } from "./text-source.ts";

/** A diagram, and the element around its text, whose attributes name that text and say what the user may do. */
interface Subject {
  diagram: string;
  page: HTMLElement;
  emit: Emit;
}

/** Adds the button after each sequence diagram that no architecture block follows. Returns a cleanup function. */
export function offerSequenceAnalysis(root: HTMLElement, emit: Emit): () => void {
  const page = root.closest<HTMLElement>("[data-proposal]");
  const boxes: HTMLElement[] = [];
  for (const pre of root.querySelectorAll("pre.mermaid-source")) {
    const diagram = pre.textContent ?? "";
    if (!page || !isSequence(diagram) || isRemoved(pre) || isFollowedByBlock(pre)) continue;
    adoptStyles("sequence-analysis", STYLE);
    const box = createEl("div", "sequence-analysis");
    box.append(requestButton("Analyse this", box, () => show(box, { diagram, page, emit })));
    pre.after(box);
    boxes.push(box);
  }
  return () => {
    for (const box of boxes) box.remove();
  };
}

/** The first block of a text has the picture before its source. */
function isFollowedByBlock(pre: Element): boolean {
  return Boolean(pre.nextElementSibling?.querySelector("code.language-architecture, :scope > svg, .diagram > svg"));
}

/** A button that runs one request at a time, and says in `box` why it failed. It is never disabled, because it would lose the focus. */
function requestButton(label: string, box: HTMLElement, request: () => Promise<void>): HTMLButtonElement {
  const button = createEl("button", "button compact", label);
  button.type = "button";
  button.addEventListener("click", async ({ detail }) => {
    // The second half of a double click may land on the button that replaced the first.
    if (button.ariaBusy || detail > 1) return;
    button.ariaBusy = "true";
    box.querySelector("[role=alert]")?.remove();
    await request().catch((error: unknown) => box.appendChild(createEl("p", "", describeFailure(error))).setAttribute("role", "alert"));
    button.ariaBusy = null;
  });
  return button;
}

async function show(box: HTMLElement, subject: Subject): Promise<void> {
  const { proposal = "", text = "" } = subject.page.dataset;
  const analysis = await analyseSequence(proposal, JSON.parse(text), subject.diagram);
  const [card, picture] = [createEl("section", "card padded"), createEl("div", "diagram")];
  setAttrs(card, { "aria-label": "Analysis of the diagram", tabindex: "-1" });
  setAttrs(picture, { role: "group", "aria-label": "Picture", tabindex: "0" });
  // The server has escaped all user input.
  picture.innerHTML = analysis.picture;
  const sentences = analysis.lead.map((sentence) => createEl("p", "", sentence));
  card.append(...sentences, picture, createEl("p", "small muted", analysis.left_out), nextStep(card, analysis, subject));
  box.replaceChildren(card);
  focusAndReveal(card);
}

function nextStep(card: HTMLElement, { block }: SequenceAnalysis, { diagram, page, emit }: Subject): HTMLElement {
  const line = createEl("p", "small");
  const { proposal, maySuggest, clicksEdit, accepted } = page.dataset;
  const add = async (): Promise<void> => {
    const { suggestion } = await rpc<{ suggestion: string | null }>("architectures/add_sequence", { proposal, diagram });
    const link = createEl("a", "", suggestion ? "See the suggestion" : "See the architecture");
    link.href = suggestion ? `#thread-${suggestion}` : "architecture";
    const said = suggestion ? "Suggested to the authors." : "Added to the latest text, after the diagram.";
    line.replaceChildren(`${said} `, link);
    focusInPlace(link);
    // The live text is drawn again, without this card.
    announce(said, suggestion ? "aside" : "toast");
    if (!suggestion) emit({ type: "edited" });
  };
  if (block === null) line.append("The text already has this flow.");
  else if (accepted !== undefined) line.append("To keep this analysis in the design, add it in a proposal.");
  else if (maySuggest !== undefined)
    line.append(requestButton(clicksEdit === undefined ? "Suggest adding it" : "Add to the text", card, add));
  return line;
}

const STYLE = `
.sequence-analysis > .card { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--space-3); background: none; scroll-margin-block: 6rem 1rem }
.sequence-analysis > .card > * { margin: 0; overflow-wrap: anywhere }
.sequence-analysis p:empty { display: none }
.sequence-analysis [role=alert] { color: var(--danger) }
@media print { .sequence-analysis { display: none } }
`;
