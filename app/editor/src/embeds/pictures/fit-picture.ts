/** Makes a picture fit for uploading: one that is too large, that the server cannot read, or that is only an address in the clipboard. */

/** The server enforces the same limits. */
export const MAX_BYTES = 5 * 1024 * 1024;
const MAX_PIXELS = 25_000_000;
/** A phone's browser draws on no larger canvas. */
const MAX_DRAWN_PIXELS = 16_000_000;
/** A smaller file is not decoded just to count its pixels. */
const SMALL_BYTES = 200_000;
const JPEG_QUALITY = 0.85;
const MAX_ATTEMPTS = 4;

/** A picture that Safari has pasted as a `blob:` address. The page's policy lets an image load that, but not a script. */
export class AddressedPicture extends File {
  constructor(
    name: string,
    readonly address: string,
  ) {
    super([], `${name}.png`, { type: "image/png" });
  }
}

/** Returns the file itself if it is fit, or cannot be made so. Returns null if an address leads to no picture. */
export async function fitPicture(file: Blob): Promise<Blob | null> {
  const isAddressed = file instanceof AddressedPicture;
  const isReadable = /^image\/(png|jpeg|webp)$/.test(file.type) && !isAddressed;
  // Drawing would stop an animation, and turn a drawing into pixels.
  if (/gif|svg/.test(file.type) || (isReadable && file.size < SMALL_BYTES)) return file;
  const image = new Image();
  image.src = isAddressed ? file.address : URL.createObjectURL(file);
  try {
    await image.decode();
    const isFit = isReadable && file.size <= MAX_BYTES && image.naturalWidth * image.naturalHeight <= MAX_PIXELS;
    return isFit ? file : ((await redraw(image, file.type === "image/png")) ?? file);
  } catch {
    return isAddressed ? null : file;
  } finally {
    if (!isAddressed) URL.revokeObjectURL(image.src);
  }
}

/** A PNG stays one if that is small enough, because it may be a screenshot with sharp letters. */
async function redraw(image: HTMLImageElement, triesPng: boolean): Promise<Blob | null> {
  let scale = Math.min(1, Math.sqrt(MAX_DRAWN_PIXELS / (image.naturalWidth * image.naturalHeight)));
  for (let attempt = triesPng ? 0 : 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const size = {
      width: Math.max(1, Math.floor(image.naturalWidth * scale)),
      height: Math.max(1, Math.floor(image.naturalHeight * scale)),
    };
    const canvas = Object.assign(document.createElement("canvas"), size);
    const context = canvas.getContext("2d")!;
    // A JPEG would show transparent parts as black.
    context.fillStyle = attempt === 0 ? "transparent" : "white";
    context.fillRect(0, 0, size.width, size.height);
    context.drawImage(image, 0, 0, size.width, size.height);
    const drawn = await new Promise<Blob | null>((resolve) =>
      canvas.toBlob(resolve, attempt === 0 ? "image/png" : "image/jpeg", JPEG_QUALITY),
    );
    if (drawn && drawn.size <= MAX_BYTES) return drawn;
    if (attempt > 0) scale *= 0.7;
  }
  return null;
}
