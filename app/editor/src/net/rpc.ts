/** Calls operations (`crates/api`) with the browser's session. */
import { reportProxyLimit } from "./proxy-limit.ts";

/** The failure causes that matter to the user. */
export type RpcFailure = "offline" | "signed-out" | "failed";

export class RpcError extends Error {
  /** `reason` is the server's sentence about input or a state that it refused. */
  constructor(
    readonly failure: RpcFailure,
    readonly reason?: string,
  ) {
    super(failure);
  }
}

export interface Page<T> {
  items: T[];
  /** Pass as `after` to get the next page. Null on the last page. */
  next: string | null;
}

/**
 * Calls an operation. `URLSearchParams` are sent as a form and objects as JSON. With `keepalive` the request
 * may outlive the page.
 */
export async function rpc<T>(name: string, params: URLSearchParams | object, signal?: AbortSignal, keepalive = false): Promise<T> {
  const form = params instanceof URLSearchParams;
  const headers = { accept: "application/json", "content-type": form ? "application/x-www-form-urlencoded" : "application/json" };
  let response: Response;
  try {
    response = await fetch(`/rpc/${name}`, { method: "POST", headers, body: form ? params : JSON.stringify(params), signal: signal ?? null, keepalive });
    if (response.ok) return (await response.json()) as T;
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new RpcError("offline");
  }
  reportProxyLimit(response);
  throw new RpcError(response.status === 401 ? "signed-out" : "failed", await reasonOf(response));
}

/** Reads `AppError` in `crates/model/src/error.rs`. */
async function reasonOf(response: Response): Promise<string | undefined> {
  if (![403, 409, 422].includes(response.status)) return undefined;
  const error = (await response.json().catch(() => null)) as { forbidden?: string; invalid?: { message: string }; conflict?: { message: string } } | null;
  return error?.forbidden ?? (error?.invalid ?? error?.conflict)?.message;
}
