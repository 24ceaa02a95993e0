/**
 * Prints the text as Read does, in the editor's place.
 *
 * The browser's menu leaves no time for anything asynchronous. So the HTML is then fetched synchronously, and the text's diagrams,
 * formulas and pictures have been loaded beforehand, in a pause.
 */
import type { Extension } from "@codemirror/state";
import { type EditorView, type PluginValue, ViewPlugin, type ViewUpdate } from "@codemirror/view";

import { prepareForPrint } from "../../base/print/printing.ts";
import { isTyping } from "../../base/dom/typing.ts";
import { rpc, rpcSync } from "../../base/net/rpc.ts";
import type { SharedText } from "../../sync/shared-text.ts";
import { PrintedText } from "./printed-text.ts";

/** The wait after opening, and for a pause or the connection. */
const RETRY_MS = 500;
/** The least time between two looks at the whole text. */
const PRELOAD_MS = 3_000;
/** Shorter than the wait of the print key, which then still gets the text. */
const REQUEST_TIMEOUT_MS = 8_000;

/** Roughly what takes time to load: diagrams, the languages of code, and pictures. */
const LOADED_LATE = /(?:```|~~~) *mermaid[\s\S]*?(?:```|~~~|$)|(?:```|~~~) *\w+|!\[[^\]\n]*\]\S*|<img\b[^<>]*/g;
const FORMULA = /\$\$|\$[^\s$][^\n$]*\$/;

/** A proposal's text. A template has no Read, and is printed as Markdown. */
type Source = { proposal: string; shared: SharedText } | null;

class Printer implements PluginValue {
  readonly #view: EditorView;
  readonly #source: Source;
  readonly #printed: PrintedText;
  readonly #abort = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #preloaded = "";

  constructor(view: EditorView, source: Source) {
    this.#view = view;
    this.#source = source;
    this.#printed = new PrintedText(source !== null);
    const { signal } = this.#abort;
    const stopPreparing = prepareForPrint((canWait) => this.#prepare(canWait));
    signal.addEventListener("abort", stopPreparing);
    addEventListener("afterprint", () => this.#printed.element.remove(), { signal });
    this.#schedulePreload(RETRY_MS);
  }

  update({ docChanged }: ViewUpdate): void {
    if (docChanged) this.#schedulePreload(PRELOAD_MS);
  }

  destroy(): void {
    this.#abort.abort();
    clearTimeout(this.#timer);
    this.#printed.destroy();
  }

  /** As in Read, open suggestions are no part of it. */
  get #text(): string {
    return (this.#source?.shared.text ?? this.#view.state.doc).toString();
  }

  /** A synchronous request has no time limit, so none is made over a connection that has stopped answering. */
  get #isOnline(): boolean {
    return navigator.onLine && this.#source?.shared.isConnected === true;
  }

  /** Returns null if the HTML is there already, or the server cannot be reached. */
  #requestFor(text: string): { proposal: string; text: string } | null {
    return this.#source && this.#isOnline && this.#printed.rendered.text !== text ? { proposal: this.#source.proposal, text } : null;
  }

  async #prepare(canWait: boolean): Promise<void> {
    const text = this.#text;
    if (canWait) await this.#fetch(text);
    else this.#fetchSync(text);
    if (this.#abort.signal.aborted) return;
    this.#printed.show(text);
    // The style sheet hides what follows, and cannot hide the editor itself, whose `display` is important.
    this.#view.dom.parentElement?.before(this.#printed.element);
    await this.#printed.finish();
  }

  async #fetch(text: string): Promise<void> {
    const request = this.#requestFor(text);
    const answer = request && (await rpc("proposals/render", request, AbortSignal.timeout(REQUEST_TIMEOUT_MS)).catch(() => null));
    if (answer) this.#printed.rendered = { text, html: answer.html };
  }

  #fetchSync(text: string): void {
    const request = this.#requestFor(text);
    const answer = request && rpcSync("proposals/render", request);
    if (answer) this.#printed.rendered = { text, html: answer.html };
  }

  #schedulePreload(delay: number): void {
    if (this.#source) this.#timer ??= setTimeout(() => void this.#preload(), delay);
  }

  /** Fetches the HTML only if what takes time to load has changed, and builds it only between keys. */
  async #preload(): Promise<void> {
    this.#timer = undefined;
    if (isTyping() || !this.#isOnline) return this.#schedulePreload(RETRY_MS);
    const text = this.#text;
    const wanted = (text.match(LOADED_LATE)?.join("\n") ?? "") + (FORMULA.test(text) ? "$" : "");
    if (wanted === this.#preloaded) return;
    await this.#fetch(text);
    if (this.#abort.signal.aborted || this.#printed.rendered.text !== text) return;
    // What is being printed must not be replaced.
    if (isTyping() || this.#printed.element.isConnected) return this.#schedulePreload(PRELOAD_MS);
    this.#preloaded = wanted;
    this.#printed.show(text);
  }
}

export function printAsRead(source: Source): Extension {
  return ViewPlugin.define((view) => new Printer(view, source));
}
