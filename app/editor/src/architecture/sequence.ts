/** What the reader and the editor share of "Analyse this". The server converts the diagram (`crates/architecture/src/sequence.rs`). */
import { RpcError, rpc } from "../net/rpc.ts";

/** `SequenceAnalysis` in `crates/model/src/library/architecture_edit.rs`. */
export interface SequenceAnalysis {
  picture: string;
  lead: string[];
  left_out: string;
  /** Null if the text has the flow already. */
  block: string | null;
}

/** Whether a Mermaid source is a sequence diagram. Front matter and comments may come before its keyword. */
export function isSequence(source: string): boolean {
  return /^[ \t]*sequenceDiagram\b/m.test(source);
}

/** Analyses one of a proposal's texts with a diagram's flow. `text` is a `ComparisonSide`. */
export function analyseSequence(proposal: string, text: unknown, diagram: string): Promise<SequenceAnalysis> {
  return rpc("architectures/analyse_sequence", { proposal, text, diagram });
}

/** Returns a sentence about a failed request. */
export function describeFailure(error: unknown): string {
  const { failure, reason } = error instanceof RpcError ? error : new RpcError("failed");
  if (failure === "offline") return "This needs a connection to the server. Try again when you are online.";
  return failure === "signed-out" ? "You have been signed out. Sign in, then try again." : (reason ?? "That did not work. Try again.");
}
