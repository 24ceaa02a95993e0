/** Uploads the pictures of a comment, with a row in its field for each upload that is running or has failed. */
import { UploadError, uploadPicture } from "../../embeds/pictures/send-picture.ts";
import { createEl } from "../../base/dom/dom.ts";
import { announce } from "../../base/dom/toast.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { picturesOf, setPictures } from "./attached.ts";
import { waitFor } from "./waiting.ts";

export { chooseFiles } from "../../embeds/pictures/picture-files.ts";

/** Returns whether all files were added. The files go one after another, so that the pictures keep their order. */
export async function uploadAll(field: HTMLTextAreaElement, files: readonly File[]): Promise<boolean> {
  let areAdded = true;
  for (const upload of files.map((file) => new Upload(field, file))) areAdded = (await upload.send()) && areAdded;
  return areAdded;
}

class Upload {
  readonly #field: HTMLTextAreaElement;
  readonly #file: File;
  readonly #row = createEl("div", "field-upload");
  readonly #stop = new AbortController();

  constructor(field: HTMLTextAreaElement, file: File) {
    this.#field = field;
    this.#file = file;
    const words = createEl("span", "", `Uploading ${file.name}… `);
    words.append(createEl("span", "when-held", "Your comment follows."));
    const stop = this.#button("Stop", () => this.#stop.abort());
    this.#row.append(words, stop);
    field.parentElement?.querySelector(".field-uploads")?.append(this.#row);
  }

  async send(): Promise<boolean> {
    const [field, { signal }] = [this.#field, this.#stop];
    if (signal.aborted) return false;
    const stopped = new Promise<null>((resolve) => signal.addEventListener("abort", () => resolve(null)));
    try {
      const address = await Promise.race([uploadPicture(this.#file, { signal, isForComment: true }), stopped]);
      if (address === null) return false;
      if (!field.isConnected) throw new UploadError("The comment was closed before the upload ended.", false);
      this.#remove();
      setPictures(field, [...picturesOf(field), address]);
      return true;
    } catch (error) {
      this.#fail(error instanceof UploadError ? error : new UploadError(String(error), true));
      return false;
    }
  }

  #fail({ message, retryable }: UploadError): void {
    const reason = `${this.#file.name} was not added. ${message}`;
    const retry = this.#button("Try again", () => void waitFor(this.#field, uploadAll(this.#field, [this.#file])));
    this.#row.setAttribute("data-failed", "");
    this.#row.replaceChildren(createEl("span", "", reason), retryable ? retry : "", this.#button("Dismiss"));
    if (!this.#field.checkVisibility()) announce(reason);
  }

  /** Every button ends this row. */
  #button(name: string, run?: () => void): HTMLElement {
    const button = Object.assign(createEl("button", "button quiet compact", name), { type: "button" });
    button.addEventListener("click", (event) => {
      // The page would take a click on a removed button for one outside the card.
      event.stopPropagation();
      this.#remove();
      run?.();
    });
    return button;
  }

  #remove(): void {
    if (this.#row.contains(document.activeElement)) focusInPlace(this.#field);
    this.#row.remove();
  }
}
