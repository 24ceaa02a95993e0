/** The architecture diagram widget and its toolbar. Clicking a component moves the caret to its declaration. */
import { openLintPanel } from "@codemirror/lint";
import { WidgetType, type EditorView } from "@codemirror/view";

import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { syncFocus, EDITOR_PART } from "../basics/focus.ts";
import { handleArrowKeys } from "../../base/dom/arrow-navigation.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { addComponent, connectComponents, renameComponent, formatBlocks } from "./actions.ts";
import { callWorkerOnCurrentText, type Analysis, type Finding } from "./worker-client.ts";
import { isSyntaxError, analysisField } from "./state.ts";

/** In px. A diagram up to this width, which is about 40 components, is shown whole. */
const MAX_WHOLE_WIDTH = 1100;
/** A wider one shrinks only to this scale, where labels are still readable, and scrolls. */
const MIN_SCALE = 0.7;
/** In px. */
const TOOLBAR_HEIGHT = 48;

/** Toolbar actions and the number of components each needs. */
const ACTIONS: readonly (readonly [name: string, action: (view: EditorView, button: HTMLElement) => Promise<void>, minComponents: number])[] = [
  ["Add a component", addComponent, 0],
  ["Connect two", connectComponents, 2],
  ["Rename", renameComponent, 1],
  ["Format", formatBlocks, 1],
];

/** One diagram for all blocks of a text. */
export class DiagramWidget extends WidgetType {
  constructor(
    readonly analysis: Analysis,
    readonly editable: boolean,
  ) {
    super();
  }

  override eq({ analysis, editable }: DiagramWidget): boolean {
    return this.editable === editable && this.analysis.picture === analysis.picture && this.analysis.marks === analysis.marks;
  }

  override get estimatedHeight(): number {
    return Number(/ height="(\d+)"/.exec(this.analysis.picture)?.[1] ?? 0) + TOOLBAR_HEIGHT;
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = createEl("div", "cm-architecture");
    setAttrs(box, { role: "group", "aria-label": "Architecture", [EDITOR_PART]: "" });
    const picture = createEl("div", "cm-architecture-picture");
    // Keeps the text selection.
    picture.addEventListener("mousedown", (event) => event.preventDefault());
    picture.addEventListener("click", (event) => {
      event.preventDefault();
      void goToComponent(view, componentAt(event)).catch(() => undefined);
    });
    picture.addEventListener("keydown", (event) => handleArrowKeys(() => view.focus(), picture, event));
    box.append(picture, createEl("p", "cm-architecture-lead"), createEl("p", "cm-architecture-problem"), toolbar(view));
    box.addEventListener("focusout", () => syncFocus(view));
    this.#render(box);
    return box;
  }

  override updateDOM(box: HTMLElement, _view: EditorView, from: DiagramWidget): boolean {
    this.#render(box, from.analysis.picture);
    return true;
  }

  override ignoreEvent(): boolean {
    return true;
  }

  /** Updates only what changed, so that focus is preserved. */
  #render(box: HTMLElement, drawn?: string): void {
    const [picture, sentences, problem, bar] = box.children as unknown as [HTMLElement, HTMLElement, HTMLElement, HTMLElement];
    const { marks, components, lead } = this.analysis;
    if (this.analysis.picture !== drawn) draw(picture, this.analysis.picture);
    picture.hidden = components.length === 0;
    sentences.textContent = lead.join("\n");
    sentences.hidden = lead.length === 0;
    const error = marks.find(isSyntaxError)?.says;
    problem.textContent = error ?? (components.length === 0 ? 'Start with one line: flow "Buy" app -> shop -> orders' : "");
    problem.classList.toggle("cm-architecture-wrong", error !== undefined);
    problem.hidden = problem.textContent === "";
    const [findings, ...actions] = bar.children as unknown as [HTMLElement, ...HTMLElement[]];
    findings.textContent = countMarks(marks);
    findings.hidden = marks.length === 0;
    actions.forEach((action, index) => (action.hidden = !this.editable || components.length < ACTIONS[index]![2]));
  }
}

/** Returns, for example, "1 finding, 3 questions". */
export function countMarks(marks: readonly Finding[]): string {
  const questions = marks.filter(({ answers }) => answers.length > 0).length;
  const count = (number: number, noun: string): string[] => (number === 0 ? [] : [`${number} ${noun}${number === 1 ? "" : "s"}`]);
  // The line about what is not filled in is no finding.
  const findings = marks.filter(({ rule, severity }) => rule !== null || severity !== "note").length - questions;
  return [...count(findings, "finding"), ...count(questions, "question")].join(", ") || "Not filled in";
}

function toolbar(view: EditorView): HTMLElement {
  const bar = createEl("div", "cm-architecture-bar");
  setAttrs(bar, { role: "toolbar", "aria-label": "Architecture" });
  const button = (name: string, run: () => void) => {
    const element = createEl("button", "cm-button", name);
    element.type = "button";
    element.addEventListener("mousedown", (event) => event.preventDefault());
    element.addEventListener("click", run);
    return element;
  };
  bar.append(button("", () => openLintPanel(view)));
  for (const [name, action] of ACTIONS) {
    const element: HTMLElement = button(name, () => void action(view, element).catch(() => undefined));
    // The command palette lists it under this name.
    element.dataset["command"] = `Architecture: ${name.toLowerCase()}`;
    bar.append(element);
  }
  return bar;
}

/** Parsed as an inert document, so nothing in it runs. The worker has escaped all user input. */
function draw(place: HTMLElement, picture: string): void {
  const svg = new DOMParser().parseFromString(picture, "text/html").querySelector("svg");
  if (!svg) return place.replaceChildren();
  const width = Number(svg.getAttribute("width"));
  if (svg.toggleAttribute("data-large", width > MAX_WHOLE_WIDTH)) svg.style.minInlineSize = `${Math.round(width * MIN_SCALE)}px`;
  // One tab stop; arrow keys reach the other components.
  svg.querySelectorAll("a").forEach((link, index) => link.setAttribute("tabindex", index === 0 ? "0" : "-1"));
  const focused = place.contains(document.activeElement) ? document.activeElement?.getAttribute("href") : null;
  place.replaceChildren(svg);
  if (focused != null) focusInPlace(place.querySelector<SVGAElement>(`a[href="${CSS.escape(focused)}"]`));
}

/** Returns the clicked component, even under the badge on its corner. */
function componentAt({ target, clientX, clientY }: MouseEvent): string | null {
  const all = [target as Element, ...document.elementsFromPoint(clientX, clientY)];
  const link = all.map((element) => element.closest("svg a")).find((found) => found !== null);
  return link?.getAttribute("href")?.slice(1) ?? null;
}

/** Moves the caret to a component's declaration or first mention, or else to the end of the first line. */
async function goToComponent(view: EditorView, component: string | null): Promise<void> {
  const names = component === null ? [] : await callWorkerOnCurrentText(view, "names");
  const mentions = names.filter(({ name }) => name === component);
  const declared = mentions.find(({ declares }) => declares) ?? mentions[0];
  const [first] = view.state.field(analysisField).blocks;
  const anchor = declared ? declared.from + declared.name.length : view.state.doc.lineAt(first?.from ?? 0).to;
  view.dispatch({ selection: { anchor }, scrollIntoView: true });
  view.focus();
}

/** Shown below every block but the first. */
export class CaptionWidget extends WidgetType {
  override eq(): boolean {
    return true;
  }

  override toDOM(): HTMLElement {
    return createEl("div", "cm-architecture-caption", "Drawn with the first architecture block above.");
  }
}
