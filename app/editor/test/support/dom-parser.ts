/** Gives every test a `DOMParser`, with the DOM that Turndown itself uses in Node. */
import { createRequire } from "node:module";

const domino = (): { createDocument(html: string): Document } => createRequire(import.meta.url)("@mixmark-io/domino");
Object.assign(globalThis, {
  DOMParser: class {
    parseFromString = (html: string): Document => domino().createDocument(html);
  },
});
