/** Chooses a diagram's colours, and the ground on which they can be read. */
import type { InitializeConfig } from "mermaid";
import { splitInner } from "./inner.ts";

const FONT = "system-ui, sans-serif";

/** In px. Mermaid would widen every label to 120 and wrap it there, which makes a drawing both wide and tall. */
const BOXES = { minNodeWidth: 0, wrappingWidth: 200 };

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

/** The front matter and the directives. */
const SETTINGS = /^\s*---\s*\n.*?\n\s*---|%%\{.*?\}%%/gs;
const OWN_THEME = /(?:^\s*|[{,]\s*)["']?theme["']?\s*:\s*["']?([\w-]+)/m;

export interface Theme {
  config: InitializeConfig;
  isDark: boolean;
  /** Set if the page's own ground would not do. */
  ground: string | null;
}

export function themeFor(source: string, isPageDark: boolean): Theme {
  // A diagram inside a box cannot choose a theme.
  const own = OWN_THEME.exec(splitInner(source).outer.match(SETTINGS)?.join("\n") ?? "")?.[1];
  const isDark = own === undefined ? isPageDark && !BARE_FILL.test(source) : own.includes("dark");
  const colours = isDark ? DARK : LIGHT;
  const config: InitializeConfig = {
    securityLevel: "strict",
    // Nothing outside an <img> can set its variables.
    output: { cssVariables: false },
    flowchart: BOXES,
    state: BOXES,
    fontFamily: FONT,
    theme: "base",
    // Mermaid would mix our colours with those of the source's theme.
    themeVariables: { ...(own === undefined || own === "base" ? colours : {}), fontFamily: FONT },
  };
  return { config, isDark, ground: isDark === isPageDark ? null : colours.background };
}
