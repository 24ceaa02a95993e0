/** Scales down tables and formulas that are too wide to print (`style/print.css`). */

/** The text width on A4 in ems, less a little for borders, which do not shrink. */
const PAGE_WIDTH_EM = 44;

/** Sets the print scale of each wide element under `root`. */
export function fitToPaper(root: HTMLElement): void {
  const wide = [...root.querySelectorAll<HTMLElement>(".table:not(.front-matter), .maths.display")];
  // Batched, so that the page is laid out twice in total rather than twice per element.
  for (const { style } of wide) Object.assign(style, { inlineSize: "min-content", maxInlineSize: "none" });
  const widths = wide.map((element) => element.scrollWidth / parseFloat(getComputedStyle(element).fontSize));
  wide.forEach(({ style }, n) => {
    Object.assign(style, { inlineSize: "", maxInlineSize: "" });
    style.setProperty("--on-paper", String(Math.min(1, PAGE_WIDTH_EM / (widths[n] || 1))));
  });
}
