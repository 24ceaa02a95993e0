/** Finds the pictures in a paste or a drop. */

/** Returns the files that are pictures. */
export function picturesIn(data: DataTransfer | null): File[] {
  return [...(data?.files ?? [])].filter(({ type }) => type.startsWith("image/"));
}

/** Spreadsheets and word processors also copy a picture of their text, so the text wins unless it is only the file's name. */
export function pastedPictures(data: DataTransfer | null): File[] {
  const [files, text] = [picturesIn(data), data?.getData("text/plain").trim() ?? ""];
  return text === "" || files.some(({ name }) => text.includes(name)) ? files : [];
}
