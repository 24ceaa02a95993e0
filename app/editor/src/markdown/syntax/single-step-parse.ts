/**
 * Finishes a short parse in one step. CodeMirror stops between steps after 20 ms by the clock, so any pause of a busy device would leave the
 * edit's filters without the syntax at the caret.
 */
import type { PartialParse, Tree } from "@lezer/common";

export class SingleStepParse implements PartialParse {
  constructor(private readonly inner: PartialParse) {}

  advance(): Tree {
    for (;;) {
      const tree = this.inner.advance();
      if (tree) return tree;
    }
  }

  get parsedPos(): number {
    return this.inner.parsedPos;
  }

  get stoppedAt(): number | null {
    return this.inner.stoppedAt;
  }

  stopAt(position: number): void {
    this.inner.stopAt(position);
  }
}
