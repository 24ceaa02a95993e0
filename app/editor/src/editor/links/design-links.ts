/** Styles references to existing designs as links in the editor. Mod-click follows them. */
import { syntaxTree } from "@codemirror/language";
import { RangeSet, StateEffect, type Extension, type Range } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";

import { DesignCardCache } from "../../markdown/references/cards.ts";
import { DESIGN_LINK_CLASS, showDesignCards } from "../../markdown/references/design-cards.ts";
import { meaningOf } from "../../markdown/references/meaning.ts";
import { designUrl, parseDesignName } from "../../markdown/references/names.ts";

const refreshLinks = StateEffect.define<null>();
const linkMark = Decoration.mark({ class: `cm-link ${DESIGN_LINK_CLASS}` });

/** How long before an unresolved reference is looked up again. */
const RETRY_MS = 60_000;

class DesignLinks {
  decorations: DecorationSet = RangeSet.empty;
  readonly #view: EditorView;
  /** `true` if the design exists, otherwise the time of the last lookup. */
  readonly #known = new Map<number, true | number>();
  #refreshTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #stopCards = showDesignCards();
  #destroyed = false;

  constructor(view: EditorView) {
    this.#view = view;
    this.#build();
  }

  update(update: ViewUpdate): void {
    const stale = update.docChanged || update.viewportChanged || syntaxTree(update.startState) !== syntaxTree(update.state);
    if (update.view.composing) this.decorations = this.decorations.map(update.changes);
    else if (stale || update.transactions.some((tr) => tr.effects.some((effect) => effect.is(refreshLinks)))) this.#build();
  }

  destroy(): void {
    this.#destroyed = true;
    clearTimeout(this.#refreshTimer);
    this.#stopCards();
  }

  #build(): void {
    const { state, visibleRanges } = this.#view;
    const ranges: Range<Decoration>[] = [];
    for (const { from, to } of visibleRanges) {
      syntaxTree(state).iterate({
        from,
        to,
        enter: (node) => {
          // Text inside a link belongs to that link.
          if (node.name === "Link" || node.name === "Image") return false;
          if (node.name === "DesignName" && this.#resolves(state.sliceDoc(node.from, node.to))) ranges.push(linkMark.range(node.from, node.to));
          return undefined;
        },
      });
    }
    this.decorations = Decoration.set(ranges);
  }

  #resolves(name: string): boolean {
    const number = parseDesignName(name, "");
    if (number === null) return false;
    const known = this.#known.get(number);
    // The design may have been created since, or the network may be back.
    if (known === undefined || (known !== true && Date.now() - known > RETRY_MS)) {
      this.#known.set(number, Date.now());
      void meaningOf(number)
        .then((design) => design && DesignCardCache.forTeam(design.team).get(design.number))
        .then((card) => card && this.#markExisting(number));
    }
    return known === true;
  }

  /** Batches the redraw, because many responses arrive together. */
  #markExisting(number: number): void {
    this.#known.set(number, true);
    if (!this.#destroyed) this.#refreshTimer ??= setTimeout(() => this.#refresh());
  }

  #refresh(): void {
    this.#refreshTimer = undefined;
    this.#view.dispatch({ effects: refreshLinks.of(null) });
  }
}

/** Shows the links and their hover cards. */
export const designLinks: Extension = [
  ViewPlugin.fromClass(DesignLinks, { decorations: (plugin) => plugin.decorations }),
  EditorView.domEventHandlers({
    mousedown(event) {
      if (event.button !== 0 || !(event.metaKey || event.ctrlKey) || !(event.target instanceof Element)) return false;
      const number = parseDesignName(event.target.closest(`.${DESIGN_LINK_CLASS}`)?.textContent ?? "", "");
      if (number === null) return false;
      void meaningOf(number).then((design) => design && window.open(designUrl(design.team, design.number), "_blank", "noopener"));
      return true;
    },
  }),
];
