/** Marks threads' passages in the editor and keeps them in place as the text changes. */
import { RangeSet, StateEffect, StateField, type EditorState, type Extension } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, type DecorationSet, type ViewUpdate } from "@codemirror/view";
import type * as Y from "yjs";

import type { LiveThread } from "../bridge/contract.ts";
import { viewOverlay, baseText, toView } from "../document/base-text.ts";
import { activeThread, threadAnchors, type ThreadAnchor } from "./anchors.ts";
import { decodePosition } from "../document/relative-position.ts";

/** The debounce delay before unresolved passages are looked up again. */
const RESOLVE_MS = 300;

const setPassages = StateEffect.define<{ id: string; from: number; to: number; kind: string; resolved: boolean }[]>();

/** Each thread's passage, resolved from relative positions and then mapped through edits. */
const passages = StateField.define<DecorationSet>({
  create: () => RangeSet.empty,
  update(value, tr) {
    let marks = tr.docChanged ? value.map(tr.changes) : value;
    for (const effect of tr.effects) {
      if (!effect.is(setPassages)) continue;
      marks = Decoration.set(
        effect.value.map((passage) => markOf(passage).range(passage.from, passage.to)),
        true,
      );
    }
    return marks;
  },
  provide: (field) =>
    EditorView.decorations.compute([field, activeThread], (state) => withActive(state.field(field), state.field(activeThread))),
});

function markOf(thread: { id: string; kind: string; resolved: boolean }): Decoration {
  const resolved = thread.resolved ? " cm-thread-resolved" : "";
  // Not inclusive: text typed at an edge is outside, as with the relative positions.
  return Decoration.mark({
    thread: thread.id,
    class: `cm-thread cm-thread-${thread.kind.replace(/\W/g, "")}${resolved}`,
    attributes: { "data-thread": thread.id },
  });
}

function withActive(marks: DecorationSet, active: string): DecorationSet {
  for (const cursor = marks.iter(); cursor.value && active !== ""; cursor.next()) {
    if (cursor.value.spec["thread"] !== active) continue;
    return marks.update({ add: [Decoration.mark({ class: "cm-thread-active" }).range(cursor.from, cursor.to)], sort: true });
  }
  return marks;
}

function* anchorsIn(state: EditorState): Iterable<ThreadAnchor> {
  for (const cursor = state.field(passages).iter(); cursor.value; cursor.next()) {
    if (cursor.from < cursor.to) yield { thread: cursor.value.spec["thread"] as string, from: cursor.from, to: cursor.to };
  }
}

export class ThreadMarks {
  readonly extension: Extension;
  #threads: LiveThread[] = [];
  /** The number of passages whose text has not arrived yet. */
  #missing = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #text: Y.Text;

  constructor(text: Y.Text) {
    this.#text = text;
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
    const found = this.#threads.flatMap((thread) => {
      const from = decodePosition(this.#text, thread.start);
      const to = decodePosition(this.#text, thread.end);
      if (from === null || to === null || from >= to || to > baseText(state).length) return [];
      const [start, end] = [toView(state, from, 1), toView(state, to, -1)];
      // The user's suggestion deletes the whole passage.
      if (start >= end) return [];
      return [{ id: thread.id, kind: thread.kind, resolved: thread.resolved, from: start, to: end }];
    });
    this.#missing = this.#threads.length - found.length;
    view.dispatch({ effects: setPassages.of(found) });
  }

  #onUpdate(update: ViewUpdate): void {
    // A passage loses its mark when its deletion is suggested and then undone.
    if (!update.docChanged || (this.#missing === 0 && update.state.facet(viewOverlay) === null)) return;
    // A thread can arrive before its text. Debounced, so that a burst of updates costs one lookup.
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.resolve(update.view), RESOLVE_MS);
  }
}

const threadTheme = EditorView.baseTheme({
  ".cm-thread": {
    backgroundColor: "var(--mark-open, light-dark(oklch(0.93 0.09 85), oklch(0.38 0.07 85)))",
    borderBlockEnd: "2px solid var(--warning, oklch(0.75 0.15 75))",
    cursor: "pointer",
  },
  // Distinguished by more than colour.
  ".cm-thread-blocking": { borderBlockEnd: "4px double var(--danger, oklch(0.6 0.2 25))" },
  ".cm-thread-praise": { borderBlockEndColor: "var(--success, oklch(0.6 0.15 150))" },
  ".cm-thread-resolved": { backgroundColor: "transparent", borderBlockEnd: "1px dotted var(--border, currentColor)" },
  ".cm-thread-active": { backgroundColor: "var(--mark-active, light-dark(oklch(0.86 0.14 85), oklch(0.48 0.1 85)))" },
});
