/** Continue as: a page stays the sample person as whom it was loaded, and names them in every call and socket. */
import { lastUser } from "../session/last-user.ts";

/** Returns the account of the sample person as whom this page acts in the sample team. */
export function actingAs(): string | undefined {
  return globalThis.document?.documentElement?.dataset["as"];
}

/** Makes an address name who acts. What is stored on this device goes out as the `account` that wrote it, whoever the page is. */
export function withActor(address: string, account = actingAs()): string {
  const isPlayed = account !== undefined && (account === actingAs() || account !== (lastUser()?.account ?? account));
  return isPlayed ? `${address}${address.includes("?") ? "&" : "?"}as=${account}` : address;
}
