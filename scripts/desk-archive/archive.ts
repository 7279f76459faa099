/**
 * Builds the zip file that lets people run the clerk's desk without installing Node.js or using a terminal.
 * It contains a start script, a read-me file, psephos from `dist/`, and Node.js. The zip file is reproducible
 * on every machine, because the entries are sorted by name, all timestamps are the same, and `fflate` is
 * deterministic.
 *
 * The desk does not need the packages that contain native binaries (`classic-level`, `@chainsafe/hashtree`).
 * `test/browser/desk/practice.test.ts` checks this.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Zippable, zipSync } from 'fflate'
import { ROOT } from '../build/settings.ts'
import type { TargetSystem } from './systems.ts'

/** The Node.js executable for one operating system, and its licence. */
export interface NodeRuntime {
  readonly node: Uint8Array
  readonly licence: Uint8Array
}

/** The compression level: 0 for tests, otherwise 6. */
type Level = 0 | 6

/**
 * The top-level folder in the zip file. It must not have the same name as the folder that stores the clerk's
 * work.
 */
export const FOLDER = 'psephos-program'

const READ_ME = 'Read me first.txt'
/** The files of `dist/` that the desk needs. */
const NEEDED = /^(?:program|node|web|desk|pages)\/|^licences\.txt$/
const EXECUTABLE = /(?:\/node|\.sh|\.desktop|\/MacOS\/[^/]+)$/
/**
 * The Unix mode bits that mark a regular file. Zip stores the mode in the upper 16 bits of an entry's
 * attributes.
 */
const REGULAR_FILE = 0o100000
/** The value that marks a zip entry's attributes as a Unix file mode. */
const UNIX = 3
/**
 * The modification time of every file in the zip file. Zip stores local times without a zone, so a fixed
 * local time gives the same bytes in every time zone.
 */
const TIME = new Date(2026, 0, 1)

/** Makes the zip file of the clerk's desk for one operating system. */
export function deskArchive(
  system: TargetSystem,
  { node, licence }: NodeRuntime,
  level: Level = 6,
): Uint8Array {
  const { name, version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as Manifest
  const dist = join(ROOT, 'dist')
  const files = new Map<string, Uint8Array>([
    ...filesIn(join(import.meta.dirname, system.template)).map(
      ([path, content]) =>
        [path, ofTemplate(path === READ_ME ? inAllLanguages(content) : content, system, version)] as const,
    ),
    ...filesIn(dist).flatMap(([path, content]) =>
      NEEDED.test(path) ? [[`${system.program}/dist/${path}`, content] as const] : [],
    ),
    [`${system.program}/package.json`, Buffer.from(`${JSON.stringify({ name, version })}\n`)],
    [`${system.program}/LICENSE`, readFileSync(join(ROOT, 'LICENSE'))],
    [`${system.program}/LICENSE of Node.js`, licence],
    [`${system.program}/${system.node.name}`, node],
  ])
  const content: Zippable = {}
  for (const [path, bytes] of [...files].sort(([one], [other]) => (one < other ? -1 : 1))) {
    const mode = REGULAR_FILE | (EXECUTABLE.test(path) ? 0o755 : 0o644)
    content[`${FOLDER}/${path}`] = [bytes, { os: UNIX, attrs: mode * 0x10000, mtime: TIME, level }]
  }
  return zipSync(content)
}

interface Manifest {
  readonly name: string
  readonly version: string
}

/** Returns the relative path and the content of each file below a directory. */
function filesIn(directory: string): readonly (readonly [string, Uint8Array])[] {
  return readdirSync(directory, { recursive: true, withFileTypes: true }).flatMap((entry) => {
    if (!entry.isFile()) return []
    const path = join(entry.parentPath, entry.name)
    return [[path.slice(directory.length + 1).replaceAll('\\', '/'), readFileSync(path)] as const]
  })
}

/** Appends the translations to the English read-me text. A byte order mark tells editors the encoding. */
function inAllLanguages(english: Uint8Array): Uint8Array {
  return Buffer.concat([
    Buffer.from('\ufeff'),
    english,
    readFileSync(join(import.meta.dirname, 'other-languages.txt')),
  ])
}

function ofTemplate(
  content: Uint8Array,
  { template, architecture = '' }: TargetSystem,
  version: string,
): Uint8Array {
  const text = Buffer.from(content)
    .toString()
    .replaceAll('VERSION', version)
    .replaceAll('ARCHITECTURE', architecture)
  return Buffer.from(template === 'windows' ? text.replaceAll('\n', '\r\n') : text)
}
