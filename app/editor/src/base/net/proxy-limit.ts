/** Names a 413 that came from a proxy, whose limit may be far below ours. `app/src/backend.rs` has the same words. */
import { announce } from "../dom/toast.ts";

export const PROXY_LIMIT =
  "A proxy in front of Quorum refused this as too large. Ask the operator to raise the proxy’s limit on the size of requests (in nginx: client_max_body_size).";

let isReported = false;

/** Reports a proxy's refusal of an operation, whose own errors are JSON. Once a page, because these requests are retried in the background. */
export function reportProxyLimit(response: Response): void {
  if (isReported || response.status !== 413 || response.headers.get("content-type") === "application/json") return;
  isReported = true;
  announce(PROXY_LIMIT);
}
