/** Where parts of the rendered text are on the screen, also when they are folded away or drawn. */

/** The element around a diagram or picture and its buttons. */
export const FRAME = ".diagram-frame";

export function elementOf(node: Node): Element | null {
  return node instanceof Element ? node : node.parentElement;
}

/** Returns the element in which a range starts, or the one that it begins with. */
export function startOf({ startContainer, startOffset }: Range): Element {
  const first = startContainer.childNodes[startOffset];
  return first instanceof Element ? first : elementOf(startContainer)!;
}

/** Returns the outermost closed `<details>` that hides an element. */
export function foldOver(element: Element): Element | null {
  const around = (inner: Element): Element | null => inner.closest("details:not([open]) > :not(summary)")?.parentElement ?? null;
  let outermost: Element | null = null;
  for (let fold = around(element); fold; fold = around(fold)) outermost = fold;
  return outermost;
}

/** Returns the frame of the diagram that is drawn from the source around an element. */
export function drawingOf(element: Element): Element | null {
  const before = element.closest("details.drawn-from, pre:not(.drawn-from *)")?.previousElementSibling;
  // Every diagram is directly followed by its own source.
  return before?.matches(`div${FRAME}`) ? before : null;
}

/** Returns the distance of a range's first line from the viewport's top, or that of what is shown in its place. */
export function topOfRange(range: Range): number {
  const start = startOf(range);
  const fold = foldOver(start);
  const line = fold ? undefined : [...range.getClientRects()].find(({ height }) => height > 0);
  if (line) return line.top;
  let shown = fold ?? start;
  while (shown.getClientRects().length === 0 && shown.parentElement)
    shown = drawingOf(shown) ?? shown.nextElementSibling ?? shown.parentElement;
  return shown.getBoundingClientRect().top;
}

/** Returns the child of `root` that holds a node. Measuring it does not make a long text lay out its content. */
export function outerBlockOf(root: Element, node: Node): Element {
  let block = elementOf(node) ?? root;
  while (block !== root && block.parentElement && block.parentElement !== root) block = block.parentElement;
  return block;
}

export function rangeAround(node: Node, last: Node = node): Range {
  const range = document.createRange();
  range.selectNodeContents(last);
  range.setStart(node, 0);
  return range;
}
