/** Enables commenting on a comparison, on both the new text and the removed text. */
import type { Emit, ReaderHandle } from "../bridge/contract.ts";
import { revealTarget } from "../page/link-targets.ts";
import { enhance } from "./enhance.ts";
import { SourceMap, type SourceRange } from "./runs.ts";
import { trackSelection } from "./selection.ts";

/** Enhances a server-rendered comparison. It reports selections but does not mark threads. */
export function openComparison(root: HTMLElement, emit: Emit): ReaderHandle {
  let texts: ComparisonSource | null = null;
  const stops = [enhance(root, () => (texts = null)), trackSelection(root, () => (texts ??= new ComparisonSource(root)), emit)];
  revealTarget();
  const nothing = () => undefined;
  const destroy = () => stops.forEach((stop) => stop());
  return { setThreads: nothing, setActiveThread: nothing, scrollToThread: nothing, destroy };
}

/** A selection refers to the new text if it contains any, otherwise to the old text. */
class ComparisonSource {
  readonly #new: SourceMap;
  readonly #old: SourceMap;
  /** Selects the gutter cells with line numbers and signs. */
  readonly #gutter: string;

  constructor(root: HTMLElement) {
    this.#new = new SourceMap(root, (element) => !isOld(element));
    this.#old = new SourceMap(root, isOld);
    this.#gutter = root.matches(".diff-source") ? ", td:not([data-s])" : "";
  }

  sourceOf(range: Range): (SourceRange & { old?: boolean }) | null {
    const old = this.#oldRange(range);
    return old ? { ...old, old: true } : this.#new.sourceOf(range);
  }

  quoteOf(range: Range): string {
    return this.#new.quoteOf(range, `${this.#oldRange(range) ? ", ins, tr.ins" : ", del, tr.del"}, .diff-note${this.#gutter}`);
  }

  #oldRange(range: Range): SourceRange | null {
    return this.#new.textRangeOf(range) ? null : this.#old.textRangeOf(range);
  }
}

function isOld(element: Element): boolean {
  return element.closest("del, tr.del") !== null;
}
