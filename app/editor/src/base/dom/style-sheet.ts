/** Styles for lazily loaded modules. Adopted style sheets need no CSP nonce. */

const adopted = new Set<string>();

/** Adds rules once per name, in a layer so that the page's own style sheet can override them. */
export function adoptStyles(name: string, rules: string): void {
  if (adopted.has(name)) return;
  adopted.add(name);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`@layer components{${rules}}`);
  document.adoptedStyleSheets.push(sheet);
}
