/** A new password gives the session a new cookie. A request that left before the cookie arrived would find the user signed out. */
import type { Operation } from "./rpc.ts";

const RENEWING_OPERATION: `/rpc/${Operation}` = "/rpc/accounts/change_password";

/** Makes requests wait while the password is being changed. Wraps `fetch`, the one place that Rust's and TypeScript's requests both pass. */
export function holdRequestsDuringRenewal(): void {
  const send = window.fetch.bind(window);
  let renewal: Promise<unknown> | null = null;
  window.fetch = (input, init) => {
    if (renewal) return renewal.then(() => window.fetch(input, init));
    const answer = send(input, init);
    const end = (): null => (renewal = null);
    if (input instanceof Request && input.url.endsWith(RENEWING_OPERATION)) renewal = answer.then(end, end);
    return answer;
  };
}
