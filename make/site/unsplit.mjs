// @ts-check
// Stands in for the splitter outside a release. All code stays in one module, and each part is an empty file that pages must still load.
import fs from 'node:fs'

/**
 * Connects what `#[wasm_split]` imports to the loader, in a module that is already bound.
 *
 * @param {string} folder Holds app.js and app_bg.wasm.
 * @returns {{ needs: Record<string, string[]>, links: string }} The modules of each part, and the loader's further exports.
 */
export function joinParts(folder) {
  const module = new WebAssembly.Module(fs.readFileSync(`${folder}/app_bg.wasm`))
  const imports = WebAssembly.Module.imports(module).filter(({ name }) => name.startsWith('__wasm_split_'))
  const script = fs.readFileSync(`${folder}/app.js`, 'utf8')
  fs.writeFileSync(`${folder}/app.js`, script.replaceAll(`from "${imports[0]?.module}"`, 'from "./__wasm_split.js"'))

  const names = [...new Set(imports.map(({ name }) => name))]
  const parts = names.flatMap((name) => /^__wasm_split_load_(.+)/.exec(name)?.[1] ?? [])
  // The macro gives each lazy function an import and an export, whose names differ only in that word.
  const links = names
    .filter((name) => name.includes('00_import_'))
    .map((name) => `export const ${name} = (...values) => initSync().${name.replace('00_import_', '00_export_')}(...values)\n`)
  return { needs: Object.fromEntries(parts.map((part) => [part, []])), links: links.join('') }
}
