// Optimises wasm modules in place, like `wasm-opt -Oz`: `node shrink.mjs MODULE…`. One process handles all, because startup takes longer than most.
import fs from 'node:fs'
import binaryen from '../../app/editor/node_modules/binaryen/index.js'

// The features that rustc emits and every supported browser has. With all features enabled, browsers reject the module.
const { BulkMemory, BulkMemoryOpt, MutableGlobals, Multivalue, NontrappingFPToInt, ReferenceTypes, SignExt } = binaryen.Features
const features = BulkMemory | BulkMemoryOpt | MutableGlobals | Multivalue | NontrappingFPToInt | ReferenceTypes | SignExt

binaryen.setOptimizeLevel(2)
binaryen.setShrinkLevel(2)
binaryen.setGenerateStackIR(true)
binaryen.setOptimizeStackIR(true)
// Brotli stores similar functions in fewer bytes than merging them saves. Inlining would make them less alike.
binaryen.addPassToSkip('merge-similar-functions')
binaryen.setOneCallerInlineMaxSize(16)

for (const file of process.argv.slice(2)) {
  const module = binaryen.readBinary(fs.readFileSync(file))
  module.setFeatures(features)
  module.optimize()
  // The instances of a generic function compress best side by side. The names are not written.
  module.runPasses(['reorder-functions-by-name'])
  fs.writeFileSync(file, module.emitBinary())
  module.dispose()
}
