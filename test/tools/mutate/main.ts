/** `npm run mutate`: measures how many mistakes the tests notice. README.md describes the method. */
import { hash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { filesBelow, ROOT, SOURCE_FOLDERS } from '../../support/source/source-files.ts'
import { edited } from '../simulate/planted/copy.ts'
import { AREAS, type MutatedArea } from './areas.ts'
import { HARMLESS } from './harmless.ts'
import {
  type BaselineRun,
  catchOf,
  FILE_LIMIT_MS,
  type MutantCatch,
  quickCatchOf,
  trialsOf,
} from './judge.ts'
import { compiled, drawn, type Mutant, mutantsOf, type SourceTexts, withSwitches } from './mutants.ts'
import { PLANTED } from './planted.ts'
import { runAlone, Tester, type TesterReport } from './tester.ts'

const HELP = `usage: npm run mutate -- [--seed S] [--count N] [--only TEXT]... [--planted]

  --seed S     chooses the random mutants (default: 1)
  --count N    the number of mutants of the engine (default: 200); the office gets a quarter as many
  --only TEXT  runs only those of them whose id, name or path contains TEXT
  --planted    runs the fixed list of test/tools/mutate/planted.ts instead

An interrupted run continues where it stopped. To start again, delete .cache/mutation.
Exit code 0: each mutant is caught or has a reason; 1: one has neither; 2: wrong usage, or a test
fails without a mutant.`

const CACHE = join(ROOT, '.cache/mutation')

type Filter = <T extends { readonly id: string; readonly file: string }>(all: readonly T[]) => readonly T[]

/** The possible mutants of an area, and those that a seed draws. */
interface Draw {
  readonly area: MutatedArea
  readonly seed: number
  readonly sources: SourceTexts
  readonly all: readonly Mutant[]
  readonly sample: readonly Mutant[]
}

process.exitCode = await main().catch((error: unknown) => {
  process.stderr.write(`error: ${error instanceof Error ? error.message : String(error)}\n`)
  return 2
})

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      seed: { type: 'string', default: '1' },
      count: { type: 'string', default: '200' },
      only: { type: 'string', multiple: true, default: [''] },
      planted: { type: 'boolean' },
      help: { type: 'boolean' },
    },
  })
  if (values.help) {
    print(HELP)
    return 0
  }
  for (const name of ['seed', 'count'] as const)
    if (!/^[1-9]\d{0,8}$/.test(values[name]))
      throw new Error(`--${name} is "${values[name]}"; give a whole number of at least 1`)
  const only: Filter = (all) => {
    const chosen = all.filter(({ id, file }) => values.only.some((text) => `${id} ${file}`.includes(text)))
    if (chosen.length === 0) throw new Error(`no mutant of this run matches "${values.only.join('" or "')}"`)
    return chosen
  }
  const missed = await (values.planted
    ? runPlanted(only)
    : runRandom(Number(values.seed), Number(values.count), only))
  return missed === 0 ? 0 : 1
}

/** Returns the number of planted mistakes that their tests miss. */
async function runPlanted(only: Filter): Promise<number> {
  const mistakes = only(PLANTED)
  for (const file of new Set(mistakes.map(({ test }) => test)))
    passed(file, await runAlone({}, { file, limitMs: FILE_LIMIT_MS }))
  let missed = 0
  for (const mistake of mistakes) {
    const modules = compiled({ [mistake.file]: edited(textOf(mistake.file), mistake) })
    const { failure } = await runAlone(modules, { file: mistake.test, limitMs: FILE_LIMIT_MS })
    if (failure === undefined) missed += 1
    print(`${mistake.id}: ${failure === undefined ? 'SURVIVED' : `caught by ${mistake.test}: ${failure}`}`)
  }
  print(`${mistakes.length - missed} of ${mistakes.length} planted mistakes are caught`)
  return missed
}

/** Returns the number of survivors without a reason. */
async function runRandom(seed: number, count: number, only: Filter): Promise<number> {
  const draws = AREAS.map((area) => drawIn(area, seed, count))
  const sample = draws.flatMap((draw) => draw.sample)
  const chosen = only(sample)
  for (const id of Object.keys(HARMLESS))
    if (!draws.some(({ all }) => all.some((mutant) => mutant.id === id)))
      print(`${id} no longer exists: delete it from harmless.ts`)

  const sources = Object.fromEntries(draws.flatMap((draw) => Object.entries(draw.sources)))
  const shared = new Tester(compiled(withSwitches(sources, sample)))
  let missed = 0
  for (const draw of draws) {
    const own = draw.sample.filter((mutant) => chosen.includes(mutant))
    if (own.length === 0) continue
    const survivors = await survivorsOf(own, draw.area.rounds, shared).finally(() => shared.stop())
    missed += printSurvivors(draw, own.length, survivors)
  }
  return missed
}

function drawIn(area: MutatedArea, seed: number, count: number): Draw {
  const files = area.targets
    .flatMap((target) => (target.endsWith('.ts') ? [target] : filesBelow(target)))
    .filter((file) => file.endsWith('.ts'))
  const sources = Object.fromEntries(files.map((file) => [file, textOf(file)]))
  const all = mutantsOf(sources)
  return { area, seed, sources, all, sample: drawn(all, sources, seed, Math.ceil(count * area.share)) }
}

/** Prints an area's survivors and figures. Returns the number of survivors without a reason. */
function printSurvivors({ area, seed, all }: Draw, tried: number, survivors: readonly Mutant[]): number {
  for (const mutant of survivors)
    print(
      `${described(mutant)}\n  ${HARMLESS[mutant.id] ?? 'SURVIVED: add a test, or a reason in harmless.ts'}`,
    )
  const caught = tried - survivors.length
  const missed = survivors.filter(({ id }) => !(id in HARMLESS)).length
  const share = ((100 * caught) / tried).toFixed(1)
  print(
    `${area.name}, seed ${seed}, ${tried} of ${all.length} possible mutants: ${caught} caught (${share}%), ` +
      `${survivors.length - missed} harmless, ${missed} without a test or a reason`,
  )
  return missed
}

async function survivorsOf(
  mutants: readonly Mutant[],
  rounds: readonly RegExp[],
  shared: Tester,
): Promise<readonly Mutant[]> {
  const version = versionOf(shared)
  const left = new Set(mutants)
  for (const [round, tests] of rounds.entries()) {
    const isDue = ({ id }: Mutant): boolean => round === 0 || !(id in HARMLESS)
    if (![...left].some(isDue)) break
    // Mutants may have left wrong values in the caches of the process.
    shared.stop()
    const baselines = await baselinesOf(tests, version, shared)
    const hashes = new Map(baselines.map(({ file, text }) => [file, hash('sha256', text)]))
    for (const [pass, search] of Object.entries({ quick: quickCatchOf, thorough: catchOf })) {
      const due = [...left].filter(isDue)
      const stage = `round ${round + 1}, ${pass}`
      for (const [i, mutant] of due.entries()) {
        // A test file is tried again only if it has changed.
        const keyOf = (file: string): string => `${version} ${stage} ${mutant.id} ${hashes.get(file)}`
        let caught = baselines.map(({ file }) => load<MutantCatch | false>(keyOf(file))).find(Boolean)
        if (!caught) {
          const trials = trialsOf(mutant, baselines)
          const untried = trials.filter(({ file }) => load(keyOf(file)) === undefined)
          caught = await search(mutant.id, untried, shared)
          for (const { file } of caught ? [caught] : untried) save(keyOf(file), caught ?? false)
        }
        if (caught) left.delete(mutant)
        const outcome = caught ? `caught by ${caught.file}: ${caught.failure}` : 'not caught'
        process.stderr.write(`${stage}, ${i + 1}/${due.length}: ${described(mutant)}\n  ${outcome}\n`)
      }
    }
  }
  return [...left]
}

async function baselinesOf(
  pattern: RegExp,
  version: string,
  shared: Tester,
): Promise<readonly BaselineRun[]> {
  const files = filesBelow('test').filter((file) => file.endsWith('.test.ts') && pattern.test(file))
  const baselines: BaselineRun[] = []
  for (const [i, file] of files.entries()) {
    const text = textOf(file)
    const key = `${version} ${text}`
    let report = load<TesterReport>(key)
    if (report === undefined) {
      process.stderr.write(`baseline, ${i + 1}/${files.length}: ${file}\n`)
      report = passed(file, await shared.run({ file, limitMs: FILE_LIMIT_MS }))
      save(key, report)
    }
    baselines.push({ ...report, file, text })
  }
  return baselines
}

function passed(file: string, report: TesterReport): TesterReport {
  if (report.failure !== undefined) throw new Error(`${file} fails without a mutant: ${report.failure}`)
  return report
}

/** Hashes the sample, the product, and the builders and data of the tests. */
function versionOf({ modules }: Tester): string {
  const files = [...SOURCE_FOLDERS, 'test/support', 'test/vectors', 'test/unit', 'test/integration']
    .flatMap(filesBelow)
    .filter((file) => !/\.test\.ts$|\/compiled\//.test(file))
  return hash('sha256', JSON.stringify([modules, files.map((file) => hash('sha256', textOf(file)))]))
}

function load<T>(key: string): T | undefined {
  const path = join(CACHE, hash('sha256', key))
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined
}

function save(key: string, value: unknown): void {
  const unfinished = join(CACHE, String(process.pid))
  mkdirSync(CACHE, { recursive: true })
  writeFileSync(unfinished, JSON.stringify(value))
  renameSync(unfinished, join(CACHE, hash('sha256', key)))
}

function described({ id, file, line, original, replacement }: Mutant): string {
  const short = (code: string): string => code.replace(/\s+/g, ' ').replace(/(?<=^.{50}).+(?=.{50}$)/, '…')
  return `${id} ${file}:${line}: \`${short(original)}\` becomes \`${short(replacement)}\``
}

function textOf(file: string): string {
  return readFileSync(join(ROOT, file), 'utf8')
}

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}
