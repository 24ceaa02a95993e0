/** Marks the links in sight that lead nowhere, once typing pauses. */
import { syntaxTree } from "@codemirror/language";
import { type EditorState, type Extension, Prec, RangeSet, type Text } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { type Anchors, anchorsIn, findAnchor } from "../../markdown/anchors/anchors.ts";
import { type Definitions, definitionsIn } from "../../markdown/elements/definitions.ts";
import { addressAt, designFile, resolveAddress } from "../preview/open-link.ts";
import { isFilePath, isMissingFile, NO_ADDRESS, NO_FILE, NO_HEADING } from "../../markdown/references/broken-links.ts";

/** Longer than the gaps between keys, so that a half-typed address is not marked and typing never waits for a check. */
const PAUSE_MS = 600;

/** What takes a pass over the whole text, and is therefore read only if a link needs it. */
const read = new WeakMap<Text, { anchors?: Anchors; definitions?: Definitions }>();

function readOf(doc: Text): NonNullable<ReturnType<typeof read.get>> {
  return read.get(doc) ?? read.set(doc, {}).get(doc)!;
}

/** Returns why a link leads nowhere, or null if it works. */
async function whyBroken(state: EditorState, address: string): Promise<string | null> {
  if (address.startsWith("#")) {
    const known = readOf(state.doc);
    known.anchors ??= anchorsIn(state.doc.toString());
    return findAnchor(known.anchors, address) === undefined ? NO_HEADING : null;
  }
  if (resolveAddress(address, null) === null) return NO_ADDRESS;
  const file = isFilePath(address) ? await state.facet(designFile)[0]?.() : undefined;
  if (file === null) return NO_FILE;
  return (await isMissingFile(new URL(resolveAddress(address, file ?? null) ?? location.href))) ? NO_FILE : null;
}

function linksInSight({ state, visibleRanges }: EditorView): { from: number; to: number; address: string }[] {
  const links: ReturnType<typeof linksInSight> = [];
  const known = readOf(state.doc);
  const definitions = (): Definitions => {
    known.definitions ??= definitionsIn(state.doc.toString());
    return known.definitions;
  };
  for (const range of visibleRanges) {
    syntaxTree(state).iterate({
      ...range,
      enter: ({ name, node }) => {
        const [open, close, parenthesis] = name === "Link" ? node.getChildren("LinkMark") : [];
        if (!open || !close || open.to === close.from) return;
        const address = addressAt(state, open.to, definitions);
        // Words in brackets are no link unless they are defined.
        if (address !== "" || parenthesis || node.getChild("LinkLabel")) links.push({ from: open.to, to: close.from, address });
      },
    });
  }
  return links;
}

class BrokenLinks {
  decorations: DecorationSet = Decoration.none;
  readonly #view: EditorView;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(view: EditorView) {
    this.#view = view;
    queueMicrotask(() => void this.#mark());
  }

  update({ changes, docChanged, viewportChanged, state, startState }: ViewUpdate): void {
    this.decorations = this.decorations.map(changes);
    if (docChanged || viewportChanged || syntaxTree(state) !== syntaxTree(startState)) this.#schedule();
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#mark(), PAUSE_MS);
  }

  async #mark(): Promise<void> {
    const view = this.#view;
    const [{ state }, links] = [view, linksInSight(view)];
    const reasons = await Promise.all(links.map(({ address }) => whyBroken(state, address)));
    if (view.state.doc !== state.doc || !view.dom.isConnected) return;
    // Changing the DOM during composition breaks the input method.
    if (view.composing) return this.#schedule();
    const marks = links.flatMap(({ from, to }, n) => {
      const title = reasons[n];
      return title ? [Decoration.mark({ class: "cm-broken-link", attributes: { title } }).range(from, to)] : [];
    });
    const found = Decoration.set(marks, true);
    if (RangeSet.eq([found], [this.decorations])) return;
    this.decorations = found;
    view.dispatch({});
  }
}

/** The mark is innermost, so that its colour and its title win. */
export const brokenLinks: Extension = [
  Prec.highest(ViewPlugin.fromClass(BrokenLinks, { decorations: (plugin) => plugin.decorations })),
  EditorView.theme({
    ".cm-link:has(.cm-broken-link)": { textDecoration: "none" },
    ".cm-broken-link": { textDecoration: "underline dashed var(--danger) 1px", textUnderlineOffset: "3px" },
    ".cm-broken-link, .cm-broken-link *": { color: "var(--text)" },
  }),
];
