/**
 * Builds the validator, its worker threads and the web server into `dist/node/` and `dist/web/`. Each is a bundle
 * of its own, and shares no file with another program. So it contains only the code that it imports.
 */
import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { NODE_PROGRAMS, type NodeProgram } from '../../node/system/installation.ts'
import { bundleModules, pastEntries, writeModules } from './modules.ts'
import { bundledIn, ROOT } from './settings.ts'
import { buildWideKernel } from './wide-kernel.ts'

/** Builds the programs, and returns the paths of all files that are bundled in them. */
export async function buildNodePrograms(): Promise<readonly string[]> {
  const names = (Object.keys(NODE_PROGRAMS) as NodeProgram[]).filter((name) =>
    existsSync(join(ROOT, NODE_PROGRAMS[name].source)),
  )
  const files = await Promise.all(names.map(buildNodeProgram))
  await buildWideKernel(join(ROOT, 'dist/node'))
  return files.flat()
}

async function buildNodeProgram(name: NodeProgram): Promise<readonly string[]> {
  const { source, built } = NODE_PROGRAMS[name]
  const outdir = join(ROOT, dirname(built))
  const stem = basename(built, '.js')
  const { metafile, files } = await bundleModules({
    entryPoints: [source],
    outdir,
    entryNames: stem,
    chunkNames: `${stem}-[name]-[hash]`,
    plugins: [pastEntries()],
  })
  await writeModules(outdir, files)
  return bundledIn(metafile)
}
