/** Takes the one-time code from the link that the server prints. The code is in the fragment, which no request carries. */

const PREFIX = "#code=";
const KEY = "set-up code";

/** Moves the code from the address into its field. It must run on every page and first, because redirects pass an old link's fragment on. */
export function takeSetUpCode(): void {
  take();
  // A newer link that is pasted into the same tab loads nothing.
  addEventListener("hashchange", take);
}

function take(): void {
  const linked = location.hash.startsWith(PREFIX) ? location.hash.slice(PREFIX.length) : null;
  if (linked !== null) history.replaceState(history.state, "", location.pathname + location.search);
  const place = document.querySelector<HTMLElement>(".set-up-code");
  const field = place?.querySelector("input");
  if (!place || !field) return;
  const code = keepThroughReload(linked);
  if (code) field.value = code;
  place.dataset["from"] = code ? "link" : "person";
}

/** Returns the link's code, or else the one that this tab had before it was loaded again. */
function keepThroughReload(linked: string | null): string | null {
  try {
    if (linked !== null) sessionStorage.setItem(KEY, linked);
    return sessionStorage.getItem(KEY);
  } catch {
    return linked;
  }
}
