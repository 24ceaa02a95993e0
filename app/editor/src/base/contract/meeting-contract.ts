/** The interface between `app/src/pages/writing/proposal/meeting.rs` and `features/meeting/`. Values cross it as JSON strings. */
import type { MeetingCommand, Outcome } from "./generated.ts";

export type { AgendaPoint, MeetingCommand, MeetingPage } from "./generated.ts";

/** Pages call `agreed` Settled. Only earlier releases could park a point. */
export type MeetingOutcome = Extract<Outcome, "agreed" | "risk" | "follow_up" | "parked">;

export type SendCommand = (command: MeetingCommand) => void;

export interface MeetingHandle {
  /** Takes a `MeetingPage`. */
  update(json: string): void;
  /** Starts presenting, or takes over from the presenter. */
  present(): void;
  close(): void;
}
