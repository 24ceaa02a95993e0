/** Converts presentation MathML to TeX. KaTeX draws Unicode's letters and operators as they are, so only the layout needs commands. */

/** The signs for which a backslash is no escape. */
const SPECIAL: Readonly<Record<string, string>> = { "\\": "\\char92{}", "^": "\\char94{}", "~": "\\char126{}" };
const ACCENTS: Readonly<Record<string, string>> = {
  "^": "hat",
  ˆ: "hat",
  "~": "tilde",
  "˜": "tilde",
  "¯": "overline",
  "‾": "overline",
  "―": "overline",
  "→": "vec",
  "\u20d7": "vec",
  "˙": "dot",
  "¨": "ddot",
};
const FONTS: Readonly<Record<string, string>> = {
  bold: "mathbf",
  "double-struck": "mathbb",
  script: "mathcal",
  fraktur: "mathfrak",
};
/** Operators that have their limits below and above them. */
const LARGE = /^[∑∏∐⋃⋂⋀⋁∫∮]$/;

/** Returns the TeX for an element. One that it does not know keeps its content. */
export function mathmlToTex(element: Element): string {
  const parts = Array.from(element.children, mathmlToTex);
  const [first = "", second = "", third = ""] = parts;
  const base = /^(.|\d+|\\\w+\{\w*\})$/u.test(first) ? first : `{${first}}`;
  switch (element.localName) {
    case "mi":
    case "mn":
    case "mo":
      return tokenToTex(element);
    case "mtext":
    case "ms":
      return `\\text{${escapeTex(element.textContent!)}}`;
    case "mspace":
      return "\\,";
    case "msup":
      return `${base}^{${second}}`;
    case "msub":
      return `${base}_{${second}}`;
    case "msubsup":
      return `${base}_{${second}}^{${third}}`;
    case "munder":
      return LARGE.test(first) ? `${first}_{${second}}` : `\\underset{${second}}{${first}}`;
    case "mover": {
      const accent = ACCENTS[element.lastElementChild?.textContent?.trim() ?? ""];
      return accent ? `\\${accent}{${first}}` : `\\overset{${second}}{${first}}`;
    }
    case "munderover":
      return LARGE.test(first) ? `${first}_{${second}}^{${third}}` : `\\overset{${third}}{\\underset{${second}}{${first}}}`;
    case "mmultiscripts":
      return scriptsToTex(element, parts);
    case "mfrac":
      return /^0(px|em|pt)?$/.test(element.getAttribute("linethickness") ?? "")
        ? `{${first}\\atop ${second}}`
        : `\\frac{${first}}{${second}}`;
    case "msqrt":
      return `\\sqrt{${parts.join("")}}`;
    case "mroot":
      return `\\sqrt[${second}]{${first}}`;
    case "mfenced":
      return escapeTex(element.getAttribute("open") ?? "(") + parts.join(",") + escapeTex(element.getAttribute("close") ?? ")");
    case "mtable":
      return `\\begin{matrix}${parts.join("\\\\ ")}\\end{matrix}`;
    case "mtr":
    case "mlabeledtr":
      return parts.join("&");
    case "semantics":
    case "maction":
      return first;
    case "mphantom":
      return `\\phantom{${parts.join("")}}`;
    default:
      return parts.length > 0 ? parts.join("") : escapeTex(element.textContent!.trim());
  }
}

function tokenToTex(element: Element): string {
  // U+2061 to U+2064 are invisible operators.
  const text = element.textContent!.replace(/[\u2061-\u2064]/g, "").trim();
  const font = FONTS[element.getAttribute("mathvariant") ?? ""] ?? (/^\p{L}{2}/u.test(text) ? "operatorname" : "");
  return font ? `\\${font}{${escapeTex(text)}}` : escapeTex(text);
}

/** The scripts come in pairs of a lower and an upper one. Those after `mprescripts` stand before the base. */
function scriptsToTex(element: Element, [base = "", ...scripts]: readonly string[]): string {
  const split = Array.from(element.children).findIndex(({ localName }) => localName === "mprescripts") - 1;
  const write = (pairs: readonly string[]): string =>
    pairs.map((script, at) => (at % 2 === 0 ? `{}_{${script}}` : `^{${script}}`)).join("");
  return split < 0 ? base + write(scripts) : write(scripts.slice(split + 1)) + base + write(scripts.slice(0, split));
}

function escapeTex(text: string): string {
  return text.replace(/[\\^~#$%&_{}]/g, (sign) => SPECIAL[sign] ?? `\\${sign}`);
}
