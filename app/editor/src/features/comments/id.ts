/** Names a new comment, so that the server can recognise a repeated request. */

/** Returns a version 7 UUID (RFC 9562), because drafts that are published together stand in the order of their ids. */
export function newCommentId(): string {
  const time = Date.now().toString(16).padStart(12, "0");
  const digits = Array.from(crypto.getRandomValues(new Uint8Array(18)), (byte) => (byte % 16).toString(16)).join("");
  return `${time.slice(0, 8)}-${time.slice(8)}-7${digits.slice(0, 3)}-8${digits.slice(3, 6)}-${digits.slice(6)}`;
}
