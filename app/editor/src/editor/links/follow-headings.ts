/**
 * Keeps the text's own links on their heading while the user renames it.
 *
 * Each key changes only the letters of an address that differ, so two people's edits of one heading merge in its links as they do in the
 * heading. A link that still ends up leading nowhere is offered a heading (`broken-links.ts`).
 */
import { syntaxTree } from "@codemirror/language";
import { Annotation, type ChangeDesc, type ChangeSpec, type EditorState, type Extension, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { SyntaxNode } from "@lezer/common";
import { ySyncAnnotation } from "y-codemirror.next";

import { anchorsIn, findAnchor, type NamedHeading, namedHeadings } from "../../markdown/anchors/anchors.ts";
import { fragmentLinks } from "../../markdown/anchors/fragment-links.ts";
import { byAnchor } from "../../markdown/anchors/fragments.ts";
import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import type { SharedText } from "../../sync/shared-text.ts";
import { difference } from "../../sync/positions/difference.ts";
import { repairs } from "../../sync/undo/undo-steps.ts";
import { followUp } from "../basics/follow-ups.ts";

/** Longer than a held arrow key stays in a line, and shorter than the time from a click to the first letter. */
const CARET_REST_MS = 100;

const followed = Annotation.define<true>();

interface Link {
  /** Where the `#` of its address is. */
  at: number;
  /** What follows the `#`. */
  written: string;
  /** The start of its heading, and the anchor that the heading had when the link was last looked at. */
  heading: number;
  anchor: string;
}

/** What one pass over the text has found. It is kept from key to key while the user types in headings. */
interface Index {
  headings: NamedHeading[];
  links: Link[];
}

export class HeadingFollower {
  #index: Index | null = null;
  #isDue = false;

  /** Reads the text ahead of the first key in a heading, which would otherwise wait for that. */
  prepare(state: EditorState): void {
    if (headingAt(state, state.selection.main.head)) this.#index ??= indexOf(state);
  }

  /** Takes every transaction. Only the user's own edits are followed, because a colleague's editor follows theirs. */
  after(tr: Transaction, isOwn: boolean): void {
    if (!tr.docChanged || tr.annotation(followed)) return;
    const edited = isOwn ? editedHeadings(tr) : [];
    if (edited.length > 0) this.#index ??= indexOf(tr.startState);
    // A link whose heading has no words just now could not be found again.
    else if (isOwn || !this.#isDue) this.#index = null;
    if (!this.#index?.links.length) return;
    this.#map(tr.changes);
    for (const { from, to } of edited) {
      const others = this.#index.headings.filter(({ at }) => at !== from);
      const own = namedHeadings(tr.state.sliceDoc(from, to)).filter(({ slug }) => slug !== "");
      this.#index.headings = [...others, ...own.map((heading) => ({ ...heading, at: from }))].sort((a, b) => a.at - b.at);
      this.#isDue = true;
    }
  }

  /** Returns the edit that leads the links to their headings again, which must be dispatched. It joins the last step of Undo. */
  follow(state: EditorState): Transaction | null {
    if (!this.#index || !this.#isDue) return null;
    const { headings, links } = this.#index;
    const anchors = anchorsByStart(headings);
    const edits: ChangeSpec[] = [];
    for (const link of links) {
      const anchor = anchors.get(link.heading) ?? link.anchor;
      if (anchor === link.anchor || state.sliceDoc(link.at, link.at + 1 + link.written.length) !== `#${link.written}`) continue;
      const { from, to, insert } = difference(link.written, anchor);
      edits.push({ from: link.at + 1 + from, to: link.at + 1 + to, insert });
      Object.assign(link, { anchor, written: anchor });
    }
    this.#isDue = links.some(({ heading }) => !anchors.has(heading));
    const changes = state.changes(edits);
    if (changes.empty) return null;
    this.#map(changes);
    return state.update({ changes, annotations: [repairs.of(true), followed.of(true)], filter: false });
  }

  #map(changes: ChangeDesc): void {
    for (const heading of this.#index?.headings ?? []) heading.at = changes.mapPos(heading.at, -1);
    for (const link of this.#index?.links ?? []) {
      link.at = changes.mapPos(link.at, 1);
      link.heading = changes.mapPos(link.heading, -1);
    }
  }
}

function anchorsByStart(headings: readonly NamedHeading[]): Map<number, string> {
  return new Map(Array.from(byAnchor(headings.map(({ slug, at }) => [slug, at])), ([anchor, at]) => [at, anchor]));
}

function indexOf(state: EditorState): Index {
  const text = state.doc.toString();
  const found = fragmentLinks(text).filter(({ at }) => syntaxTree(state).resolveInner(at, 1).name !== "CodeText");
  if (found.length === 0) return { headings: [], links: [] };
  const headings = namedHeadings(text);
  const [targets, anchors] = [anchorsIn(text, headings), anchorsByStart(headings)];
  const links = found.flatMap(({ at, written }) => {
    // `#top` is the top of the page, and not the heading that stands there.
    const heading = /^top$/i.test(written) && !targets.has("top") ? undefined : findAnchor(targets, `#${written}`);
    const anchor = anchors.get(heading ?? -1);
    return heading === undefined || anchor === undefined ? [] : [{ at, written, heading, anchor }];
  });
  return { headings, links };
}

/** Returns the lines of the heading at a position. Most lines are ruled out without a look at the tree. */
function headingAt(state: EditorState, at: number): TextRange | null {
  const line = state.doc.lineAt(at);
  if (!/^ {0,3}#/.test(line.text) && !/^(==|--)/.test(state.sliceDoc(line.to + 1, line.to + 3))) return null;
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(line.to, -1);
  while (node && !/^(ATX|Setext)Heading/.test(node.name)) node = node.parent;
  return node && { from: state.doc.lineAt(node.from).from, to: node.to };
}

/** Returns the headings that an edit changes, in the new text. An edit of whole lines is no renaming: a section that is cut may be pasted again. */
function editedHeadings({ changes, startState, state }: Transaction): TextRange[] {
  const found: TextRange[] = [];
  let isWithinLines = true;
  changes.iterChanges((from, to, at, _end, inserted) => {
    isWithinLines &&= inserted.lines === 1 && to <= startState.doc.lineAt(from).to;
    const heading = isWithinLines && headingAt(state, at);
    if (heading) found.push(heading);
  });
  return isWithinLines ? found : [];
}

export function followHeadings(shared: SharedText): Extension {
  const follower = new HeadingFollower();
  let timer: ReturnType<typeof setTimeout> | undefined;
  // A suggestion for a link could be accepted without the one for its heading.
  const isWriting = (state: EditorState): boolean => shared.mode === "writing" && !state.readOnly;
  return [
    followUp.of((transactions, view) => {
      const state = transactions.at(-1)?.state ?? view.state;
      for (const tr of transactions) follower.after(tr, isWriting(state) && tr.annotation(Transaction.userEvent) !== undefined);
      // Yjs would not get an edit that comes with its own, and any other change during a composition breaks the input method.
      const mustWait = transactions.some((tr) => tr.annotation(ySyncAnnotation)) || view.compositionStarted;
      return isWriting(state) && !mustWait ? follower.follow(state) : null;
    }),
    EditorView.updateListener.of(({ view, state, docChanged, selectionSet }) => {
      if (docChanged || !selectionSet || !isWriting(state)) return;
      clearTimeout(timer);
      timer = setTimeout(() => follower.prepare(view.state), CARET_REST_MS);
    }),
  ];
}
