/** Turns every `<textarea data-editor="template">` into the editor, whose code loads only then. */
import { whenLoaded } from "../../base/net/chunks.ts";

const FIELD = 'textarea[data-editor="template"]';

/** Each enhanced textarea, and what removes its editor. */
const enhanced = new Map<HTMLTextAreaElement, Promise<(() => void) | null>>();

/** Waits for hydration, which would stumble over the editor's element. */
export function enhanceTemplateFields(): void {
  const root = document.documentElement;
  new MutationObserver((changes) => {
    if (!root.hasAttribute("data-hydrated")) return;
    for (const [field, editor] of enhanced) {
      if (!field.isConnected && enhanced.delete(field)) void editor.then((remove) => remove?.());
    }
    const added = changes.flatMap(({ type, addedNodes }) => (type === "attributes" ? [root] : [...addedNodes]));
    for (const node of added) {
      if (!(node instanceof Element)) continue;
      for (const field of node.matches(FIELD) ? [node] : node.querySelectorAll(FIELD)) enhance(field as HTMLTextAreaElement);
    }
  }).observe(root, { subtree: true, childList: true, attributeFilter: ["data-hydrated"] });
}

function enhance(field: HTMLTextAreaElement): void {
  if (enhanced.has(field) || !field.isConnected) return;
  const code = whenLoaded(() => import("../../editor/editor.ts")).then(({ loadTemplateEditor }) => loadTemplateEditor());
  enhanced.set(
    field,
    code.then(({ editTemplate }) => (field.isConnected ? editTemplate(field) : null)),
  );
}
