/** Follows the page's form for a new thread. */

const FORM = "#new-thread";

/** Whether the form is open. */
export function hasComposer(): boolean {
  return document.querySelector(FORM) !== null;
}

/** Whether the form stays with its passage when another is chosen, because a replacement has been typed. */
export function keepsPassage(): boolean {
  return document.querySelector(`${FORM}[data-replaced]`) !== null;
}

/** Whether the form is about the whole proposal, although it may have begun on a passage. */
export function isAboutWhole(): boolean {
  return document.querySelector(`${FORM}[data-whole]`) !== null;
}

/** Makes the form name its passage as a part of a diagram. */
export function setDrawn(isDrawn: boolean): void {
  document.querySelector(FORM)?.toggleAttribute("data-drawn", isDrawn);
}

/** Whether the form has the focus. */
export function isComposing(): boolean {
  return document.activeElement?.closest(FORM) != null;
}

export interface ComposerListener {
  /** The focus has moved into or out of the form. */
  onFocus?(isInside: boolean): void;
  /** Called before the next frame, in which the page returns the focus to the Comment button. */
  onClose(isCancelled: boolean): void;
}

/** Watches the form whenever it has had the focus. Returns a cleanup function. */
export function watchComposer(listener: ComposerListener): () => void {
  const abort = new AbortController();
  const options = { capture: true, signal: abort.signal };
  let form: Element | null = null;
  let isSent = false;
  const removal = new MutationObserver(() => {
    if (form?.isConnected) return;
    removal.disconnect();
    form = null;
    listener.onClose(!isSent);
  });
  const onFocus = (): void => {
    const focused = document.activeElement?.closest(FORM);
    if (focused && focused !== form) {
      [form, isSent] = [focused, false];
      removal.observe(document.body, { childList: true, subtree: true });
    }
    if (form) listener.onFocus?.(focused != null);
  };
  addEventListener("focusin", onFocus, options);
  // The form may be older than this text.
  queueMicrotask(() => abort.signal.aborted || onFocus());
  addEventListener("submit", ({ target }) => (isSent ||= form?.contains(target as Node) === true), options);
  return () => {
    abort.abort();
    removal.disconnect();
  };
}
