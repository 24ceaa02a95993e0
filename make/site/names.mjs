// Strips function names from a wasm module. They are most of a small module, and only debuggers use them.
import fs from 'node:fs'

/** Removes the name section from a module file, in place. */
export function dropNames (file) {
  const module = fs.readFileSync(file)
  const kept = [module.subarray(0, 8)]
  for (let at = 8; at < module.length;) {
    const [size, content] = readLeb128(module, at + 1)
    const [length, name] = module[at] === 0 ? readLeb128(module, content) : [0, content]
    if (module.toString('utf8', name, name + length) !== 'name') kept.push(module.subarray(at, content + size))
    at = content + size
  }
  fs.writeFileSync(file, Buffer.concat(kept))
}

/** Reads an unsigned LEB128 number and returns it with its end offset. */
function readLeb128 (bytes, at) {
  let value = 0
  for (let shift = 0; ; shift += 7) {
    const byte = bytes[at++]
    value += (byte & 127) * 2 ** shift
    if (byte < 128) return [value, at]
  }
}
