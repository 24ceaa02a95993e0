/** Joins a proposal's readers once the page is idle, or as soon as the user wants to present. */
import type { Meeting } from "../meeting/meeting.ts";
import { withRetry } from "../net/retry.ts";
import { runWhenIdle } from "../reader/idle.ts";
import { announce } from "../ui/toast.ts";
import type { ReaderHandle } from "./contract.ts";
import type { MeetingHandle, MeetingPage } from "./meeting-contract.ts";

/** `shownText` returns the most recently mounted editor or reader. */
export function deferredMeeting(onCommand: (json: string) => void, shownText: () => ReaderHandle | null): MeetingHandle {
  let meeting: Meeting | null = null;
  let page = "";
  let closed = false;
  const join = async (): Promise<void> => {
    const { Meeting } = await withRetry(() => import("../meeting/meeting.ts"));
    if (!closed) meeting ??= new Meeting(JSON.parse(page) as MeetingPage, (command) => onCommand(JSON.stringify(command)), shownText);
  };
  const cancel = runWhenIdle([join]);
  return {
    update(json: string): void {
      page = json;
      meeting?.update(JSON.parse(json) as MeetingPage);
    },
    present(): void {
      void join().then(
        () => meeting?.present(),
        () => announce("The meeting could not be started. Check your connection and reload the page."),
      );
    },
    close(): void {
      closed = true;
      cancel();
      meeting?.close();
      meeting = null;
    },
  };
}
