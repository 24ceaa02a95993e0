/** Takes a link's `#fragment` through the sign-in. The server never sees it, but its redirect to the sign-in page keeps it (RFC 9110, section 10.2.2). */

/** Moves the fragment into `next`, where every way of signing in reads its target. It must run before the page hydrates. */
export function keepFragmentThroughSignIn(): void {
  const page = new URL(location.href);
  const next = page.searchParams.get("next");
  if (page.pathname !== "/sign-in" || page.hash === "" || next === null || next.includes("#")) return;
  const withFragment = (address: string): string => {
    const url = new URL(address);
    url.searchParams.set("next", next + page.hash);
    url.hash = "";
    return url.href;
  };
  for (const link of document.querySelectorAll<HTMLAnchorElement>("a.provider")) link.href = withFragment(link.href);
  history.replaceState(history.state, "", withFragment(page.href));
}
