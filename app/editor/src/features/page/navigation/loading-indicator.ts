/** Marks the page as busy while another page's code or fresh data is loading. */

/** Faster loads show no indicator. */
const DELAY_MS = 300;
const POLL_MS = 100;

let pendingLoads = 0;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Counts a load as started (true) or finished (false). */
export function setLoading(started: boolean): void {
  pendingLoads += started ? 1 : -1;
  clearTimeout(timer);
  if (pendingLoads === 0) setBusy(false);
  else timer = setTimeout(setBusy, DELAY_MS, true);
}

function setBusy(busy: boolean): void {
  document.getElementById("content")?.setAttribute("aria-busy", String(busy));
}

/** Shows the indicator during in-app link navigation. */
export function trackLinkNavigation(): void {
  let poll: ReturnType<typeof setInterval> | undefined;
  const end = (): void => {
    if (poll !== undefined) setLoading(false);
    clearInterval(poll);
    poll = undefined;
  };
  addEventListener("click", (event) => {
    const link = event.target instanceof Element && event.target.closest<HTMLAnchorElement>("a[href]");
    if (!link || event.defaultPrevented) return;
    const from = location.href;
    end();
    setLoading(true);
    poll = setInterval(() => {
      // The browser handles other links and has its own indicator.
      const isLoading = event.defaultPrevented && location.href === from && location.pathname !== link.pathname;
      if (!isLoading) end();
    }, POLL_MS);
  });
}
