/** A dialog that fills the window looks like a page, so it gets an entry in the history, and Back closes it. */

/** Returns the function that closes the dialog. Its promise settles when the entry has gone, and another navigation is safe. */
export function closeOnBack(dialog: HTMLDialogElement): () => Promise<void> {
  let hasEntry = true;
  history.pushState(history.state, "");
  const closed = new Promise<void>((resolve) => {
    const onBack = (): void => {
      hasEntry = false;
      dialog.close();
      // The browser restores the scroll position after this event.
      setTimeout(resolve);
    };
    addEventListener("popstate", onBack, { once: true });
  });
  const close = (): Promise<void> => {
    if (hasEntry) history.back();
    hasEntry = false;
    return closed;
  };
  dialog.addEventListener("cancel", (event) => {
    event.preventDefault();
    void close();
  });
  dialog.addEventListener("close", close);
  return close;
}
