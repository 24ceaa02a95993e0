// The presence frame that simulated readers send.

/** Encodes an awareness state. The server fills in the name and colour. */
export function presence(client, clock, state) {
  const json = Buffer.from(JSON.stringify(state))
  const states = Buffer.from([1, ...varint(client), ...varint(clock), ...varint(json.length), ...json])
  return Buffer.from([1, ...varint(states.length), ...states])
}

function varint(number) {
  return number < 128 ? [number] : [(number % 128) + 128, ...varint(Math.floor(number / 128))]
}
