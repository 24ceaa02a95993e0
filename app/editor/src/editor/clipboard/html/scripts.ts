/** Superscripts and subscripts where there is no markup for them, as in code and titles. */

const PLAIN = "0123456789+-−=()n";
const SCRIPTS = { SUP: { letters: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿ", sign: "^" }, SUB: { letters: "₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₙ", sign: "_" } };

/** Returns a node's text, with `10<sup>6</sup>` as `10⁶`, and `a<sub>max</sub>` as `a_(max)`. */
export function textWithScripts(node: Node): string {
  if (node.nodeType === node.TEXT_NODE) return node.nodeValue ?? "";
  const text = Array.from(node.childNodes).map(textWithScripts).join("");
  if (node.nodeName !== "SUP" && node.nodeName !== "SUB") return text;
  const { letters, sign } = SCRIPTS[node.nodeName];
  const written = [...text].map((letter) => letters[PLAIN.indexOf(letter)]);
  if (written.every(Boolean)) return written.join("");
  // Signs such as ® read the same on the line.
  return /[\p{L}\p{N}]/u.test(text) ? sign + (text.length > 1 ? `(${text})` : text) : text;
}
