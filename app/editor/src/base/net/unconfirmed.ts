/** Waits for the changes that the page shows ahead of the server (`app/src/unconfirmed.rs`), so that a request does not overtake them. */

const MARK = "data-unconfirmed";

export function afterUnconfirmed(): Promise<void> {
  const root = document.documentElement;
  return new Promise((resolve) => {
    const check = (): void => {
      if (root.hasAttribute(MARK)) return;
      observer.disconnect();
      resolve();
    };
    const observer = new MutationObserver(check);
    observer.observe(root, { attributeFilter: [MARK] });
    check();
  });
}
