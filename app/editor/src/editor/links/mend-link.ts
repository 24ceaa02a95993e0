/** The toolbar at a link whose heading is gone. It offers the most similar heading, and a menu of all. */
import { type EditorState, type Extension, RangeSet, type StateField } from "@codemirror/state";
import { type DecorationSet, EditorView } from "@codemirror/view";

import { createButton } from "../../base/dom/dom.ts";
import { namedHeadings } from "../../markdown/anchors/anchors.ts";
import { byAnchor, decode, slug } from "../../markdown/anchors/fragments.ts";
import { menuButton } from "../controls/toolbar-controls.ts";
import { floatingToolbar, type ToolbarPlace } from "../controls/toolbar.ts";
import { addressOf, linkAround } from "../typing/markers/links.ts";
import { isLinkFieldOpen, linkSpec, openLinkField } from "./link-field.ts";

/** The share of an address's pairs of letters that a heading must have to be offered first. */
const MIN_LIKENESS = 0.5;

function letterPairs(words: string): string[] {
  return words.split("-").flatMap((word) => [...word].map((letter, at, all) => (all[at - 1] ?? "") + letter));
}

/** Returns the anchor that has most of a fragment's letters in their order, and the shorter of two that have as many. */
export function similarAnchor(fragment: string, anchors: readonly string[]): string | undefined {
  const wanted = letterPairs(slug(decode(fragment)));
  const rated = anchors.map((anchor) => {
    const pairs = new Set(letterPairs(anchor));
    return { anchor, likeness: wanted.filter((pair) => pairs.has(pair)).length / wanted.length };
  });
  const similar = rated.filter(({ likeness }) => likeness >= MIN_LIKENESS);
  return similar.sort((a, b) => b.likeness - a.likeness || a.anchor.length - b.anchor.length)[0]?.anchor;
}

function groups(view: EditorView): HTMLElement[][] {
  const link = linkAround(view.state, view.state.selection.main)!;
  const headings = byAnchor(namedHeadings(view.state.doc.toString()).map((heading) => [heading.slug, heading.words]));
  const linkTo = (anchor: string): void => {
    view.focus();
    view.dispatch(linkSpec(view.state, view.state.selection.main, `#${anchor}`));
  };
  const similar = similarAnchor(addressOf(view.state, link), [...headings.keys()]);
  const choices = [...headings].map(([anchor, name]) => ({ name, icon: "heading", run: () => linkTo(anchor) }));
  return [
    similar ? [createButton("cm-bar-button cm-similar-heading", `Link to “${headings.get(similar)}”`, () => linkTo(similar))] : [],
    [
      choices.length > 0
        ? menuButton(view, "Choose a heading", choices)
        : createButton("cm-bar-button", "Change the address", () => openLinkField(view)),
    ],
  ];
}

const style = EditorView.theme({
  ".cm-bar-button.cm-similar-heading": { display: "block", maxInlineSize: "20rem", overflow: "hidden", textOverflow: "ellipsis" },
  '.cm-bar-menu[aria-label="Choose a heading"]': { maxBlockSize: "40dvh", maxInlineSize: "min(24rem, 70vw)", overflow: "hidden auto" },
});

/** `broken` marks the words of the links that lead nowhere. Those with a `data-lost-address` get the toolbar while the caret is in them. */
export function mendLinkBar(broken: StateField<DecorationSet>): Extension {
  const place = (state: EditorState): ToolbarPlace | null => {
    const { main } = state.selection;
    if (!main.empty || state.readOnly || isLinkFieldOpen(state)) return null;
    const mark = RangeSet.iter([state.field(broken)], main.head);
    const lostAddress = mark.value?.spec.attributes["data-lost-address"];
    const link = lostAddress && mark.from < main.head ? linkAround(state, main) : undefined;
    // The marks follow an edit only after a pause.
    const address = link && addressOf(state, link);
    return link && address === lostAddress ? { pos: link.start, above: true, variant: String(address) } : null;
  };
  return [floatingToolbar({ name: "Link without a heading", gap: 6, place, groups }), style];
}
