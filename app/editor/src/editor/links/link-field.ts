/** The field in which a link's address is typed. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type Extension, Prec, StateEffect, StateField, type TransactionSpec } from "@codemirror/state";
import { type Command, Decoration, EditorView, keymap, showTooltip, type Tooltip, type TooltipView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";

import { parseToSelection, type TextRange, textRangesIn } from "../../markdown/elements/text-ranges.ts";
import { addLink, addressOf, changeLink, linkAround } from "../typing/markers/links.ts";
import { currentTeam } from "../../base/session/teams.ts";
import { EDITOR_PART, syncFocus } from "../basics/focus.ts";
import { formatShortcut } from "../../base/keys/keycaps.ts";
import { SHORTCUTS } from "../../base/keys/registry.ts";
import { createEl, createIcon, setAttrs } from "../../base/dom/dom.ts";
import { isMac } from "../../base/dom/platform.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { writeAddress } from "../../markdown/formatting/link.ts";
import { completeAddress } from "./link-address.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

/** Nodes that a bracket in their middle would break. */
const INDIVISIBLE = /^(Image|InlineMaths|HTMLTag|Comment|Escape|Entity|Autolink|URL|FootnoteReference)$/;

const setTarget = StateEffect.define<TextRange | null>();
const selected = Decoration.mark({ class: "cm-link-target" });

/** The words that the open field is for. They follow other people's edits, and the field stays open. */
const target = StateField.define<(TextRange & Tooltip) | null>({
  create: () => null,
  update(before, tr) {
    let range: TextRange | null =
      before && tr.docChanged ? { from: tr.changes.mapPos(before.from, 1), to: tr.changes.mapPos(before.to, -1) } : before;
    for (const effect of tr.effects) if (effect.is(setTarget)) range = effect.value;
    if (!range || tr.state.readOnly) return null;
    const from = Math.min(range.from, range.to);
    return range === before ? before : { from, to: range.to, pos: from, create: renderField };
  },
  provide: (field) => [
    showTooltip.from(field),
    EditorView.decorations.from(field, (range) =>
      range && range.from < range.to ? Decoration.set(selected.range(range.from, range.to)) : Decoration.none,
    ),
  ],
});

export function isLinkFieldOpen(state: EditorState): boolean {
  return Boolean(state.field(target, false));
}

/** Returns what a link would be made of: the selection, or the link, address or word that the caret is in. Null where no link can be. */
export function linkTarget(state: EditorState): TextRange | null {
  const { main } = state.selection;
  const link = linkAround(state, main);
  if (link) return { from: link.start, to: link.end };
  const url = syntaxTree(state).resolveInner(main.from, 1);
  if (url.name === "LinkReference" || url.parent?.name === "LinkReference") return null;
  if (url.name === "URL" && main.to <= url.to) return unsplit(state, url);
  if (!main.empty) return textRangesIn(state, parseToSelection(state), main).length > 0 ? unsplit(state, main) : null;
  const word = state.wordAt(main.head);
  return isVerbatim(state, main.head) ? null : unsplit(state, word && word.from < main.head && main.head < word.to ? word : main);
}

/** Widens a range to all of a picture, formula or the like that one of its ends is in. */
function unsplit(state: EditorState, { from, to }: TextRange): TextRange {
  const around = (at: number): TextRange => {
    let whole = { from: at, to: at };
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, 0); node; node = node.parent)
      if (INDIVISIBLE.test(node.name)) whole = node;
    return whole;
  };
  return { from: around(from).from, to: around(to).to };
}

export const openLinkField: Command = (view) => {
  const range = view.state.readOnly ? null : linkTarget(view.state);
  if (!range) return false;
  view.dispatch({ effects: setTarget.of({ from: range.from, to: range.to }), scrollIntoView: true });
  const input = view.dom.querySelector<HTMLInputElement>(".cm-link-field input");
  focusInPlace(input);
  input?.select();
  return true;
};

/** Returns the edit that links a range to an address, or unlinks it if the address is empty. Without words, `label` is inserted. */
export function linkSpec(state: EditorState, range: TextRange, address: string, label = address): TransactionSpec {
  const link = linkAround(state, range);
  const destination = address && writeAddress(address);
  if (link ? addressOf(state, link) === address : address === "") return {};
  const words = state.sliceDoc(range.from, range.to);
  if (!link && (words === "" || isAddress(words))) {
    const insert = `[${(words.replace(/^<|>$/g, "") || label).replace(/[\\`*_[\]<>&~$|]/g, "\\$&")}](${destination})`;
    return {
      changes: { from: range.from, to: range.to, insert },
      selection: { anchor: range.from + insert.length },
      userEvent: "input.complete",
    };
  }
  const changes = state.changes(link ? changeLink(state, link, destination) : addLink(state, range, destination));
  // The caret goes behind the link, so that writing goes on in plain text.
  const end = changes.mapPos(link?.to ?? range.to, 1);
  const added = linkAround(state.update({ changes, filter: false }).state, { from: end, to: end });
  return { changes, selection: { anchor: Math.max(end, added?.to ?? 0) }, userEvent: "input.format" };
}

function isAddress(words: string): boolean {
  return /^<?(https?:\/\/|www\.)\S+$/.test(words);
}

function renderField(view: EditorView): TooltipView {
  const range = view.state.field(target)!;
  const link = linkAround(view.state, range);
  const words = view.state.sliceDoc(range.from, range.to);
  const form = createEl("form", "cm-link-field");
  setAttrs(form, { "aria-label": "Link", [EDITOR_PART]: "" });
  const input = createEl("input", "input");
  setAttrs(input, {
    "aria-label": "Address",
    placeholder: "Paste or type an address",
    inputmode: "url",
    autocapitalize: "none",
    autocomplete: "off",
    spellcheck: "false",
  });
  input.value = link ? addressOf(view.state, link) : isAddress(words) ? words.replace(/^<|>$/g, "") : "";
  const button = createEl("button", "button soft", link ? "Save" : "Add link");
  form.append(createIcon("link"), input, button);
  if (range.from === range.to)
    form.append(createEl("small", "", `To search or run a command, press ${formatShortcut(SHORTCUTS.palette.keys[0], isMac)} again.`));
  input.addEventListener("input", () => {
    input.setCustomValidity("");
    if (link) button.textContent = input.value.trim() === "" ? "Remove link" : "Save";
  });
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    submit(view, input);
  });
  listenForLeaving(view, form);
  return { dom: form, offset: { x: -8, y: 6 }, resize: false };
}

function submit(view: EditorView, input: HTMLInputElement): void {
  const range = view.state.field(target);
  const link = range && linkAround(view.state, range);
  // An address that was not touched stays as it is, whatever it looks like.
  const address = link && addressOf(view.state, link) === input.value ? input.value : completeAddress(input.value, currentTeam());
  if (address === null) {
    input.setCustomValidity("This kind of address cannot be linked.");
    input.reportValidity();
  } else if (range) close(view, linkSpec(view.state, range, address, input.value.trim()));
}

function close(view: EditorView, edit: TransactionSpec = {}): void {
  view.focus();
  view.dispatch({ ...edit, effects: setTarget.of(null) });
}

function listenForLeaving(view: EditorView, form: HTMLElement): void {
  // Safari gives a pressed button no focus, which would close the field before the click.
  form.addEventListener("mousedown", (event) => event.target instanceof HTMLInputElement || event.preventDefault());
  form.addEventListener("keydown", (event) => {
    // The link key goes on to the page, where it opens the palette.
    if (event.key.toLowerCase() === "k" && (event.ctrlKey || event.metaKey)) close(view);
    if (event.key !== "Escape" || event.isComposing) return;
    event.preventDefault();
    event.stopPropagation();
    close(view);
  });
  form.addEventListener("focusout", () =>
    setTimeout(() => {
      // The field stays while the user fetches the address from another window.
      if (form.isConnected && document.hasFocus() && !form.contains(document.activeElement)) view.dispatch({ effects: setTarget.of(null) });
      syncFocus(view);
    }),
  );
}

const style = EditorView.theme({
  ".cm-tooltip.cm-link-field": {
    display: "grid",
    gridTemplateColumns: "1fr auto",
    alignItems: "center",
    gap: "6px",
    inlineSize: "min(400px, 100vw - 16px)",
    padding: "6px",
    zIndex: "15",
    border: "1px solid var(--border)",
    borderRadius: "var(--radius)",
    backgroundColor: "var(--surface-raised)",
    boxShadow: "var(--shadow-high)",
    font: "var(--size-md) / 1.45 var(--font-ui)",
  },
  ".cm-link-field > .icon": {
    gridArea: "1 / 1",
    zIndex: "1",
    marginInlineStart: "10px",
    pointerEvents: "none",
    inlineSize: "14px",
    blockSize: "14px",
    color: "var(--text-muted)",
  },
  ".cm-link-field > .input": { gridArea: "1 / 1", minInlineSize: "0", paddingInlineStart: "32px" },
  ".cm-link-field > small": { gridColumn: "1 / -1", paddingInline: "4px", color: "var(--text-muted)", fontSize: "var(--size-sm)" },
  "@media (pointer: coarse)": { ".cm-link-field > small": { display: "none" } },
  ".cm-link-target": { backgroundColor: "color-mix(in oklch, var(--accent) 28%, transparent)" },
});

export const linkField: Extension = [target, style, Prec.high(keymap.of([{ key: SHORTCUTS.link.keys[0], run: openLinkField }]))];
