/** Design references for the Markdown parser: `D-12` is a `DesignName` outside code, URLs and formulas. */
import type { MarkdownConfig } from "@lezer/markdown";

import { parseDesignName, MAX_NAME_LENGTH, designName } from "./names.ts";

const [D, DASH] = [68, 45];

export const designNames: MarkdownConfig = {
  defineNodes: [{ name: "DesignName" }],
  parseInline: [
    {
      name: "DesignName",
      parse(cx, next, pos) {
        if (next !== D || cx.char(pos + 1) !== DASH) return -1;
        const before = cx.slice(Math.max(cx.offset, pos - 2), pos);
        const number = parseDesignName(cx.slice(pos, Math.min(cx.end, pos + MAX_NAME_LENGTH)), before);
        return number === null ? -1 : cx.addElement(cx.elt("DesignName", pos, pos + designName(number).length));
      },
    },
  ],
};
