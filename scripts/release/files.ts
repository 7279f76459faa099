/** Makes the files of a release from `dist/`. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BILL, type BomComponent, billOf, componentIn, manifestIn } from '../build/packages.ts'
import { ROOT } from '../build/settings.ts'
import { deskArchive, type NodeRuntime } from '../desk-archive/archive.ts'
import { fetchRuntime } from '../desk-archive/runtime.ts'
import { RELEASE, SYSTEMS, VERSION } from '../desk-archive/systems.ts'
import { installedPackages, writeDebianPackage } from './debian.ts'

/** Node.js for each system, by the names of {@link SYSTEMS}. */
export type NodeRuntimes = ReadonlyMap<string, NodeRuntime>

/** Tells the person who waits what happens. */
export function report(line: string): void {
  process.stderr.write(`${line}\n`)
}

/**
 * Gets Node.js for each system. A download that fails is reported and left out, and sets the exit code. So a
 * user who is offline sees all missing files in one run.
 */
export async function fetchRuntimes(names: readonly string[]): Promise<NodeRuntimes> {
  const source = { release: RELEASE, downloads: join(ROOT, 'archives/downloads'), report }
  const runtimes = new Map<string, NodeRuntime>()
  for (const name of names) {
    const system = SYSTEMS[name]
    if (system === undefined)
      throw new Error(`there is no archive for "${name}"; the systems are ${Object.keys(SYSTEMS).join(', ')}`)
    try {
      runtimes.set(name, await fetchRuntime(system, source))
    } catch (error) {
      report((error as Error).message)
      process.exitCode = 1
    }
  }
  return runtimes
}

/** Writes all files into `directory`, and returns their checksums. `runtimes` must include `linux`. */
export function writeRelease(directory: string, runtimes: NodeRuntimes, tell = report): string {
  mkdirSync(directory, { recursive: true })
  tell("Making npm's package")
  const tarball = writeTarball(directory)
  tell('Making the Debian package')
  const debian = writeDebianPackage(join(directory, tarball), runtimes.get('linux')!, directory)
  tell("Making the desk's archives")
  const files = [tarball, debian, ...writeDeskArchives(directory, runtimes), writeWholeBill(directory)]
  const checksums = checksumsOf(directory, files)
  writeFileSync(join(directory, 'SHA256SUMS'), checksums)
  return checksums
}

/** Writes npm's package, and returns the file's name. */
export function writeTarball(directory: string): string {
  // The script `prepack` would build everything again.
  execFileSync('npm', ['pack', '--ignore-scripts', '--loglevel=error', '--pack-destination', directory], {
    cwd: ROOT,
  })
  return `psephos-${manifestIn('.').version}.tgz`
}

/** Writes the desk's archive for each runtime, and returns the files' names. */
export function writeDeskArchives(directory: string, runtimes: NodeRuntimes): readonly string[] {
  mkdirSync(directory, { recursive: true })
  return [...runtimes].map(([name, runtime]) => {
    const file = `psephos-desk-${manifestIn('.').version}-${name}.zip`
    writeFileSync(join(directory, file), deskArchive(SYSTEMS[name]!, runtime))
    return file
  })
}

/** Writes the bill of the bundled packages, the installed ones and Node.js, and returns the file's name. */
function writeWholeBill(directory: string): string {
  const { components } = JSON.parse(readFileSync(BILL, 'utf8')) as { components: readonly BomComponent[] }
  const node: BomComponent = {
    type: 'platform',
    name: 'node',
    version: VERSION.slice(1),
    purl: `pkg:generic/node@${VERSION.slice(1)}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${VERSION.slice(1)}:*:*:*:*:*:*:*`,
    description: "Node.js, in the Debian package and the desk's archives",
    licenses: [{ expression: 'MIT' }],
  }
  const file = `psephos-${manifestIn('.').version}.cdx.json`
  writeFileSync(join(directory, file), billOf([...components, ...installedPackages().map(componentIn), node]))
  return file
}

/** Returns the SHA-256 of files, in the form that `sha256sum --check` reads. */
export function checksumsOf(directory: string, files: readonly string[]): string {
  const hashOf = (file: string): string =>
    createHash('sha256')
      .update(readFileSync(join(directory, file)))
      .digest('hex')
  return files.map((file) => `${hashOf(file)}  ${file}\n`).join('')
}
