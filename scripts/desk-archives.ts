/**
 * Builds the zip files of the clerk's desk, for people who do not have Node.js. Reads `dist/` and writes to
 * `archives/`. Run `npm run package:desk`, optionally followed by the operating systems to build for. The
 * script prints the SHA-256 of each zip file, which should be published with the file.
 */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './build/settings.ts'
import { deskArchive } from './desk-archive/archive.ts'
import { fetchRuntime } from './desk-archive/runtime.ts'
import { RELEASE, SYSTEMS } from './desk-archive/systems.ts'

const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string }
const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SYSTEMS)
const source = {
  release: RELEASE,
  downloads: join(ROOT, 'archives/downloads'),
  report: (line: string): void => {
    process.stderr.write(`${line}\n`)
  },
}
mkdirSync(join(ROOT, 'archives'), { recursive: true })
for (const name of names) {
  const system = SYSTEMS[name]
  if (system === undefined)
    throw new Error(`there is no archive for "${name}"; the systems are ${Object.keys(SYSTEMS).join(', ')}`)
  const runtime = await fetchRuntime(system, source).catch(({ message }: Error) => {
    source.report(message)
    process.exitCode = 1
  })
  // Continue with the next system, so that a user who is offline sees all missing files in one run.
  if (!runtime) continue
  const archive = deskArchive(system, runtime)
  const file = `psephos-desk-${version}-${name}.zip`
  writeFileSync(join(ROOT, 'archives', file), archive)
  const hash = createHash('sha256').update(archive).digest('hex')
  process.stdout.write(`${hash}  archives/${file}  ${Math.round(archive.length / 1e6)} MB\n`)
}
