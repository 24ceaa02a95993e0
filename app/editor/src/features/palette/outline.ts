/** Palette items for the headings on the page. */
import type { EditorHandle } from "../../base/contract/contract.ts";
import { navigate, focusAndScroll } from "./navigate.ts";
import { findHeadings } from "../../markdown/anchors/headings.ts";
import type { PaletteItem } from "./item.ts";

/** Reads the editor's text if there is one, otherwise the rendered text. */
export function headingsOnPage(editor: EditorHandle | null): PaletteItem[] {
  const text = editor?.text() ?? "";
  const items = text === "" ? renderedHeadings() : editorHeadings(editor!, text);
  const top = Math.min(...items.map(({ depth = 1 }) => depth));
  return items.map((item) => ({ ...item, depth: (item.depth ?? 1) - top }));
}

function editorHeadings(editor: EditorHandle, source: string): PaletteItem[] {
  return findHeadings(source).map(({ level, text, at }) => ({ id: `heading ${text}`, group: "Headings", label: text, icon: "heading", depth: level, run: () => editor.goTo(at) }));
}

function renderedHeadings(): PaletteItem[] {
  const headings = [...document.querySelectorAll<HTMLElement>("main .prose :is(h1, h2, h3, h4, h5, h6)")].filter((heading) => !heading.closest(".thread, dialog") && heading.closest(".prose")!.checkVisibility());
  return headings.map((heading) => ({
    id: `heading ${headingText(heading)}`,
    group: "Headings",
    label: headingText(heading),
    icon: "heading",
    depth: Number(heading.localName.slice(1)),
    run: () => {
      // Updates the URL, as the outline's links do.
      if (heading.id !== "") navigate(`#${heading.id}`);
      focusAndScroll(heading);
    },
  }));
}

function headingText(heading: HTMLElement): string {
  const copy = heading.cloneNode(true) as HTMLElement;
  copy.querySelectorAll(".anchor, sup, .katex-mathml, .diff-note, button").forEach((extra) => extra.remove());
  return (copy.textContent ?? "").replace(/\s+/g, " ").trim();
}
