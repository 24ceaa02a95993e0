/** Very long lines are shown unstyled, because browsers lay out a whole line on each key and styled spans make that slow. */
import type { Text } from "@codemirror/state";

/** In UTF-16 units. */
const MAX_STYLED_LENGTH = 20_000;

export function isStyled(doc: Text, at: number): boolean {
  return doc.lineAt(at).length <= MAX_STYLED_LENGTH;
}
