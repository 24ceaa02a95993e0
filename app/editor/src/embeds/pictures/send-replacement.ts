/** The requests that replace a picture, and what the person is told if they fail. */
import { rpc, RpcError } from "../../base/net/rpc.ts";
import { announce } from "../../base/dom/toast.ts";
import { UploadError, uploadPicture } from "./send-picture.ts";

const FAILURES = {
  offline: "Pictures cannot be replaced while you are offline. Try again when you are connected.",
  "signed-out": "You are signed out. Sign in from another tab, then try again.",
  failed: "This picture could not be replaced. Try again in a moment.",
} as const;

/** Uploads a file and hands its URL to `apply`. Meanwhile `shown`, the old picture, looks busy. A failure is reported as a toast. */
export async function uploadReplacement(shown: Element | null, file: File, apply: (url: string) => Promise<void> | void): Promise<void> {
  if (shown?.ariaBusy) return;
  shown?.setAttribute("aria-busy", "true");
  announce(`Uploading ${file.name}`, "aside");
  try {
    await apply(await uploadPicture(file, { exact: true }));
  } catch (error) {
    if (error instanceof RpcError) announce(error.reason ?? FAILURES[error.failure]);
    else announce(error instanceof UploadError ? error.message : FAILURES.failed);
  } finally {
    shown?.removeAttribute("aria-busy");
  }
}

/**
 * Makes `address`, a key or an upload's URL, mean another picture in the page's design. Without a proposal, the server opens one. Returns the path of the
 * proposal that has the change.
 */
export async function replaceOnServer(proposal: string | null, address: string, picture: string): Promise<string> {
  const [design, team, number] = /^\/teams\/([^/]+)\/designs\/(\d+)/.exec(location.pathname) ?? [];
  const changed = await rpc("pictures/replace", { team: team!, number: Number(number), proposal, address, picture });
  return `${design}/proposals/${changed}`;
}
