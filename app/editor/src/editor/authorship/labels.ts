/** Labels for the authorship card. */
import type { Person } from "../../base/contract/generated.ts";
import type { AuthorShare } from "./request.ts";

export function describeOrigin({ how }: AuthorShare): string {
  if (typeof how === "object") return `accepted it from a suggestion by ${signature(how.suggested)}`;
  switch (how) {
    case "wrote":
      return "wrote it";
    case "brought":
      return "imported it from a file or template";
    case "put_back":
      return "restored it from an earlier text, which someone else may have written";
    case "accepted":
      return "it was there before this proposal, or was merged since";
    default:
      return "it is not on the server yet, or its author’s account no longer exists";
  }
}

export function authorName({ who, how }: AuthorShare): string {
  if (who) return signature(who);
  return how === "accepted" ? "The accepted text" : "Unknown";
}

/** Returns "Ada", or "Ada (via laptop agent)". */
function signature({ name, via }: Person): string {
  return via ? `${name} (via ${via})` : name;
}

/** Returns each share as a whole percentage, never rounded to 0 or 100. */
export function formatShares(parts: readonly AuthorShare[]): string[] {
  const all = parts.reduce((sum, { units }) => sum + units, 0);
  return parts.map(({ units }) => {
    const share = (100 * units) / Math.max(all, 1);
    if (parts.length === 1) return "all of it";
    return share < 1 ? "less than 1 %" : share > 99 ? "more than 99 %" : `${Math.round(share)} %`;
  });
}
