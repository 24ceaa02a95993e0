/** Joins a proposal's readers once the page is idle, or as soon as the user wants to present. */
import type { Meeting } from "../../features/meeting/meeting.ts";
import { loadNow, whenLoaded } from "../../base/net/chunks.ts";
import { runWhenIdle } from "../../base/dom/idle.ts";
import type { ReaderHandle } from "../../base/contract/contract.ts";
import type { MeetingHandle, MeetingPage } from "../../base/contract/meeting-contract.ts";

/** `shownText` returns the most recently mounted editor or reader. */
export function deferredMeeting(onCommand: (json: string) => void, shownText: () => ReaderHandle | null): MeetingHandle {
  let meeting: Meeting | null = null;
  let page = "";
  let closed = false;
  const join = async (load: typeof loadNow): Promise<void> => {
    const code = await load(() => import("../../features/meeting/meeting.ts"));
    if (code && !closed)
      meeting ??= new code.Meeting(JSON.parse(page) as MeetingPage, (command) => onCommand(JSON.stringify(command)), shownText);
  };
  const cancel = runWhenIdle([() => join(whenLoaded)]);
  return {
    update(json: string): void {
      page = json;
      meeting?.update(JSON.parse(json) as MeetingPage);
    },
    present(): void {
      void join(loadNow).then(() => meeting?.present());
    },
    close(): void {
      closed = true;
      cancel();
      meeting?.close();
      meeting = null;
    },
  };
}
