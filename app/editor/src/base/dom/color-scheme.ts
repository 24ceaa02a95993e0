/**
 * The light or dark theme, chosen by the user or the system. Stored in `data-theme` on <html>, in localStorage for other tabs and in a cookie for the
 * server.
 */

export type Theme = "light" | "dark" | "system";

const KEY = "theme";
const YEAR_SECONDS = 31_536_000;

/** Applies and stores a theme. "system" clears the stored choice. */
export function setTheme(theme: Theme): void {
  apply(theme);
  const secure = location.protocol === "https:" ? "; secure" : "";
  const age = theme === "system" ? 0 : YEAR_SECONDS;
  document.cookie = `${KEY}=${theme}; path=/; max-age=${age}; samesite=lax${secure}`;
  try {
    if (theme === "system") localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, theme);
  } catch {
    // Without storage, the cookie still carries it to the next page.
  }
}

/** Applies the stored theme to a page that was served without it. */
export function restoreTheme(): void {
  try {
    apply(asTheme(localStorage.getItem(KEY)));
  } catch {
    // Without storage, the system theme applies.
  }
}

export function syncThemeAcrossTabs(): void {
  addEventListener("storage", (event) => {
    if (event.key === KEY) apply(asTheme(event.newValue));
  });
}

export function isDark(): boolean {
  const chosen = document.documentElement.dataset["theme"];
  return chosen === "dark" || (chosen !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
}

/** Calls `onChange` when the scheme changes. Returns a function that stops watching. */
export function watchScheme(onChange: (dark: boolean) => void): () => void {
  let last = isDark();
  const check = () => {
    const now = isDark();
    if (now !== last) onChange((last = now));
  };
  const system = matchMedia("(prefers-color-scheme: dark)");
  const attribute = new MutationObserver(check);
  system.addEventListener("change", check);
  attribute.observe(document.documentElement, { attributes: true, attributeFilter: ["data-theme"] });
  return () => {
    system.removeEventListener("change", check);
    attribute.disconnect();
  };
}

function apply(theme: Theme): void {
  if (theme === "system") delete document.documentElement.dataset["theme"];
  else document.documentElement.dataset["theme"] = theme;
}

function asTheme(value: string | null): Theme {
  return value === "light" || value === "dark" ? value : "system";
}
