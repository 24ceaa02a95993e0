/** Calls to the server during an import, and what their failures mean for it. */
import { withActor } from "../../base/net/acting.ts";
import { PROXY_LIMIT } from "../../base/net/proxy-limit.ts";
import { type Input, type Operation, type Output, RpcError, retryAfter, rpc } from "../../base/net/rpc.ts";
import type { Work } from "./work.ts";

/** For a rate limit that does not say how long to wait, as a proxy's may not. */
const DEFAULT_WAIT_SECONDS = 5;
/** Nobody watches a longer wait, so the import stops and says when to continue. */
const MAX_WAIT_SECONDS = 120;

/** Calls an operation on the team's archive, and waits out rate limits. */
export function call<Name extends Operation & `archives/${string}`>(
  work: Work,
  name: Name,
  params: Omit<Input<Name>, "team">,
): Promise<Output<Name>> {
  return patiently(work, () => rpc(name, { team: work.team, ...params } as Input<Name>, work.signal));
}

/** Uploads a picture with its exact pixels and returns its address. Fails as `call` does. */
export function upload(work: Work, picture: BodyInit): Promise<string> {
  return patiently(work, async () => {
    let response: Response;
    let body: string;
    try {
      response = await fetch(withActor(`/teams/${work.team}/pictures?exact=true`), { method: "POST", body: picture, signal: work.signal });
      body = await response.text();
    } catch {
      throw new RpcError("offline");
    }
    const { status, headers } = response;
    if (status === 201) return (JSON.parse(body) as { address: string }).address;
    const isOurs = headers.get("content-type")?.startsWith("application/problem+json");
    const message = isOurs ? (JSON.parse(body) as { detail?: string }).detail : undefined;
    throw new RpcError(status === 401 ? "signed-out" : "failed", message, { status, message, retryAfter: retryAfter(response) });
  });
}

/** Returns a sentence if the failure would also meet every other file, or null if it is about one file. */
export function interruptionOf(error: unknown): string | null {
  if (!(error instanceof RpcError)) return null;
  if (error.failure === "offline") return "The server cannot be reached. Check your connection.";
  if (error.failure === "signed-out") return "You are signed out. Sign in from another tab.";
  const { status = 0, retryAfter: seconds = 0 } = error.answer ?? {};
  if (status === 429) return `The server asks for a pause of ${Math.ceil(seconds / 60)} minutes.`;
  return status > 500 ? "The server is not available at the moment." : null;
}

/** Returns the sentence for a call that the server refused or failed at. */
export function causeOf({ answer }: RpcError): string {
  if (answer?.message) return answer.message;
  return answer?.status === 413 ? PROXY_LIMIT : `Something went wrong on the server (status ${answer?.status}).`;
}

async function patiently<T>(work: Work, request: () => Promise<T>): Promise<T> {
  for (;;) {
    work.signal.throwIfAborted();
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof RpcError) || error.answer?.status !== 429 || error.answer.retryAfter > MAX_WAIT_SECONDS) throw error;
      const seconds = error.answer.retryAfter || DEFAULT_WAIT_SECONDS;
      work.waiting(seconds);
      await pause(seconds, work.signal);
    }
  }
}

function pause(seconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, seconds * 1000);
    signal.addEventListener("abort", end);
  });
}
