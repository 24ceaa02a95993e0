/** Reconnect delays: exponential with full jitter, so that a restart does not cause a stampede. */

const BASE_MS = 500;
/** Capped so that "Offline" clears soon after the network returns. */
const MAX_MS = 30_000;

/** The wait in ms before attempt `attempt` (0 is the first after a failure). `random` is in [0, 1). */
export function backoff(attempt: number, random: number): number {
  return Math.round(random * Math.min(MAX_MS, BASE_MS * 2 ** Math.min(attempt + 1, 16)));
}
