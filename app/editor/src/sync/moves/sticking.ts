/** Which neighbour some text belongs to, for the case that a move takes only one of the two. */

/** Returns -1 for the left neighbour, 1 for the right, and 0 for whole lines or cells. A missing neighbour is the empty string. */
export function sticksTo(left: string, text: string, right: string): -1 | 0 | 1 {
  if (text.startsWith("\n") || text.endsWith("\n") || (left === "|" && text.endsWith("|") && /[^\n]/.test(right))) return 0;
  if (/^\n?$/.test(left) && right !== "") return 1;
  return /[\s|]/.test(left) && /\S/.test(right) ? 1 : -1;
}
