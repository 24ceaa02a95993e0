/**
 * Leaves links to the browser until the page has hydrated. The router listens earlier, and would change the view under a pending hydration.
 * A page of another build than the server's does the same, so that a link leads to the server's build.
 */

export function holdBackRouter(): void {
  // The router's listener is on the window, which a click reaches after the document.
  document.addEventListener("click", (event) => {
    const isLink = event.target instanceof Element && event.target.closest("a[href]");
    if (isLink && !document.documentElement.matches("[data-hydrated]:not([data-outdated]), [data-offline]")) event.stopPropagation();
  });
}
