/** A row of the settings, with the markup of `SettingRow` in `app/src/components/settings/layout.rs`. */
import { createEl } from "../../base/dom/dom.ts";

/** A `summary` is the row of a fold. */
export function settingRow(tag: "div" | "summary", label: string, detail: HTMLElement, control?: HTMLElement): HTMLElement {
  const [row, what, controls] = [createEl(tag, "setting"), createEl("span", "what"), createEl("span", "controls")];
  what.append(createEl("span", "", label), detail);
  if (control) controls.append(control);
  row.append(what, controls);
  return row;
}
