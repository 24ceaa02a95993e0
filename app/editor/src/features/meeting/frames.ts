/** The frames of `/sync/{proposal}?presence=1`. They are coded here, because sharing lib0 with the editor would cost that another request. */

const AWARENESS = 1;
const AUDIENCE = 103;

/** Asks for everyone's states. It doubles as a ping. */
export const QUERY = Uint8Array.of(3);

export type Frame =
  /** A state is null for a client that is no longer listed. */
  | { type: "states"; states: [client: number, state: unknown][] }
  | { type: "counts"; present: number; following: number }
  | { type: "unknown" };

export function encodeState(client: number, clock: number, json: string): Uint8Array {
  const state = new TextEncoder().encode(json);
  const body = [1, ...varint(client), ...varint(clock), ...varint(state.length), ...state];
  return Uint8Array.from([AWARENESS, ...varint(body.length), ...body]);
}

export function decodeFrame(bytes: Uint8Array): Frame {
  let at = 0;
  const number = (): number => {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = bytes[at++];
      if (byte === undefined) throw new Error("The frame ends too soon.");
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  };
  const type = number();
  if (type === AUDIENCE) return { type: "counts", present: number(), following: number() };
  if (type !== AWARENESS) return { type: "unknown" };
  const [, count] = [number(), number()];
  const states: [number, unknown][] = [];
  while (states.length < count) {
    const [client, , length] = [number(), number(), number()];
    states.push([client, JSON.parse(new TextDecoder().decode(bytes.subarray(at, at + length)))]);
    at += length;
  }
  return { type: "states", states };
}

function varint(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) + 128, ...varint(Math.floor(value / 128))];
}
