/** Marks threads' passages in the editor and keeps them in place as the text changes. */
import { RangeSet, StateEffect, StateField, type EditorState, type Extension } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { LiveThread } from "../../base/contract/contract.ts";
import type { Moves } from "../../sync/moves/moves.ts";
import { viewOverlay, baseText, toView } from "../../sync/positions/base-text.ts";
import { activeThread, threadAnchors, type ThreadAnchor } from "./anchors.ts";
import { decodePosition } from "../../sync/positions/relative-position.ts";
import { Edit, type FollowedRange } from "./follow.ts";
import { lookOf, type Look } from "../../embeds/marks/highlights.ts";

/** The debounce delay before unresolved passages are looked up again. */
const RESOLVE_MS = 300;

interface Passage extends FollowedRange {
  thread: string;
  look: Look;
  mark: Decoration;
}

const setPassages = StateEffect.define<Passage[]>();

/** Each thread's passage, resolved from relative positions and then followed through edits. */
const passages = StateField.define<{ all: Passage[]; marks: DecorationSet }>({
  create: () => ({ all: [], marks: RangeSet.empty }),
  update(value, tr) {
    const set = tr.effects.findLast((effect) => effect.is(setPassages));
    if (set) return withMarks(set.value);
    if (!tr.docChanged || value.all.length === 0) return value;
    const edit = new Edit(tr.changes, tr.startState.doc);
    const all = value.all.map((passage) => ({ thread: passage.thread, look: passage.look, mark: passage.mark, ...edit.follow(passage) }));
    // Most keys touch no passage, and mapping the marks is cheaper than building them.
    const isTouched = value.all.some(({ from, to }, at) => tr.changes.touchesRange(from, to) || to - from !== all[at]!.to - all[at]!.from);
    return isTouched ? withMarks(all) : { all, marks: value.marks.map(tr.changes) };
  },
  provide: (field) =>
    EditorView.decorations.compute([field, activeThread], (state) => withActive(state.field(field).marks, state.field(activeThread))),
});

function withMarks(all: Passage[]): { all: Passage[]; marks: DecorationSet } {
  return { all, marks: Decoration.set(all.flatMap(({ mark, from, to }) => (from < to ? [mark.range(from, to)] : [])), true) };
}

function markOf(thread: { id: string; kind: string; resolved: boolean }): Decoration {
  const resolved = thread.resolved ? " cm-thread-resolved" : "";
  // Not inclusive: text typed at an edge is outside, as with the relative positions.
  return Decoration.mark({
    thread: thread.id,
    class: `cm-thread cm-thread-${thread.kind.replace(/\W/g, "")}${resolved}`,
    attributes: { "data-thread": thread.id, role: "mark", "aria-description": "Has a comment. Press Alt Enter to read it." },
  });
}

function withActive(marks: DecorationSet, active: string): DecorationSet {
  for (const cursor = marks.iter(); cursor.value && active !== ""; cursor.next()) {
    if (cursor.value.spec["thread"] !== active) continue;
    return marks.update({ add: [Decoration.mark({ class: "cm-thread-active" }).range(cursor.from, cursor.to)], sort: true });
  }
  return marks;
}

function anchorsIn(state: EditorState): Iterable<ThreadAnchor> {
  return state.field(passages).all;
}

export class ThreadMarks {
  readonly extension: Extension;
  #threads: LiveThread[] = [];
  /** The number of passages whose text has not arrived yet. */
  #missing = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #text: Y.Text;
  readonly #onResolved: () => void;

  constructor(text: Y.Text, onResolved: () => void = () => undefined, private readonly moves?: Moves) {
    this.#text = text;
    this.#onResolved = onResolved;
    this.extension = [
      passages,
      threadAnchors.of(anchorsIn),
      ViewPlugin.define(() => ({
        update: (update) => this.#onUpdate(update),
        destroy: () => clearTimeout(this.#timer),
      })),
      threadTheme,
    ];
  }

  set(view: EditorView, threads: LiveThread[]): void {
    // Open suggestions are marked by `suggestions/marks.ts` instead.
    this.#threads = threads.filter((thread) => thread.suggestion?.state !== "open");
    this.resolve(view);
  }

  /** Resolves all passages again, after the list changed, the text arrived or an undo restored text. */
  resolve(view: EditorView): void {
    const { state } = view;
    const followed = new Map(state.field(passages).all.map((passage) => [passage.thread, passage]));
    const found = this.#threads.flatMap((thread) => {
      const range = chooseRange(this.#anchored(state, thread), followed.get(thread.id));
      return range ? [{ ...range, thread: thread.id, look: lookOf(thread), mark: markOf(thread) }] : [];
    });
    this.#missing = this.#threads.length - found.length;
    view.dispatch({ effects: setPassages.of(found) });
    this.#onResolved();
  }

  /** Returns null if the anchors' text has not arrived yet. */
  #anchored(state: EditorState, thread: LiveThread): FollowedRange | null {
    // The server moves the anchors too, a moment later.
    const { from, to } = this.moves?.movedRange(thread.start, thread.end) ?? {
      from: decodePosition(this.#text, thread.start),
      to: decodePosition(this.#text, thread.end),
    };
    const { length } = baseText(state);
    if (from === null || to === null || length === 0 || Math.max(from, to) > length) return null;
    const end = toView(state, Math.max(from, to), -1);
    return { from: Math.min(toView(state, from, 1), end), to: end };
  }

  #onUpdate(update: ViewUpdate): void {
    // A passage loses its mark when its deletion is suggested and then undone.
    if (!update.docChanged || (this.#missing === 0 && update.state.facet(viewOverlay) === null)) return;
    // A thread can arrive before its text. Debounced, so that a burst of updates costs one lookup.
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.resolve(update.view), RESOLVE_MS);
  }
}

/** Anchors cannot follow a passage that was retyped, so what the editor has seen of that wins. */
function chooseRange(anchored: FollowedRange | null, followed: FollowedRange | undefined): FollowedRange | null {
  if (!anchored || !followed) return anchored;
  const isPart = followed.rewritten && followed.from <= anchored.from && anchored.to <= followed.to;
  const isGone = anchored.from === anchored.to && (followed.from < followed.to || followed.rewritten);
  return isPart || isGone ? followed : anchored;
}

const threadTheme = EditorView.baseTheme({
  ".cm-thread": { backgroundColor: "var(--passage-open)", textUnderlineOffset: "4px", cursor: "pointer" },
  ".cm-thread-blocking": { textDecoration: "var(--blocking-line)" },
  ".cm-thread-resolved": { backgroundColor: "transparent", textDecoration: "var(--resolved-line)" },
  ".cm-thread-active": { backgroundColor: "var(--passage-active)" },
});
