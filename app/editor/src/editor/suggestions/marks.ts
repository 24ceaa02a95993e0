/** Marks the suggestions that are not being edited here: removed text is struck through and new text follows it. Of an outdated suggestion, what is left is underlined. */
import { RangeSet, StateEffect, StateField, type EditorState, type Extension, type Range } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { LiveThread, SuggestedEdit } from "../../base/contract/contract.ts";
import { wordDifference } from "../../sync/positions/difference.ts";
import type { SuggestionSender } from "../../sync/suggestions/sender.ts";
import { viewOverlay, baseText, toView } from "../../sync/positions/base-text.ts";
import { decodePosition } from "../../sync/positions/relative-position.ts";
import { activeThread, threadAnchors, type ThreadAnchor } from "../threads/anchors.ts";
import { resolveEdits, isOriginalIntact, type ResolvedEdit } from "../../sync/suggestions/resolved-edits.ts";
import { formatAt, suggestionFormat, suggestionTheme, SuggestedTextWidget, type SuggestionFormat } from "./widget.ts";

/** Throttles rechecking suggestions while the text changes. */
const RESOLVE_MS = 300;

export interface OpenSuggestion {
  id: string;
  /** Whether the current user made it. */
  mine: boolean;
  edits: SuggestedEdit[];
  /** Whether the server has said of these edits that they no longer apply. */
  outdated: boolean;
}

const setMarks = StateEffect.define<Range<Decoration>[]>();

const marksField = StateField.define<DecorationSet>({
  create: () => RangeSet.empty,
  update(value, tr) {
    const shown = tr.docChanged ? value.map(tr.changes) : value;
    return tr.effects.reduce((set, effect) => (effect.is(setMarks) ? Decoration.set(effect.value, true) : set), shown);
  },
  provide: (field) =>
    EditorView.decorations.compute([field, activeThread], (state) => withActive(state.field(field), state.field(activeThread))),
});

const setSpots = StateEffect.define<ThreadAnchor[]>();

/** Where the suggestions without a mark were. A card without an anchor would stay at its old height, beside whatever text moves there. */
const spotsField = StateField.define<ThreadAnchor[]>({
  create: () => [],
  update(value, tr) {
    const spots = value.map(({ thread, from }) => spotAt(thread, tr.changes.mapPos(from, 1)));
    return tr.effects.reduce((all, effect) => (effect.is(setSpots) ? effect.value : all), spots);
  },
});

function spotAt(thread: string, at: number): ThreadAnchor {
  return { thread, from: at, to: at };
}

/** Adds the highlight of the active suggestion. */
function withActive(set: DecorationSet, active: string): DecorationSet {
  if (active === "") return set;
  const add: Range<Decoration>[] = [];
  for (const cursor = set.iter(); cursor.value; cursor.next()) {
    if (cursor.value.spec["thread"] !== active) continue;
    const { tag, text, format = null } = (cursor.value.spec["widget"] as SuggestedTextWidget | undefined) ?? {};
    if (tag && text) add.push(insertionWidget(cursor.from, text, active, true, format));
    else if (cursor.from < cursor.to) add.push(Decoration.mark({ class: "cm-suggest-active" }).range(cursor.from, cursor.to));
  }
  const isPlain = (_from: number, _to: number, { spec }: Decoration) => spec["thread"] !== active || !spec["widget"];
  return set.update({ filter: isPlain, add, sort: true });
}

function insertionWidget(at: number, text: string, thread: string, active: boolean, format: SuggestionFormat | null): Range<Decoration> {
  return Decoration.widget({ widget: new SuggestedTextWidget("ins", text, thread, active, format), thread, inserted: text, side: 1 }).range(at);
}

/** Returns a suggestion's decorations. It is outdated if any edit is, because it can only be accepted whole. */
function decorationsFor(state: EditorState, { id, outdated }: OpenSuggestion, edits: ResolvedEdit[]): Range<Decoration>[] {
  const base = baseText(state);
  const fits = edits.every((edit) => isOriginalIntact(base, edit));
  // The same words in a place where they do not apply are a twin.
  if (fits && outdated) return [];
  const format = state.facet(suggestionFormat);
  const differences = edits.map(({ from, to, original, replacement }) => {
    if (!fits) return { from: Math.min(from, base.length), to: Math.min(to, base.length), insert: "" };
    const differs = wordDifference(original, replacement);
    return { from: from + differs.from, to: from + differs.to, insert: differs.insert };
  });
  return (fits && format ? format.widen(base, differences) : differences).flatMap(({ from, to, insert }) => {
    const start = toView(state, from, 1);
    const end = Math.max(start, toView(state, to, -1));
    const mark = Decoration.mark({
      thread: id,
      inserted: fits ? "" : undefined,
      class: fits ? "cm-suggest-del" : "cm-suggest-outdated",
      attributes: { "data-thread": id, role: fits ? "deletion" : "mark" },
    });
    return [
      ...(start < end ? [mark.range(start, end)] : []),
      ...(insert !== "" ? [insertionWidget(end, insert, id, false, formatAt(state, end))] : []),
    ];
  });
}

function* anchorsIn(state: EditorState): Iterable<ThreadAnchor> {
  for (const cursor = state.field(marksField).iter(); cursor.value; cursor.next()) {
    const { thread, inserted } = cursor.value.spec as { thread: string; inserted: string };
    yield { thread, inserted, from: cursor.from, to: cursor.to };
  }
  yield* state.field(spotsField);
}

export class SuggestionMarks {
  readonly extension: Extension;
  /** In suggesting mode, loads the user's own suggestions into the overlay, which then shows them instead. */
  adoptOwn: ((own: OpenSuggestion[], threads: readonly LiveThread[]) => void) | null = null;
  #threads: LiveThread[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #text: Y.Text;
  readonly #sender: SuggestionSender;

  /** The sender has newer state of the user's own suggestions than the page's list. */
  constructor(text: Y.Text, sender: SuggestionSender) {
    this.#text = text;
    this.#sender = sender;
    this.extension = [
      marksField,
      spotsField,
      threadAnchors.of(anchorsIn),
      ViewPlugin.define(() => ({
        update: (update) => this.#onUpdate(update),
        destroy: () => clearTimeout(this.#timer),
      })),
      suggestionTheme,
    ];
  }

  set(view: EditorView, threads: LiveThread[]): void {
    this.#threads = threads.filter(({ suggestion }) => suggestion);
    this.resolve(view);
  }

  /** Resolves all positions again, after the list, text or mode changed or an undo restored text. */
  resolve(view: EditorView): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // Otherwise a suggestion that was just deleted would be adopted again.
    this.#sender.flush();
    const open = openSuggestions(this.#threads, this.#sender.latest);
    const own = open.filter(({ mine }) => mine);
    this.adoptOwn?.(own, this.#threads);
    const typed = new Set(view.state.facet(viewOverlay)?.drafts.map(({ id }) => id));
    const { state } = view;
    const [ranges, spots]: [Range<Decoration>[], ThreadAnchor[]] = [[], []];
    for (const suggestion of open.filter(({ id }) => !typed.has(id))) {
      const marks = decorationsFor(state, suggestion, resolveEdits(this.#text, suggestion.edits) ?? []);
      ranges.push(...marks);
      if (marks.length === 0) spots.push(...this.#spotOf(state, suggestion));
    }
    const count = ranges.length + spots.length + state.field(marksField).size + state.field(spotsField).length;
    if (count > 0) view.dispatch({ effects: [setMarks.of(ranges), setSpots.of(spots)] });
  }

  /** Prefers the thread's place, because the server gives a deleted passage no positions. */
  #spotOf(state: EditorState, { id, edits }: OpenSuggestion): ThreadAnchor[] {
    const at = decodePosition(this.#text, this.#threads.find((thread) => thread.id === id)?.start || (edits[0]?.start ?? ""));
    return at === null || at > baseText(state).length ? [] : [spotAt(id, toView(state, at, 1))];
  }

  #onUpdate(update: ViewUpdate): void {
    const { state, startState } = update;
    if (state.facet(suggestionFormat) !== startState.facet(suggestionFormat)) queueMicrotask(() => update.view.dom.isConnected && this.resolve(update.view));
    if (!update.docChanged || (this.#threads.length === 0 && this.#sender.latest.size === 0)) return;
    const schedule = () => setTimeout(() => this.resolve(update.view), RESOLVE_MS);
    if (baseText(startState) !== baseText(state)) {
      // Throttled rather than debounced, so that the marks update while others keep typing.
      this.#timer ??= schedule();
    } else {
      // A passage loses its mark when its deletion is suggested and then undone.
      clearTimeout(this.#timer);
      this.#timer = schedule();
    }
  }
}

/** Returns the open suggestions from the page's list, overridden by newer local state. */
export function openSuggestions(threads: readonly LiveThread[], latest: ReadonlyMap<string, SuggestedEdit[]>): OpenSuggestion[] {
  const listed = threads.flatMap(({ id, suggestion }) => {
    if (suggestion?.state !== "open") return [];
    const newer = suggestion.mine ? latest.get(id) : undefined;
    return [{ id, mine: suggestion.mine, edits: newer ?? suggestion.edits, outdated: !newer && suggestion.outdated === true }];
  });
  const ids = new Set(threads.map(({ id }) => id));
  const unlisted = [...latest].filter(([id]) => !ids.has(id)).map(([id, edits]) => ({ id, mine: true, edits, outdated: false }));
  return [...listed, ...unlisted].filter(({ edits }) => edits.length > 0);
}
