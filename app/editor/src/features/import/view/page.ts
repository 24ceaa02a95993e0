/** The import page: choose an archive, read it, and hand its plan to the preview. */
import { RpcError } from "../../../base/net/rpc.ts";
import { createEl } from "../../../base/dom/dom.ts";
import { planChoice } from "../plan.ts";
import { type Choice, nameOf } from "../read/choice.ts";
import { Refusal, Unreadable } from "../read/limits.ts";
import { causeOf, interruptionOf } from "../server.ts";
import { focusAndReveal } from "../../../base/viewport/focus.ts";
import { chooser } from "./chooser.ts";
import { box, button, notice } from "./elements.ts";
import { Preview } from "./preview.ts";
import { Progress } from "./progress.ts";

/** Renders the page into `place`. Its work stops when `place` leaves the document. */
export function showImport(place: HTMLElement, team: string): void {
  if (!place.isConnected) return;
  const leaving = whenRemoved(place);
  const root = createEl("div", "import stack");
  const zone = chooser((choice) => void read(choice), leaving);

  const startOver = (message?: HTMLElement): void => {
    root.replaceChildren(...(message ? [message] : []), zone);
    focusAndReveal(message ?? zone.querySelector("button"));
  };

  const read = async (choice: Choice): Promise<void> => {
    const work = new Progress(team, leaving);
    root.replaceChildren(work.element);
    focusAndReveal(work.stop);
    try {
      const plan = await planChoice(choice, work);
      new Preview({ name: nameOf(choice), team, leaving, startOver }, plan).showIn(root);
    } catch (error) {
      startOver(work.signal.aborted ? undefined : failure(nameOf(choice), error, () => void read(choice)));
    }
  };

  root.append(zone);
  place.replaceChildren(root);
}

function failure(name: string, error: unknown, tryAgain: () => void): HTMLElement {
  const head = createEl("strong", "", `Nothing was imported from ${name}. `);
  if (error instanceof Refusal || error instanceof Unreadable) return notice("danger", head, error.message);
  const cause = error instanceof RpcError ? (interruptionOf(error) ?? causeOf(error)) : "It could not be read. Check your connection.";
  return notice("danger", head, cause, box("div", "line", button("button", "Try again", tryAgain)));
}

function whenRemoved(place: HTMLElement): AbortSignal {
  const controller = new AbortController();
  const observer = new MutationObserver(() => {
    if (place.isConnected) return;
    observer.disconnect();
    controller.abort();
  });
  observer.observe(document.body, { childList: true, subtree: true });
  return controller.signal;
}
