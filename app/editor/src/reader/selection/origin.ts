/** What a rendered text knows about a passage that was selected in it. */
import type { PassageOrigin, Surroundings } from "../../base/contract/origin.ts";
import { boundsOf } from "../text/runs.ts";
import { isRemoved } from "../text/text-source.ts";

export function readerOrigin(root: HTMLElement): PassageOrigin {
  return {
    surroundings({ offsets, frozen }): Surroundings | null {
      const range = offsets ?? frozen;
      if (!range || root.matches(".diff-source")) return null;
      const blocks = [...root.querySelectorAll<HTMLElement>("[data-b]")].flatMap((block) =>
        isRemoved(block) ? [] : (boundsOf(block) ?? []),
      );
      const first = blocks.reduce((at, { from, to }) => (to > range.from ? Math.min(at, from) : at), range.from);
      // A block's bounds leave out its indent, which may be what makes it code.
      const start = blocks.reduce((at, { to }) => (to <= first ? Math.max(at, to) : at), 0);
      const end = blocks.reduce((at, { from, to }) => (from < range.to ? Math.max(at, to) : at), range.to);
      return { before: range.from - start, after: end - range.to };
    },
  };
}
