/** Keeps numbers and bullets when lists are copied as plain text. Browsers omit them. */
import { createEl } from "../../base/dom/dom.ts";

/** Handles copying under `root`. Returns a cleanup function. */
export function copyLists(root: HTMLElement): () => void {
  const onCopy = (event: ClipboardEvent): void => {
    const selection = getSelection();
    const range = selection?.rangeCount === 1 ? selection.getRangeAt(0) : null;
    const around = range?.commonAncestorContainer;
    if (!range || !event.clipboardData || !(around instanceof Element) || !root.contains(around)) return;
    const items = [...around.querySelectorAll("li")].filter((item) => range.intersectsNode(item));
    if (items.length === 0) return;
    const copy = createEl("div");
    const holder = around.matches("ol, ul") ? copy.appendChild(around.cloneNode() as HTMLElement) : copy;
    holder.append(range.cloneContents());
    const copies = [...copy.querySelectorAll("li")];
    copies.forEach((item, n) => item.parentElement instanceof HTMLOListElement && !item.previousElementSibling && (item.parentElement.start = numberOf(items[n]!)));
    for (const link of copy.querySelectorAll("a")) link.setAttribute("href", link.href);
    for (const picture of copy.querySelectorAll("img")) picture.setAttribute("src", picture.src);
    event.clipboardData.setData("text/html", copy.innerHTML);
    copies.forEach((item, n) => item.textContent !== "" && prependMarker(item, markerOf(items[n]!, around)));
    event.clipboardData.setData("text/plain", renderedText(copy));
    event.preventDefault();
  };
  document.addEventListener("copy", onCopy);
  return () => document.removeEventListener("copy", onCopy);
}

function numberOf(item: HTMLLIElement): number {
  const list = item.parentElement as HTMLOListElement;
  return list.start + [...list.children].indexOf(item);
}

/** Returns the item's Markdown marker, indented by its copied ancestors. */
function markerOf(item: HTMLLIElement, around: Element): string {
  let indent = "";
  for (let outer = item.parentElement!.closest("li"); outer && outer !== around && around.contains(outer); outer = outer.parentElement!.closest("li")) indent += "    ";
  const box = item.matches(".task") ? item.querySelector("input") : null;
  return `${indent}${item.parentElement!.matches("ol") ? `${numberOf(item)}.` : "-"} ${box ? `[${box.checked ? "x" : " "}] ` : ""}`;
}

function prependMarker(item: HTMLLIElement, marker: string): void {
  const mark = createEl("span", "", marker);
  mark.style.whiteSpace = "pre";
  item.querySelector(":scope > input, :scope > p > input")?.remove();
  const first = [...item.childNodes].find((node) => node.textContent?.trim() !== "");
  // An item gets no marker if only its sublist is selected.
  if (!(first instanceof Element && first.matches("ol, ul"))) (first instanceof HTMLParagraphElement ? first : item).prepend(mark);
}

/** `innerText` has line breaks only for elements that are laid out. */
function renderedText(element: HTMLElement): string {
  element.className = "aside";
  document.body.append(element);
  const text = element.innerText;
  element.remove();
  return text.replace(/^\n+|\s+$/g, "");
}
