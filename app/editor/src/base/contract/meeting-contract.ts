/** The interface between `app/src/pages/writing/proposal/meeting.rs` and `meeting/`. Values cross it as JSON strings. */

/** What the page shows, and what its user may do. */
export interface MeetingPage {
  proposal: string;
  account: string;
  /** The end of the page's address, such as `read?text=2` or `write`. */
  text: string;
  /** The thread whose card is open. It may be the user's draft. */
  active: string | null;
  /** Whether everyone can see that thread. */
  activeIsPublic: boolean;
  /** Whether the user may give a point an outcome. */
  mayConclude: boolean;
  /** Whether they may also make it someone's follow-up. */
  mayAssign: boolean;
  /** The open points, blocking ones first. */
  agenda: AgendaPoint[];
}

export interface AgendaPoint {
  id: string;
  words: string;
  /** Who raised it and how long its thread is, or else its outcome. */
  about: string;
  blocking: boolean;
  outcome: MeetingOutcome | null;
}

/** Pages call `agreed` Settled. Only earlier releases could park a point. */
export type MeetingOutcome = "agreed" | "risk" | "follow_up" | "parked";

/** What a meeting asks of the page. */
export type MeetingCommand =
  /** The user has begun to present or to follow. */
  | { begin: Record<string, never> }
  | { open: { text: string } }
  /** Opens a thread's card, or none. */
  | { show: { thread: string | null; scroll: boolean } }
  /** Puts a UTF-16 offset of the source `y` px below the window's top. */
  | { scroll: { offset: number; y: number } }
  /** The user has posted an outcome. */
  | { posted: Record<string, never> }
  /** The presenter has ended the meeting. */
  | { end: Record<string, never> };

export type SendCommand = (command: MeetingCommand) => void;

export interface MeetingHandle {
  /** Takes a `MeetingPage`. */
  update(json: string): void;
  /** Starts presenting, or takes over from the presenter. */
  present(): void;
  close(): void;
}
