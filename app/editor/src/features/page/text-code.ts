/** The code of the editor and of the reader, each loaded as soon as the page is likely to need it. */

/** Kept once loaded, because even a repeated `import()` can take until after the next paint. */
let editorCode: typeof import("../../editor/editor.ts") | undefined;
let readerCode: typeof import("../../reader/index.ts") | undefined;

export async function loadEditor(): Promise<typeof import("../../editor/editor.ts")> {
  editorCode ??= await import("../../editor/editor.ts");
  return editorCode;
}

export async function loadReader(): Promise<typeof import("../../reader/index.ts")> {
  readerCode ??= await import("../../reader/index.ts");
  return readerCode;
}

/** Loads the code for the text that the server has rendered, and for a link that gets the pointer or the focus. */
export function preloadTextCode(): void {
  if (document.querySelector("main[data-chunks] .prose:not(.comment)")) preload(loadReader);
  const onAim = ({ target }: Event): void => {
    const path = (target instanceof Element && target.closest("a")?.pathname) || "";
    if (/^\/teams\/[^/]+\/designs\/\d/.test(path)) preload(path.endsWith("/write") ? loadEditor : loadReader);
  };
  for (const type of ["pointerover", "focusin"]) addEventListener(type, onAim, { passive: true });
}

/** A failure is reported when the code is needed. */
function preload(load: () => Promise<unknown>): void {
  if (navigator.onLine) load().catch(() => undefined);
}
