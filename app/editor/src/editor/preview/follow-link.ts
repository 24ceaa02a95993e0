/** Follows a link whose target depends on the text or on the design's file. */
import { EditorView } from "@codemirror/view";

import { anchorsIn, findAnchor } from "../../markdown/anchors/anchors.ts";
import { isFilePath, NO_ADDRESS, NO_FILE, NO_HEADING } from "../../markdown/references/broken-links.ts";
import { announce } from "../../base/dom/toast.ts";
import { designFile, goToLine, resolveAddress } from "./open-link.ts";

export async function followLink(view: EditorView, address: string): Promise<void> {
  if (address.startsWith("#")) return goToFragment(view, address) ? undefined : announce(NO_HEADING);
  const file = (await view.state.facet(designFile)[0]?.()) ?? null;
  const href = resolveAddress(address, file);
  if (href === null) announce(NO_ADDRESS);
  else if (file === null && isFilePath(address)) announce(NO_FILE);
  else window.open(href, "_blank", "noopener,noreferrer");
}

export function findFragment(view: EditorView, fragment: string): number | undefined {
  return findAnchor(anchorsIn(view.state.doc.toString()), fragment);
}

/** Returns whether the text has such a heading or anchor. */
export function goToFragment(view: EditorView, fragment: string): boolean {
  const at = findFragment(view, fragment);
  if (at === undefined) return false;
  const [go] = view.state.facet(goToLine);
  if (go) go(at);
  else view.dispatch({ selection: { anchor: view.state.doc.lineAt(at).to }, effects: EditorView.scrollIntoView(at, { y: "center" }) });
  return true;
}
