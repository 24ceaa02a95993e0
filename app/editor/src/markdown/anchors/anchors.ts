/** Finds where a link to `#fragment` leads in a text, by the rules of `crates/render/src/structure/slugs.rs` and `link-targets.ts`. */
import { findHeadings } from "./headings.ts";
import { byAnchor, decode, formerSlug, slug } from "./fragments.ts";
import { HEADING_ID } from "./heading-id.ts";
import { decodeEntities } from "../elements/html-tags.ts";

/** Offsets by anchor, without the prefix that the rendered text gives each. */
export type Anchors = ReadonlyMap<string, number>;

const HAND_MADE = /<[a-z][a-z\d]*\s(?:[^<>]{0,200}?\s)?(?:id|name)\s*=\s*["']?([^"'\s<>]+)/gi;

/** Collects the anchors of a text's headings, also their former ones, and those that its HTML names. */
export function anchorsIn(text: string): Anchors {
  const headings = findHeadings(text).map(({ at, text: words }) => {
    const end = text.indexOf("\n", at);
    const id = HEADING_ID.exec(text.slice(at, end < 0 ? undefined : end))?.[0];
    return { at, words: decodeEntities(words), id: id?.trim().slice(2, -1).replaceAll("\\", "") };
  });
  const anchorsBy = (rule: typeof slug): Map<string, number> => byAnchor(headings.map(({ at, words, id }) => [id ?? rule(words), at]));
  const anchors = anchorsBy(slug);
  for (const { 1: name, index } of text.matchAll(HAND_MADE)) if (!anchors.has(name!)) anchors.set(name!, index);
  return new Map([...anchorsBy(formerSlug), ...anchors]);
}

/** Takes a fragment with its `#`, as a text writes it or as the address of a page has it. */
export function findAnchor(anchors: Anchors, fragment: string): number | undefined {
  const name = decode(fragment.slice(1)).replace(/^user-content-/, "");
  const found = [name, name.toLowerCase(), name.replace(/^s-/, "")].map((each) => anchors.get(each)).find((at) => at !== undefined);
  // Browsers take both of these for the top of the page.
  return found ?? (/^(top)?$/i.test(name) ? 0 : undefined);
}
