/** Pictures embedded in pasted text as data URLs, which word processors produce and which can be megabytes long. */

const PICTURE = /!\[((?:\\.|[^\]\\])*)\]\(data:(image\/(?:png|jpeg|gif|webp|svg\+xml));base64,([^)]*)\)/g;

/** A picture and its offset in the remaining text. */
export interface EmbeddedPicture {
  at: number;
  file: File;
}

/** Removes embedded pictures from the text and returns them as files. */
export function extractPictures(markdown: string): { text: string; pictures: EmbeddedPicture[] } {
  const pictures: EmbeddedPicture[] = [];
  let removed = 0;
  const text = markdown.replace(PICTURE, (whole, alt: string, type: string, base64: string, at: number) => {
    pictures.push({ at: at - removed, file: toFile(alt, type, base64) });
    removed += whole.length;
    return "";
  });
  return { text, pictures };
}

/** Replaces embedded pictures with their alt text. */
export function replaceWithAltText(markdown: string): string {
  return markdown.replace(PICTURE, "$1");
}

function toFile(alt: string, type: string, base64: string): File {
  const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
  return new File([bytes], `${alt.replace(/\\(.)/g, "$1").trim() || "Picture"}.${type.split(/[/+]/)[1]}`, { type });
}
