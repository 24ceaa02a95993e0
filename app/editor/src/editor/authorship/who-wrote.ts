/** The "Who wrote this" button. Its implementation loads on first use. */
import type * as Y from "yjs";

import type { ToolbarAction } from "../controls/toolbar-controls.ts";
import { loadNow } from "../../base/net/chunks.ts";

export interface AuthorshipSource {
  proposal: string;
  text: Y.Text;
}

export function whoWroteButton({ proposal, text }: AuthorshipSource): ToolbarAction {
  return {
    name: "Who wrote this",
    icon: "users",
    run: (view) => {
      void loadNow(() => import("./index.ts")).then((code) => view.dom.isConnected && code?.showAuthors(view, text, proposal)).catch(() => undefined);
      return true;
    },
  };
}
