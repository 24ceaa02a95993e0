/** Small choices that this browser remembers. Where storage is refused, they last as long as the page. */

const unstored = new Map<string, string>();

/** Keeps a value under a key. Never for users' text, which must go when they sign out. */
export function remember(key: string, value: string): void {
  try {
    localStorage.setItem(`quorum-${key}`, value);
  } catch {
    unstored.set(key, value);
  }
}

/** Returns an empty string if nothing is remembered. */
export function recall(key: string): string {
  try {
    return unstored.get(key) ?? localStorage.getItem(`quorum-${key}`) ?? "";
  } catch {
    return "";
  }
}
