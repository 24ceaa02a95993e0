/** Follows the selected passage of a rendered text: reports it, shows its toolbar and starts threads on it. */
import type { Emit } from "../../base/contract/contract.ts";
import { mayCompose } from "../../embeds/passage/actions.ts";
import { copyLink } from "../../embeds/passage/copy.ts";
import type { Passage } from "../../embeds/passage/link.ts";
import { hasComposer, isAboutWhole, isComposing, keepsPassage, setDrawn, watchComposer } from "../../embeds/marks/composer.ts";
import { paint } from "../../embeds/marks/highlights.ts";
import { leaveOnEscape } from "../../embeds/marks/visit-card.ts";
import { announce } from "../../base/dom/toast.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { elementOf, FRAME, startOf } from "../text/geometry.ts";
import { locatePassage } from "../text/page-text.ts";
import { PART } from "../text/parts.ts";
import type { QuotedRange, TextSource } from "../text/text-source.ts";
import { SelectionToolbar } from "./toolbar.ts";
import { translatedBlocks } from "../text/translation.ts";

/** Keeps the toolbar from following every pixel of a drag. */
const DEBOUNCE_MS = 150;

interface Selected {
  range: Range;
  passage: QuotedRange;
}

/** The passage of the open form, which outlives a text that is drawn again. */
let draftPassage: Passage | null = null;

export class SelectionTracker {
  readonly #root: HTMLElement;
  readonly #source: TextSource;
  readonly #emit: Emit;
  readonly #preloadWriter: () => void;
  readonly #toolbar: SelectionToolbar;
  readonly #unwatch: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #lastJson = "null";
  #selected: Selected | null = null;
  /** What the open form is about. It is highlighted, because focusing the form clears the selection. */
  #draft: Range | null = null;

  constructor(root: HTMLElement, source: TextSource, emit: Emit, preloadWriter: () => void) {
    this.#root = root;
    this.#source = source;
    this.#emit = emit;
    this.#preloadWriter = preloadWriter;
    this.#toolbar = new SelectionToolbar(root, () => this.#returnToText());
    this.#unwatch = watchComposer({ onFocus: this.#onComposerFocus, onClose: this.#onComposerClose });
    document.addEventListener("selectionchange", this.#onChange);
    const sides = source.omitted.filter((side) => side !== undefined);
    this.#draft = draftPassage && hasComposer() ? (locatePassage(root, sides, draftPassage)?.range ?? null) : null;
    // The user may have selected text before this loaded.
    this.#onChange();
  }

  /** Asks the page for its form, on a range or else on the selection. Returns false if there is no passage, or it does not allow that. */
  compose(suggest: boolean, range: Range | null = null): boolean {
    const selected = this.#read(range ?? selectedRange()) ?? (this.#toolbar.hasFocus ? this.#selected : null);
    if (!selected || !mayCompose(this.#root, suggest) || (suggest && selected.passage.old)) return false;
    if (suggest && this.#asksForOriginal(selected.range, "suggest a change")) return true;
    if (!keepsPassage()) [this.#draft, draftPassage] = [selected.range, this.#source.linkTo(selected.range, selected.passage.old === true)];
    // The page may have dropped the selection that it was last told.
    this.#lastJson = "";
    this.#report(selected);
    this.#emit({ type: "compose", suggest });
    return true;
  }

  get draft(): Range | null {
    return this.#draft;
  }

  /** Call when the text has moved. */
  onLayout(): void {
    this.#toolbar.place();
    if (this.#draft?.collapsed === false) this.#emit({ type: "draft-moved", top: this.#topOf(this.#draft) });
  }

  destroy(): void {
    document.removeEventListener("selectionchange", this.#onChange);
    clearTimeout(this.#timer);
    this.#unwatch();
    this.#toolbar.hide();
    paint("draft", []);
  }

  readonly #onChange = (): void => {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#update, DEBOUNCE_MS);
  };

  readonly #update = (): void => {
    // While the form has the focus, its passage stays the reported selection.
    if (isComposing()) return;
    const selected = this.#read(selectedRange());
    // Safari clears the selection when a button gets the focus.
    if (!selected && this.#toolbar.hasFocus) return;
    this.#report(selected);
    if (!selected) return this.#toolbar.hide();
    // A suggestion's form cannot show the passage without that code.
    if (mayCompose(this.#root, true)) this.#preloadWriter();
    this.#toolbar.show(selected.range, {
      canComment: true,
      canSuggest: !selected.passage.old,
      showsKeys: true,
      compose: (suggest) => this.compose(suggest, selectedRange() ?? this.#selected?.range),
      copyLink: () => this.#copyLink(),
    });
  };

  #read(range: Range | null): Selected | null {
    const passage = range && this.#source.passageOf(range);
    return range && passage && { range: range.cloneRange(), passage };
  }

  #report(selected: Selected | null): void {
    this.#selected = selected;
    const selection = selected && { ...selected.passage, top: this.#topOf(selected.range) };
    const json = JSON.stringify(selection);
    if (json === this.#lastJson) return;
    this.#lastJson = json;
    this.#emit({ type: "selection", selection });
  }

  #topOf(range: Range): number {
    return Math.round(range.getBoundingClientRect().top - this.#root.getBoundingClientRect().top);
  }

  #copyLink(): void {
    const selected = this.#read(selectedRange()) ?? this.#selected;
    if (!selected || this.#asksForOriginal(selected.range, "copy a link to it")) return;
    void copyLink(new URL(location.href), this.#source.linkTo(selected.range, selected.passage.old === true));
  }

  #asksForOriginal(range: Range, purpose: string): boolean {
    const isTranslated = translatedBlocks(this.#root, range).length > 0;
    if (isTranslated) announce(`Your browser has translated this passage. Show the original to ${purpose}.`);
    return isTranslated;
  }

  #returnToText(): void {
    const block = this.#selected && startOf(this.#selected.range).closest<HTMLElement>("[data-b], tr");
    document.getSelection()?.removeAllRanges();
    if (block && block.tabIndex < 0) block.tabIndex = -1;
    focusInPlace(block);
    this.#toolbar.hide();
  }

  readonly #onComposerFocus = (isInside: boolean): void => {
    if (!isInside) return this.#onChange();
    this.#toolbar.hide();
    if (isAboutWhole()) this.#draft = draftPassage = null;
    const isDrawing = this.#draft && elementOf(this.#draft.commonAncestorContainer)?.closest(FRAME);
    paint("draft", this.#draft && !isDrawing ? [this.#draft] : []);
    setDrawn(this.#markPart(this.#draft) !== null);
  };

  /** Marks the part of a diagram that a range is on, and no other. */
  #markPart(range: Range | null): Element | null {
    const part = range && startOf(range).closest(PART);
    this.#root.querySelector(`${PART}[data-draft]`)?.removeAttribute("data-draft");
    part?.setAttribute("data-draft", "");
    return part;
  }

  readonly #onComposerClose = (isCancelled: boolean): void => {
    const range = isCancelled ? this.#draft : null;
    const diagram = this.#draft && startOf(this.#draft).closest(PART)?.parentElement;
    this.#draft = draftPassage = null;
    paint("draft", []);
    this.#markPart(null);
    if (diagram && isCancelled) focusInPlace(diagram);
    else if (diagram) leaveOnEscape("article.thread", () => focusInPlace(diagram));
    else if (range) document.getSelection()?.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
    else if (this.#read(selectedRange())) document.getSelection()?.removeAllRanges();
    this.#update();
  };
}

/** The document's selection, unless it is empty. */
export function selectedRange(): Range | null {
  const selection = document.getSelection();
  return selection && selection.rangeCount > 0 && !selection.isCollapsed ? selection.getRangeAt(0) : null;
}
