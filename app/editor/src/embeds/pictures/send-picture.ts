/** The picture upload request. */
import { withActor } from "../../base/net/acting.ts";
import { isPictureUrl } from "../../markdown/elements/picture-address.ts";
import { PROXY_LIMIT } from "../../base/net/proxy-limit.ts";
import { fitPicture, MAX_BYTES } from "./fit-picture.ts";

const TOO_LARGE = "This picture is larger than 5 MB. Make it smaller, or save it as a JPEG, and try again.";
const UNREADABLE = "The browser did not hand over this picture. Save it as a file, and add that.";
const OFFLINE = "Pictures cannot be uploaded while you are offline. Keep writing, and try again when you are connected.";
const UNKNOWN = "This picture could not be uploaded. Try again in a moment.";

/** A failed upload, with a message for the user. */
export class UploadError extends Error {
  constructor(
    message: string,
    readonly retryable: boolean,
  ) {
    super(message);
  }
}

/** How a file is uploaded. */
export interface UploadOptions {
  /** Receives the fraction sent. */
  onProgress?: (share: number) => void;
  signal?: AbortSignal;
  /** Keeps a JPEG's pixels exactly. */
  exact?: boolean;
  /** Keeps the picture private until a comment with it is sent. */
  isForComment?: boolean;
}

/** Uploads a file for the current team, made smaller if it must be, and returns its URL. */
export async function uploadPicture(chosen: Blob, { onProgress, signal, exact, isForComment }: UploadOptions): Promise<string> {
  const file = exact ? chosen : await fitPicture(chosen);
  if (!file || file.size > MAX_BYTES) throw new UploadError(file ? TOO_LARGE : UNREADABLE, false);
  signal?.throwIfAborted();
  return new Promise((resolve, reject) => {
    // Unlike `fetch`, XHR reports upload progress.
    const request = new XMLHttpRequest();
    const team = /^\/teams\/[^/]+/.exec(location.pathname)?.[0] ?? "";
    request.open("POST", withActor(`${team}/pictures${exact ? "?exact=true" : isForComment ? "?comment=true" : ""}`));
    request.upload.onprogress = ({ loaded, total }) => onProgress?.(total > 0 ? loaded / total : 0);
    request.onload = () => {
      const url = request.status === 201 ? parseUrl(request.responseText) : null;
      if (url !== null) resolve(url);
      else reject(toUploadError(request.status, request.getResponseHeader("content-type") ?? "", request.responseText));
    };
    request.onerror = () => reject(new UploadError(OFFLINE, true));
    signal?.addEventListener("abort", () => request.abort());
    request.send(file);
  });
}

function parseUrl(response: string): string | null {
  const url: unknown = (JSON.parse(response) as { address?: unknown }).address;
  return typeof url === "string" && isPictureUrl(url) ? url : null;
}

/** Converts an error response to an `UploadError`. */
export function toUploadError(status: number, type: string, response: string): UploadError {
  const retryable = status === 401 || status === 429 || status >= 500;
  if (status === 401) return new UploadError("You are signed out. Sign in from another tab, then try again.", retryable);
  if (status === 413 && !type.startsWith("application/problem+json")) {
    // The server refuses an announced length in plain text, as some proxies do. A proxy's limit can be raised, so trying again may help.
    return response.includes("larger than the limit of 5 MB") ? new UploadError(TOO_LARGE, false) : new UploadError(PROXY_LIMIT, true);
  }
  if (!type.startsWith("application/problem+json")) return new UploadError(UNKNOWN, true);
  return new UploadError((JSON.parse(response) as { detail?: string }).detail ?? UNKNOWN, retryable);
}
