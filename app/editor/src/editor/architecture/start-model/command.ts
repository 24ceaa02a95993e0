/** Asks the author about a sequence diagram, and writes the block that the server makes of the answers. */
import type { EditorView } from "@codemirror/view";

import type { SequenceAnalysis, SequenceChoice } from "../../../base/contract/generated.ts";
import { RpcError, rpc } from "../../../base/net/rpc.ts";
import { announce } from "../../../base/dom/toast.ts";
import { textField, tickList } from "../../controls/form/fields.ts";
import { showForm } from "../../controls/form/form.ts";
import { findAgain, type Sequence, sequences } from "./diagrams.ts";

/** Opens the form at the button, and adds the model after the diagram as one edit. */
export async function startModel(view: EditorView, proposal: string, diagram: Sequence, button: HTMLElement): Promise<void> {
  const convert = (choice?: SequenceChoice): Promise<SequenceAnalysis | string> =>
    rpc("architectures/analyse_sequence", { proposal, text: "live", diagram: diagram.source, choice }).catch(describeFailure);
  const offer = await convert();
  if (typeof offer === "string") return announce(offer);
  if (!view.dom.isConnected) return;
  let chosen = offer;
  const check = async (values: FormData): Promise<string | null> => {
    const separate = values.getAll("separate") as string[];
    if (separate.length === 0 && !offer.participants.some((one) => one.is_in_model && one.can_fail))
      return "Tick at least one participant.";
    const answer = await convert({ flow: values.get("flow") as string, separate });
    if (typeof answer === "string") return answer;
    chosen = answer;
    return answer.block === null ? "The text already has this flow." : null;
  };
  const at = (): DOMRect | null => (button.isConnected ? button.getBoundingClientRect() : null);
  if (await showForm(view, { title: "Start the model", fields: fields(offer), at, check })) write(view, diagram, chosen);
}

function fields({ title, participants }: SequenceAnalysis): HTMLElement[] {
  const ticks = participants.map((one) => ({
    value: one.id,
    label: (one.title || one.id) + (one.is_in_model ? " (already in the model)" : ""),
    checked: one.can_fail,
    disabled: one.is_in_model,
  }));
  const hint = "Tick services, stores and outside systems. Leave out people, files and code that runs inside its caller.";
  return [textField("flow", "Name of the flow", title), tickList("separate", "What can fail separately?", hint, ticks)];
}

function write(view: EditorView, diagram: Sequence, { block, left_out }: SequenceAnalysis): void {
  const now = findAgain(sequences(view.state), diagram);
  if (now) {
    const changes = { from: now.end, insert: `\n\n${block}` };
    view.dispatch({ changes, selection: { anchor: now.end + changes.insert.lastIndexOf("\n") }, scrollIntoView: true });
    view.focus();
  }
  announce(now ? left_out : "The diagram has changed. Start the model again.");
}

function describeFailure(error: unknown): string {
  const { failure, reason } = error instanceof RpcError ? error : new RpcError("failed");
  if (failure === "offline") return "This needs a connection to the server. Try again when you are online.";
  return failure === "signed-out" ? "You have been signed out. Sign in, then try again." : (reason ?? "That did not work. Try again.");
}
