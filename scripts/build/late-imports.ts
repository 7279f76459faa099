/**
 * Finds late imports that work in the source but fail in the bundle. There, `import()` of a CommonJS package
 * gives only a default export, while Node.js also finds its named exports.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Metafile } from 'esbuild'

/** Throws if an ES module of the bundle loads a CommonJS module late, and does not take its `default`. */
export function checkLateImports({ inputs }: Metafile, root: string): void {
  for (const [file, { format, imports }] of Object.entries(inputs))
    for (const { kind, path, original } of imports) {
      if (format === 'cjs' || kind !== 'dynamic-import' || inputs[path]?.format !== 'cjs') continue
      const call = `import('${original}')`
      const [, ...uses] = readFileSync(join(root, file), 'utf8').replaceAll('"', "'").split(call)
      if (uses.length === 0 || uses.some((use) => !use.startsWith(').default')))
        throw new Error(
          `${file}: ${original} has only a default export in the bundle; write (await ${call}).default`,
        )
    }
}
