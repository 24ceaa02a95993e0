/**
 * Tells the editor when an input method starts and ends a composition. On Android CodeMirror uses an EditContext, which gets these events instead of
 * the DOM, so listen here and never to `compositionstart` or `compositionend`.
 */
import { type Extension, Facet } from "@codemirror/state";
import { EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";

export interface CompositionObserver {
  /** Nothing is composed yet. This is the last moment to change the text around the caret, which would later break the composition. */
  start?(view: EditorView): void;
  /** The unfinished text changes. */
  update?(view: EditorView): void;
  /** The view has the finished text, and no other composition has started. */
  end?(view: EditorView): void;
}

/** The code of a key that an input method takes. */
export const INPUT_METHOD = 229;

class Compositions {
  #context: EventTarget | null = null;
  /** Whether the observers have yet to hear of an end. */
  #isOpen = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly view: EditorView) {
    // The view makes its EditContext after its plugins, and attaches it only while it is editable.
    queueMicrotask(this.#listen);
  }

  update({ startState, state }: ViewUpdate): void {
    if (startState.facet(EditorView.editable) !== state.facet(EditorView.editable)) queueMicrotask(this.#listen);
  }

  destroy(): void {
    clearTimeout(this.#timer);
    for (const [type, listener] of Object.entries(this.#listeners)) this.#context?.removeEventListener(type, listener);
  }

  readonly start = (): void => {
    this.#isOpen = true;
    this.tell("start");
  };

  readonly end = (): void => {
    if (!this.#isOpen || this.view.compositionStarted) return;
    this.#isOpen = false;
    this.tell("end");
  };

  /** The view has yet to read the text from the DOM, and the same key may start another composition. */
  endSoon(): void {
    this.#isOpen = true;
    this.#timer = setTimeout(this.end);
  }

  tell(event: keyof CompositionObserver): void {
    for (const observer of this.view.state.facet(observers)) observer[event]?.(this.view);
  }

  /** These run after the view's own, which also ends a composition without an event when text is deleted. */
  readonly #listeners = {
    compositionstart: this.start,
    compositionend: this.end,
    textupdate: (): void => (this.view.compositionStarted ? this.tell("update") : this.end()),
  };

  readonly #listen = (): void => {
    this.#context ??= (this.view.contentDOM as { editContext?: EventTarget | null }).editContext ?? null;
    for (const [type, listener] of Object.entries(this.#listeners)) this.#context?.addEventListener(type, listener);
  };
}

const compositions = ViewPlugin.fromClass(Compositions, {
  eventObservers: {
    compositionstart(): void {
      this.start();
    },
    compositionupdate(): void {
      this.tell("update");
    },
    compositionend(): void {
      this.endSoon();
    },
    // A key that follows at once must find the finished text.
    keydown({ keyCode }): void {
      if (keyCode !== INPUT_METHOD) this.end();
    },
  },
});

const observers: Facet<CompositionObserver> = Facet.define({ enables: compositions });

/** Observers are called in the order of their precedence. */
export function observeComposition(observer: CompositionObserver): Extension {
  return observers.of(observer);
}
