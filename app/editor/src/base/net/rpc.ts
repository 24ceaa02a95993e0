/** Calls operations (`crates/api`) with the browser's session. */
import type { Variants } from "../contract/variants.ts";
import type { AppError, Operations } from "../contract/generated.ts";
import { withActor } from "./acting.ts";
import { BUILD_HEADER, compareBuilds, pageBuild } from "./build.ts";
import { reportProxyLimit } from "./proxy-limit.ts";

/** The failure causes that matter to the user. */
export type RpcFailure = "offline" | "signed-out" | "failed";

/** What the server answered to a call that failed. */
export interface FailedAnswer {
  status: number;
  /** The server's sentence, if it gave one. */
  message?: string;
  /** The stable code of a conflict, such as `path-taken`. */
  code?: string;
  /** The seconds that `Retry-After` asks to wait, or 0. */
  retryAfter: number;
}

export class RpcError extends Error {
  /** `reason` is the server's sentence about input or a state that it refused. */
  constructor(
    readonly failure: RpcFailure,
    readonly reason?: string,
    readonly answer?: FailedAnswer,
  ) {
    super(failure);
  }
}

/** The address of an operation, below `/rpc/`. */
export type Operation = keyof Operations;
export type Input<Name extends Operation> = Operations[Name]["input"];
export type Output<Name extends Operation> = Operations[Name]["output"];

/** An input that is sent as a form. The type remembers the input, so that `rpc` can check it. */
export type Form<Fields> = URLSearchParams & { readonly fields: Fields };

export const toForm = <Fields extends Record<string, string>>(fields: Fields): Form<Fields> => new URLSearchParams(fields) as Form<Fields>;

/**
 * Calls an operation. A `Form` is sent as a form, and other input as JSON. With `keepalive` the request
 * may outlive the page. `account` is who acts, if that is not who the page is.
 */
export async function rpc<Name extends Operation>(name: Name, params: Input<Name> | Form<Input<Name>>, signal?: AbortSignal, keepalive = false, account?: string): Promise<Output<Name>> {
  const form = params instanceof URLSearchParams;
  const headers = { accept: "application/json", "content-type": form ? "application/x-www-form-urlencoded" : "application/json", [BUILD_HEADER]: pageBuild() };
  let response: Response;
  try {
    response = await fetch(withActor(`/rpc/${name}`, account), { method: "POST", headers, body: form ? params : JSON.stringify(params), signal: signal ?? null, keepalive });
    compareBuilds(response.headers.get(BUILD_HEADER));
    if (response.ok) return (await response.json()) as Output<Name>;
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new RpcError("offline");
  }
  reportProxyLimit(response);
  const answer = await readFailure(response);
  throw new RpcError(response.status === 401 ? "signed-out" : "failed", [403, 409, 422].includes(response.status) ? answer.message : undefined, answer);
}

/** Returns the seconds that a response asks to wait, or 0. */
export function retryAfter(response: Response): number {
  return Number(response.headers.get("retry-after")) || 0;
}

/** Reads an `AppError`, whose one variant holds a sentence or fields. */
export async function readFailure(response: Response): Promise<FailedAnswer> {
  const error: unknown = await response.json().catch(() => null);
  const [content] = typeof error === "object" && error ? (Object.values(error) as (string | Variants<AppError>["conflict"] | null)[]) : [];
  const { message, code } = typeof content === "string" ? { message: content, code: undefined } : (content ?? {});
  return { status: response.status, message, code, retryAfter: retryAfter(response) };
}
