/** Leaves links to the browser until the page has hydrated. The router listens earlier, and would change the view under a pending hydration. */

export function holdBackRouter(): void {
  // The router's listener is on the window, which a click reaches after the document.
  document.addEventListener("click", (event) => {
    const isLink = event.target instanceof Element && event.target.closest("a[href]");
    if (isLink && !document.documentElement.matches("[data-hydrated], [data-offline]")) event.stopPropagation();
  });
}
