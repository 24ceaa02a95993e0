/** A small form that collects input for a command. The form floats at its box, so the text does not move. */
import type { EditorView, Rect } from "@codemirror/view";

import { EDITOR_PART, hasFocus, syncFocus } from "../../basics/focus.ts";
import { createEl, setAttrs } from "../../../base/dom/dom.ts";
import { adoptStyles } from "../../../base/dom/style-sheet.ts";
import { focusInPlace } from "../../../base/viewport/focus.ts";
import { followBox } from "./place.ts";

/** What a command asks for. */
export interface FormRequest {
  /** Names the form and its button. */
  title: string;
  fields: readonly HTMLElement[];
  /** Finds the box that the form belongs to. */
  at: () => Rect | null;
  /** Returns a problem with the values, which keeps the form open, or else null. */
  check?: (values: FormData) => Promise<string | null>;
}

let openForm: AbortController | undefined;

/** Shows a form and returns its values, or null if the form is cancelled. */
export function showForm(view: EditorView, request: FormRequest): Promise<FormData | null> {
  openForm?.abort();
  const life = new AbortController();
  openForm = life;
  const form = view.dom.appendChild(render(request));
  // Source that is shown stays shown and hidden source stays hidden, because either change would move the text.
  form.toggleAttribute(EDITOR_PART, hasFocus(view.state));
  form.showPopover();
  followBox(form, request.at, life.signal);
  const input = form.querySelector("input");
  focusInPlace(input ?? form.querySelector("select"));
  input?.select();
  listenForLeaving(form, life);
  return new Promise((resolve) => {
    listenForSubmit(form, request, (values) => {
      resolve(values);
      life.abort();
    });
    life.signal.addEventListener("abort", () => {
      if (form.contains(document.activeElement)) view.focus();
      form.remove();
      syncFocus(view);
      resolve(null);
    });
  });
}

function render({ title, fields }: FormRequest): HTMLFormElement {
  adoptStyles("box-form", STYLE);
  const [form, buttons] = [createEl("form", "box-form card padded"), createEl("div", "line")];
  // A quick fix opens its form on mousedown, and the release would dismiss an automatic popover.
  setAttrs(form, { "aria-label": title, popover: "manual", tabindex: "-1" });
  buttons.append(
    createEl("button", "button compact primary", title),
    Object.assign(createEl("button", "button compact quiet", "Cancel"), { type: "reset" }),
  );
  form.append(...fields, buttons);
  return form;
}

function listenForSubmit(form: HTMLFormElement, { check }: FormRequest, accept: (values: FormData) => void): void {
  const alert = createEl("p");
  alert.setAttribute("role", "alert");
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (form.ariaBusy) return;
    form.ariaBusy = "true";
    const values = new FormData(form);
    const problem = await check?.(values);
    form.ariaBusy = null;
    if (!problem) return accept(values);
    alert.textContent = problem;
    form.lastElementChild?.before(alert);
  });
}

function listenForLeaving(form: HTMLFormElement, life: AbortController): void {
  form.addEventListener("reset", () => life.abort());
  form.addEventListener("keydown", (event) => {
    // The page's single-key shortcuts would act on a checkbox or a button.
    if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
    if (event.key === "Escape" && !event.isComposing) life.abort();
  });
  // A finger that only scrolls sends no mousedown, so what was typed stays.
  addEventListener("mousedown", ({ target }) => form.contains(target as Node) || life.abort(), { signal: life.signal, capture: true });
}

const STYLE = `
.box-form { display: grid; gap: var(--space-3); grid-template-columns: minmax(0, 1fr); margin: 0; inline-size: min(22rem, 100vw - 32px); max-block-size: calc(100dvh - 16px) }
.box-form { color: var(--text); box-shadow: var(--shadow-high); font: var(--size-md) / 1.45 var(--font-ui); overflow-wrap: anywhere; outline: none }
.box-form select.input { inline-size: 100% }
.box-form .field > .choice { min-block-size: 1.5rem; font-weight: inherit }
.box-form [role=alert] { color: var(--danger) }
`;
