/**
 * Builds `dist/`: the command, the node's programs, the library with its types, the web pages, the dashboard,
 * the files that the clerk's desk serves, and the list and licences of all bundled packages.
 * Run it with `npm run build`.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { buildDesk } from './build/desk.ts'
import { buildIfChanged } from './build/if-changed.ts'
import { buildLibrary } from './build/library.ts'
import { writeLicences } from './build/licences.ts'
import { buildLocales } from './build/locales.ts'
import { buildNodePrograms } from './build/node-programs.ts'
import { writeBill } from './build/packages.ts'
import { buildDashboard, buildPages, compressPages } from './build/pages.ts'
import { buildProgram } from './build/program.ts'
import { ROOT } from './build/settings.ts'
import { buildTypes } from './build/types.ts'
import { compilerVersion } from './build/wide-kernel.ts'

const FOLDERS = ['apps', 'client', 'consensus', 'core', 'network', 'node', 'scripts', 'storage']
const FILES = ['LICENSE', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json']
/** npm's list of the installed packages. */
const INSTALLED = 'node_modules/.package-lock.json'
const PATHS = {
  inputs: [...FOLDERS, ...FILES, INSTALLED].map((path) => join(ROOT, path)),
  output: join(ROOT, 'dist'),
  stamp: join(ROOT, '.cache/build-stamp'),
}

await buildLocales()
await buildIfChanged(PATHS, compilerVersion(), async () => {
  await rm(PATHS.output, { recursive: true, force: true })
  const files = await Promise.all([
    buildTypes(),
    buildProgram(),
    buildNodePrograms(),
    buildLibrary(),
    buildPages(),
    buildDashboard(),
    buildDesk(),
  ])
  await compressPages()
  await writeLicences(files.flat())
  await writeBill(files.flat())
})
