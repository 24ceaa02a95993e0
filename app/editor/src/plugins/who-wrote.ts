/** The "Who wrote this" button. Its implementation loads on first use. */
import type * as Y from "yjs";

import type { ToolbarButton } from "./toolbar.ts";

export interface AuthorshipSource {
  proposal: string;
  text: Y.Text;
}

export function whoWroteButton({ proposal, text }: AuthorshipSource): ToolbarButton {
  return {
    name: "Who wrote this",
    icon: "users",
    run: (view) => {
      // If loading fails, nothing happens and the user can press again.
      void import("../authorship/index.ts").then(({ showAuthors }) => view.dom.isConnected && showAuthors(view, text, proposal)).catch(() => undefined);
      return true;
    },
  };
}
