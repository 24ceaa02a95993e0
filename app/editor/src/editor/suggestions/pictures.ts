/** Finds and draws the pictures in suggested Markdown. */
import { spellOut } from "../../markdown/invisible/find.ts";
import { markdown } from "../../markdown/syntax/language.ts";
import { sizeOf } from "../../markdown/elements/picture-address.ts";
import type { TextRange } from "../../markdown/elements/text-ranges.ts";
import { unescaped } from "../preview/visible/spans.ts";
import { pictureElement } from "../preview/blocks/picture-element.ts";
import { createEl } from "../../base/dom/dom.ts";

/** A picture and its range. */
export interface SuggestedPicture extends TextRange {
  description: string;
  address: string;
}

/** Returns the pictures that have their address with them. `start` is the text's offset. */
export function picturesInText(text: string, start = 0): SuggestedPicture[] {
  const found: SuggestedPicture[] = [];
  if (!text.includes("![")) return found;
  // An indent would make code of a list's line.
  const words = text.trimStart();
  const by = start + text.length - words.length;
  markdown.parse(words).iterate({
    enter: ({ name, from, to, node }) => {
      const [open, close, parenthesis] = name === "Image" ? node.getChildren("LinkMark") : [];
      if (!open || !close || !parenthesis) return true;
      const [description, address] = [unescaped(words.slice(open.to, close.from)), words.slice(parenthesis.to, to - 1)];
      found.push({ from: from + by, to: to + by, description, address });
      return false;
    },
  });
  return found;
}

/** Shows the description too, because that may be all that a suggestion changes. A picture that is no upload is only named. */
export function drawPicture({ description, address }: SuggestedPicture): HTMLElement {
  const size = sizeOf(address);
  const element = createEl("span", "cm-suggested-picture", spellOut(size ? description : `Picture: ${description} (${address})`));
  if (size) element.prepend(pictureElement({ url: address, key: null, alt: "", ...size }));
  return element;
}
