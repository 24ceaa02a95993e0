/** Finds the pictures in a paste or a drop. */

/** Returns the files that are pictures. */
export function picturesIn(data: DataTransfer | null): File[] {
  return [...(data?.files ?? [])].filter(({ type }) => type.startsWith("image/"));
}

/** Spreadsheets and word processors also copy a picture of their text, so the text wins unless it is only the file's name or, from Safari, its address. */
export function pastedPictures(data: DataTransfer | null): File[] {
  const [files, text] = [picturesIn(data), data?.getData("text/plain").trim() ?? ""];
  return text === "" || /^(https?|blob|data|file):\S+$/.test(text) || files.some(({ name }) => text.includes(name)) ? files : [];
}
