/** Pictures embedded in pasted text as data URLs, which word processors produce and which can be megabytes long, or as `blob:` addresses. */
import { AddressedPicture } from "../../embeds/pictures/fit-picture.ts";

const PICTURE = /!\[((?:\\.|[^\]\\])*)\]\((?:data:(image\/(?:png|jpeg|gif|webp|svg\+xml));base64,|(?=blob:))([^)]*)\)/g;

/** A picture and its offset in the remaining text. */
export interface EmbeddedPicture {
  at: number;
  file: File;
}

/** Removes embedded pictures from the text and returns them as files. */
export function extractPictures(markdown: string): { text: string; pictures: EmbeddedPicture[] } {
  const pictures: EmbeddedPicture[] = [];
  let removed = 0;
  const text = markdown.replace(PICTURE, (whole, alt: string, type: string | undefined, data: string, at: number) => {
    pictures.push({ at: at - removed, file: toFile(alt, type, data) });
    removed += whole.length;
    return "";
  });
  return { text, pictures };
}

/** Replaces embedded pictures with their alt text. */
export function replaceWithAltText(markdown: string): string {
  return markdown.replace(PICTURE, "$1");
}

/** Without a type, `data` is an address. */
function toFile(alt: string, type: string | undefined, data: string): File {
  const name = alt.replace(/\\(.)/g, "$1").trim() || "Picture";
  if (type === undefined) return new AddressedPicture(name, data);
  const bytes = Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0));
  return new File([bytes], `${name}.${type.split(/[/+]/)[1]}`, { type });
}
