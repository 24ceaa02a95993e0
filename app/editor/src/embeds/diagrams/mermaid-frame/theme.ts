/** Chooses a diagram's colours, and the ground on which they can be read. */
import type { MermaidConfig } from "mermaid";

const FONT = "system-ui, sans-serif";

/** A fill without a colour for its label. Such fills are pale, and the dark theme's labels would vanish on them. */
const BARE_FILL = /^(?!.*\bcolor\s*:).*\bfill\s*:\s*(?!none|transparent)\S/im;

const LIGHT = {
  background: "#ffffff",
  primaryColor: "#eef1fb",
  primaryBorderColor: "#8794c7",
  primaryTextColor: "#1d2230",
  secondaryColor: "#e9f4ee",
  tertiaryColor: "#fbf4e6",
  lineColor: "#5b6478",
  textColor: "#1d2230",
  noteBkgColor: "#fff6d8",
  noteTextColor: "#3a3320",
  edgeLabelBackground: "#ffffff",
};

const DARK = {
  darkMode: true,
  background: "#15181f",
  primaryColor: "#262d42",
  primaryBorderColor: "#6f7db3",
  primaryTextColor: "#e8eaf1",
  secondaryColor: "#22352c",
  tertiaryColor: "#3a3222",
  lineColor: "#9aa3b8",
  textColor: "#e8eaf1",
  noteBkgColor: "#3d3620",
  noteTextColor: "#f2e9cc",
  edgeLabelBackground: "#15181f",
};

/** A theme that the source chooses in its front matter or in a directive. */
const OWN_THEME = /(?:^\s*|[{,]\s*)["']?theme["']?\s*:\s*["']?([\w-]+)/m;

export interface Theme {
  config: MermaidConfig;
  isDark: boolean;
  /** Set if the page's own ground would not do. */
  ground: string | null;
}

export function themeFor(source: string, isPageDark: boolean): Theme {
  const own = OWN_THEME.exec(source)?.[1];
  const isDark = own === undefined ? isPageDark && !BARE_FILL.test(source) : own.includes("dark");
  const colours = isDark ? DARK : LIGHT;
  const config: MermaidConfig = {
    startOnLoad: false,
    securityLevel: "strict",
    suppressErrorRendering: true,
    // Labels must be SVG text, because <img> does not render embedded HTML.
    htmlLabels: false,
    flowchart: { htmlLabels: false },
    fontFamily: FONT,
    theme: "base",
    // An arrow would show through its label, and strike the words out.
    themeCSS: ".edgeLabel rect { opacity: 1; }",
    // Mermaid would mix our colours with those of the source's theme.
    themeVariables: { ...(own === undefined || own === "base" ? colours : {}), fontFamily: FONT },
  };
  return { config, isDark, ground: isDark === isPageDark ? null : colours.background };
}
