/** Finds the picture that `![alt](address)` or an `<img>` shows. */
import type { SyntaxNode } from "@lezer/common";

import { definedAddress, plainAddress, type Definitions } from "./definitions.ts";
import { decodeEntities, tagsIn, type Tag } from "./html-tags.ts";
import { isElsewhere, pictureKey, sizeOf } from "./picture-address.ts";

/** A smaller size is ignored, as in `crates/render/src/tree/picture_size.rs`. In pixels. */
const MIN_SIDE = 12;
const MIN_PERCENT = 3;

/** What a picture's source does not say itself. */
export interface PictureSources {
  /** Uploads by key. Null until the server has answered. */
  pictures: ReadonlyMap<string, string> | null;
  definitions: Definitions;
}

/** A picture that can be shown, or that is known to be missing. */
export interface Picture {
  /** The upload, or null if it is missing. */
  url: string | null;
  /** Null if the text has the upload's own address. */
  key: string | null;
  alt: string;
  /** In pixels. */
  width: number;
  height: number;
  /** A width such as `50%`, which takes the place of the size. */
  share?: string;
}

/** Returns null for a picture on another host, and for a path while the proposal's pictures are unknown. */
export function pictureAt(address: string, alt: string, { pictures }: PictureSources): Picture | null {
  const key = pictureKey(address);
  const url = key === null ? address : (pictures?.get(key) ?? "");
  const size = sizeOf(url);
  if (size) return { url, key, alt, ...size };
  return key === null || pictures === null || isElsewhere(key) ? null : { url: null, key, alt, width: 0, height: 0 };
}

/** Returns the picture of an image node. */
export function parsePicture(slice: (from: number, to: number) => string, image: SyntaxNode, sources: PictureSources): Picture | null {
  const [open, close] = image.getChildren("LinkMark");
  if (!open || !close) return null;
  const url = image.getChildren("URL").find(({ from }) => from > close.from);
  const address = url ? slice(url.from, url.to) : definedAddress(sources.definitions, slice(image.from, image.to));
  return address === undefined ? null : pictureAt(plainAddress(address), slice(open.to, close.from), sources);
}

/** Returns the address of an `<img>`, or the first one of a `<source>`. */
export function addressOf({ name, attributes }: Tag): string {
  const written = name === "source" ? /[^\s,]+/.exec(attributes.get("srcset") ?? "")?.[0] : attributes.get("src");
  return decodeEntities(written ?? "").trim();
}

/** Returns the picture of an `<img>` at the size that it asks for, without distorting it. */
export function pictureOfTag(tag: Tag, sources: PictureSources, address = addressOf(tag)): Picture | null {
  const picture = pictureAt(address, decodeEntities(tag.attributes.get("alt") ?? ""), sources);
  if (!picture?.url) return picture;
  const [width = "", height = ""] = [tag.attributes.get("width"), tag.attributes.get("height")];
  if (/^[1-9]\d{0,2}%$/.test(width) && parseInt(width, 10) >= MIN_PERCENT) return { ...picture, share: width };
  const pixels = (text: string): number => Number(/^(\d{1,5})(px)?$/.exec(text)?.[1] ?? 0);
  const scale = pixels(width) / picture.width || pixels(height) / picture.height || 1;
  if (scale < 1 && Math.min(picture.width, picture.height) * scale < MIN_SIDE) return picture;
  return { ...picture, width: Math.round(picture.width * scale), height: Math.round(picture.height * scale) };
}

/** Whether a text seems to have a picture that the proposal maps. It does not parse, so a picture in code counts too. */
export function hasPictureByPath(text: string, definitions: Definitions): boolean {
  for (const { 0: source, 1: inline } of text.matchAll(/!\[(?:[^[\]]|\[[^[\]]*\])*\](?:\(\s*(<[^>\n]*>|[^\s)]+)|\[[^[\]]*\])?/g)) {
    if (pictureKey(plainAddress(inline ?? definedAddress(definitions, source) ?? "")) !== null) return true;
  }
  return [...text.matchAll(/<(img|source)\s[^<]*/gi)].some(([source]) => tagsIn(source).some((tag) => pictureKey(addressOf(tag)) !== null));
}
