// Loads lazy wasm parts in the browser when the app's routes request them. make/site/wasm.mjs fills in the list of parts.
import { initSync } from './app.js'

/** Each part's file, and the names of the modules in it. */
const PARTS = {}

/** Instantiated and pending modules, by name. */
const modules = new Map()

async function load ({ file, modules: names }) {
  const response = await fetch(new URL(file, import.meta.url))
  // A TypeError counts as a network failure and is retried. A file that a release has removed is reported at once.
  if (!response.ok) throw new (response.status >= 500 ? TypeError : Error)(`${file}: ${response.status}`)
  const bytes = await response.arrayBuffer()
  const lengths = new Uint32Array(bytes, 0, names.length)
  let start = lengths.byteLength
  const all = names.map((name, i) => {
    const module = new Uint8Array(bytes, start, lengths[i])
    start += lengths[i]
    return instantiate(name, module)
  })
  await Promise.all(all)
}

/** Instantiates a module only once, because a second time would reset its data and tables. */
function instantiate (name, bytes) {
  if (!modules.has(name)) {
    // The main module's exports: its memory and function table.
    const instance = WebAssembly.instantiate(bytes, { __wasm_split: initSync() })
    modules.set(name, instance)
    instance.catch(() => modules.delete(name))
  }
  return modules.get(name)
}

const loading = new Map()

/** Loads a part, waiting for the network if need be, and shares a pending attempt. One that fails is retried on the next request. */
function loadOnce (part) {
  if (!loading.has(part)) {
    const attempt = window.quorum.whenLoaded(() => load(PARTS[part]), true)
    loading.set(part, attempt)
    attempt.catch(() => loading.delete(part))
  }
  return loading.get(part)
}

/** Returns the loader that Rust calls. It reports the result to a function in the table. */
function callback (part) {
  return async (index, data) => {
    const done = await loadOnce(part).then(() => true, (error) => {
      console.error(error)
      return false
    })
    initSync().__indirect_function_table.get(index)(data, done)
  }
}
