/** Helpers for building DOM elements. */

export function createEl<Name extends keyof HTMLElementTagNameMap>(name: Name, className = "", text = ""): HTMLElementTagNameMap[Name] {
  const element = document.createElement(name);
  if (className !== "") element.className = className;
  if (text !== "") element.textContent = text;
  return element;
}

export function createButton(className: string, text: string, press: () => void): HTMLButtonElement {
  const button = createEl("button", className, text);
  button.type = "button";
  button.addEventListener("click", press);
  return button;
}

export function setAttrs(element: Element, attributes: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
}

/** Opens every `<details>` around an element. */
export function expandAncestors(element: Element): void {
  for (let fold = element.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null) fold.open = true;
}

/** Opens every `<details>` that hides a part of a range. */
export function expandRange(range: Range): void {
  const common = range.commonAncestorContainer;
  const around = common instanceof Element ? common : common.parentElement;
  if (!around) return;
  expandAncestors(around);
  for (const fold of around.querySelectorAll("details")) if (range.intersectsNode(fold)) fold.open = true;
}

/** Returns a decorative icon from the page's sprite. The caller must provide a text label. */
export function createIcon(name: string): SVGElement {
  const namespace = "http://www.w3.org/2000/svg";
  const svg = document.createElementNS(namespace, "svg");
  setAttrs(svg, { class: "icon", viewBox: "0 0 24 24", "aria-hidden": "true" });
  const use = svg.appendChild(document.createElementNS(namespace, "use"));
  use.setAttribute("href", `${document.documentElement.dataset["icons"] ?? "/icons.svg"}#${name}`);
  return svg;
}
