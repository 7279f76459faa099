import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { build } from 'esbuild'
import { checkLateImports } from '../../../scripts/build/late-imports.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('the build of the command', () => {
  it('refuses a named export of a CommonJS module that is loaded late', () =>
    inTemporaryDirectory(async (root) => {
      await writeFile(join(root, 'late.cjs'), 'exports.run = 1')
      const check = async (source: string): Promise<void> => {
        await writeFile(join(root, 'main.mjs'), source)
        const { metafile } = await build({
          absWorkingDir: root,
          entryPoints: ['main.mjs'],
          bundle: true,
          format: 'esm',
          metafile: true,
          write: false,
        })
        checkLateImports(metafile, root)
      }
      await check("export const { run } = (await import('./late.cjs')).default")
      await assert.rejects(
        check("export const { run } = await import('./late.cjs')"),
        /only a default export/,
      )
    }))
})
