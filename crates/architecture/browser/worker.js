// The worker that handles the editor's architecture requests. make/site/wasm.mjs bundles it with the wasm module.
import start, * as architecture from 'architecture'

// A failed download is not logged: the device may be offline, and the next request starts a new worker.
const started = start().then(() => true, () => false)

onmessage = async ({ data: [question, name, ...args] }) => {
  if (!await started) return postMessage([question])
  try {
    postMessage([question, JSON.parse(architecture[name](...args))])
  } catch (error) {
    // The module's memory is unreliable after a panic. The caller gets no result and starts a new worker.
    console.error(error)
    postMessage([question])
  }
}
