/**
 * Runs the tests of the newest release that are about lists and sheets, notes each input of its readers, and writes the
 * file of `readings.ts`: `node test/tools/pin/make-readings.ts`.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync, constants } from 'node:zlib'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import {
  outcomeOf,
  type ReaderInput,
  type RecordedReading,
  type ReleaseReaders,
  readingsFile,
} from '../../support/promises/readings.ts'
import {
  NEWEST_RELEASE,
  RELEASE_COMMIT,
  RELEASED_DIRECTORY,
  wholeRelease,
} from '../../support/releases/released.ts'
import { ROOT } from '../../support/source/source-files.ts'

/** Maximum length of an input and of its outcome. Longer ones only test limits and speed. */
const LENGTH_MAX = 100_000

/** The file of each reader in `apps/office/`. */
const FILES: Readonly<Record<keyof ReleaseReaders, string>> = {
  readVoterList: 'importing/voters/voter-list.ts',
  readRankings: 'counting/ballots/read.ts',
  readPabulib: 'counting/budgets/read.ts',
  readHolders: 'register/codes/credentials-file.ts',
  readEnrolments: 'register/codes/enrolments-file.ts',
  readList: 'importing/tables/read.ts',
}
/** The parts of `readList` that have tests of their own. Their inputs are noted as its inputs. */
const PARTS = {
  readWorkbook: 'importing/tables/workbook.ts',
  readDelimited: 'importing/tables/delimited.ts',
  readTextBytes: 'base/files/decode-text.ts',
}

/** The beginnings of the names of test files in that release. */
const TESTS = [
  'office/{importing,counting,register}/',
  'office/{documents/addresses,mail/recipients,base/spreadsheet}',
  'cli/{count-,mappings,paper-,offline-commands}',
  'desk/voters{,/}',
  'enrolment/{birth-dates,merge,name-parts,people}',
].map((pattern) => `test/{unit,integration}/${pattern}*.test.ts`)

/** This test replays the readings of earlier releases, which have their own files. */
const EARLIER = '**/importing/released.test.ts'

/** Makes a function in a copy of the release note its input, unless another reader has called it. */
function noteInputs(file: string, name: string, log: string): void {
  const source = readFileSync(file, 'utf8').replace(`export function ${name}(`, 'function unnoted(')
  const noting = `
    export function ${name}(input, options, ...rest) {
      if (globalThis.isReading) return unnoted(input, options, ...rest)
      if (input.length <= ${LENGTH_MAX}) {
        const bytes = Buffer.from(input).toString('latin1')
        const reader = '${name in FILES ? name : 'readList'}'
        const plain = (_, value) => (typeof value === 'bigint' ? { bigint: String(value) } : value)
        const line = JSON.stringify({ reader, bytes, options: typeof options === 'object' ? options : {} }, plain)
        process.getBuiltinModule('fs').appendFileSync(${JSON.stringify(log)}, line + '\\n')
      }
      globalThis.isReading = true
      try { return unnoted(input, options, ...rest) } finally { globalThis.isReading = false }
    }`
  writeFileSync(file, source + noting)
}

/** Returns the inputs, without options that only name a command's files or output. */
async function inputsOfTests(copy: string): Promise<readonly ReaderInput[]> {
  const log = join(copy, 'inputs')
  const input = execFileSync('git', ['archive', RELEASE_COMMIT], { cwd: ROOT, maxBuffer: 2 ** 28 })
  execFileSync('tar', ['-x'], { cwd: copy, input })
  for (const name of ['node_modules', 'dist']) symlinkSync(join(RELEASED_DIRECTORY, name), join(copy, name))
  for (const [name, file] of Object.entries({ ...FILES, ...PARTS }))
    noteInputs(join(copy, 'apps/office', file), name, log)
  execFileSync('npx', ['mocha', '--exit', '--reporter', 'dot', '--ignore', EARLIER, ...TESTS], {
    cwd: copy,
    stdio: 'inherit',
  })
  const withoutPaths = (name: string, value: unknown): unknown =>
    name === 'json' || (name !== 'bytes' && typeof value === 'string' && value.startsWith(tmpdir()))
      ? undefined
      : value
  const lines = readFileSync(log, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.stringify(JSON.parse(line), withoutPaths))
  return [...new Set(lines)].map((line) => JSON.parse(line))
}

wholeRelease()
const modules = Object.values(FILES).map((file) => import(join(RELEASED_DIRECTORY, 'apps/office', file)))
const readers: ReleaseReaders = Object.assign({}, ...(await Promise.all(modules)))
const readings: readonly RecordedReading[] = (await inTemporaryDirectory(inputsOfTests))
  .map((input) => ({ ...input, outcome: outcomeOf(input, readers) }))
  .filter(({ outcome }) => JSON.stringify(outcome).length <= LENGTH_MAX)
  .filter((reading) => !JSON.stringify(reading).includes(`${tmpdir()}/`))
writeFileSync(
  readingsFile(NEWEST_RELEASE),
  brotliCompressSync(JSON.stringify(readings), { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
)
