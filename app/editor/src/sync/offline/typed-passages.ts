/** Reads what was typed from Yjs updates alone, without the text that it was typed into. */
import * as Y from "yjs";

/** Returns the passages in the order in which they were begun, without what was deleted again. */
export function typedPassages(updates: Uint8Array[]): string[] {
  if (updates.length === 0) return [];
  const { structs, ds } = Y.decodeUpdate(Y.mergeUpdates(updates));
  // Each character is linked after the one that it was typed after, or else before the one that it was typed before.
  const [heads, byId] = [[] as Link[], new Map<string, Link>()];
  const find = (id: Y.ID | null): Link | undefined => (id ? byId.get(`${id.client} ${id.clock}`) : undefined);
  for (const item of structs) {
    if (!(item instanceof Y.Item && item.content instanceof Y.ContentString)) continue;
    let previous = find(item.origin) ?? find(item.rightOrigin)?.previous;
    if (!previous) heads.push((previous = { text: "" }));
    for (let at = 0; at < item.length; at++) {
      const id = Y.createID(item.id.client, item.id.clock + at);
      const link: Link = { text: Y.isDeleted(ds, id) ? "" : item.content.str[at]!, previous, next: previous.next };
      if (link.next) link.next.previous = link;
      previous = previous.next = link;
      byId.set(`${id.client} ${id.clock}`, link);
    }
  }
  return heads.map(textFrom).filter((text) => text !== "");
}

interface Link {
  text: string;
  previous?: Link | undefined;
  next?: Link | undefined;
}

function textFrom(head: Link): string {
  let text = "";
  for (let link: Link | undefined = head; link; link = link.next) text += link.text;
  return text;
}
