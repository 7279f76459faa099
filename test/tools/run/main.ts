/** Runs test files from one queue, the longest first. `npm test -- --help` lists the options. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { Command, Option } from 'commander'
import { SLICES } from '../../support/basics/depth.ts'
import { filesBelow, ROOT, SOURCE_FOLDERS, sourceFiles } from '../../support/source/source-files.ts'
import { DEEP_ONLY } from './deep-only.ts'
import { planQueues, type Queues, selectSlice } from './queue.ts'
import { findImporters, findReached } from './reach.ts'
import { formatDearest, loadSeconds, readTimes, saveSeconds } from './times.ts'

/** The tests of these suites only compute. The others also wait for real processes, so more of them run at once. */
const COMPUTING = /^test\/(?:unit|simulation)\//

const command = new Command('npm test --')
  .argument('[places...]', 'suites, folders or files in test/, or "all" (default: unit)')
  .option('--changed [commit]', 'only the files that the changes since a commit can reach (default: HEAD)')
  .option('--deep', 'add the deep tier, with a fresh seed unless PSEPHOS_SEED names one')
  .addOption(
    new Option('--slice <hex>', `run one of ${SLICES} slices at full depth, chosen by a commit's hash`).env(
      'PSEPHOS_SLICE',
    ),
  )
  .option('--list', 'print the files, and run nothing')
  .option('--dearest', 'print the dearest files of the earlier runs in this checkout, and run nothing')
  .option('--save-times', 'keep the times of this run for the order of later runs')
  .parse()
const options = command.opts<{
  changed?: string | true
  deep?: true
  slice?: string
  list?: true
  dearest?: true
  saveTimes?: true
}>()

const ALL = filesBelow('test').filter((path) => path.endsWith('.test.ts'))
const SUITES = [...new Set(ALL.map((file) => file.split('/')[1]))].join(', ')
const deepOnly = new Set(Object.keys(DEEP_ONLY))
const seconds = loadSeconds()

function print(line: string): void {
  process.stdout.write(`${line}\n`)
}

/** Returns the paths that the arguments name. */
function listPlaces(): readonly string[] {
  const places = command.args.length > 0 ? command.args : ['unit']
  return places.map((place) => {
    const path = place === 'all' ? 'test' : `test/${place.replace(/^(?:\.\/)?test\/|\/$/g, '')}`
    const isFolder = ALL.some((file) => file.startsWith(`${path}/`))
    return isFolder || path.endsWith('.test.ts') ? path : `${path}.test.ts`
  })
}

function listChanged(since: string): readonly string[] {
  return [
    ['diff', '-z', '--name-only', '--no-renames', since, '--'],
    ['ls-files', '-z', '--others', '--exclude-standard'],
  ].flatMap((words) => execFileSync('git', words, { cwd: ROOT, encoding: 'utf8' }).split('\0').slice(0, -1))
}

function selectFiles(places: readonly string[], changed: readonly string[] | undefined): readonly string[] {
  const files = new Set(
    places.flatMap((path) => {
      const found = ALL.filter((file) => file === path || file.startsWith(`${path}/`))
      return found.length > 0
        ? found
        : command.error(`error: ${path} does not exist; the suites are ${SUITES}`)
    }),
  )
  if (changed === undefined) return [...files]
  return [...files.intersection(findReached(sourceFiles([...SOURCE_FOLDERS, 'scripts', 'test']), changed))]
}

function selectAtFullDepth(): readonly string[] {
  if (options.deep) return ALL
  if (options.slice === undefined) return []
  if (!/^[\da-f]+$/i.test(options.slice)) command.error(`error: --slice ${options.slice} is not hexadecimal`)

  const readers = findImporters(sourceFiles(['test']), ['test/support/basics/depth.ts'])
  return selectSlice({ deepOnly, deeper: readers.intersection(new Set(ALL)) }, seconds, options.slice)
}

/** Runs the files in their order, and says whether all passed. The output waits for `turn`, if there is one. */
async function runMocha(
  files: readonly string[],
  jobs: number,
  env: NodeJS.ProcessEnv,
  turn?: Promise<unknown>,
): Promise<boolean> {
  if (files.length === 0) return true
  // With one job, mocha would start no worker, and the plugins of `.mocharc.json` would log no times.
  const words = [join(ROOT, 'node_modules/mocha/bin/mocha.js'), '--parallel', `--jobs=${Math.max(2, jobs)}`]
  const mocha = spawn(process.execPath, [...words, ...files], {
    cwd: ROOT,
    env: { ...process.env, ...env },
    stdio: ['ignore', turn ? 'pipe' : 'inherit', 'inherit'],
  })
  const [[code], output] = await Promise.all([once(mocha, 'exit'), mocha.stdout && text(mocha.stdout), turn])
  if (output) print(`At full depth:${output}`)
  return code === 0
}

/** Builds psephos, runs both queues at once, prints the summary, and says whether all tests passed. */
async function runQueues({ usual, deep }: Queues): Promise<boolean> {
  const seed = process.env.PSEPHOS_SEED ?? `${options.deep ? randomInt(2, 1_000_000) : 1}`
  const seedNote = `This run has the seed ${seed}. Repeat a file with: PSEPHOS_SEED=${seed} npm test -- --deep FILE`
  print(options.deep ? seedNote : `${usual.length + deep.length} test files`)
  if (!options.deep) for (const file of deep) print(`at full depth: ${file}`)

  const build = spawnSync(process.execPath, ['scripts/build.ts'], { cwd: ROOT, stdio: 'inherit' })
  if (build.status !== 0) return false

  const earlier = readTimes().length
  const jobs = availableParallelism() + ([...usual, ...deep].every((file) => COMPUTING.test(file)) ? 1 : 3)
  const deepEnv = { PSEPHOS_DEEP: '1', PSEPHOS_SEED: seed }
  const usualRun = runMocha(usual, jobs, { PSEPHOS_SLICE: options.slice })
  const deepRun = usual.length === 0 ? runMocha(deep, jobs, deepEnv) : runMocha(deep, 2, deepEnv, usualRun)
  const passes = await Promise.all([usualRun, deepRun])

  const times = readTimes().slice(earlier)
  if (command.args.length > 0) print(formatDearest(times))
  if (options.deep) print(seedNote)
  if (options.saveTimes) {
    const usualTimes = times.filter(({ file }) => deepOnly.has(file) || !deep.includes(file))
    saveSeconds(ALL, usualTimes)
  }
  return passes.every(Boolean)
}

const places = listPlaces()
const changed = options.changed ? listChanged(options.changed === true ? 'HEAD' : options.changed) : undefined
// A file that is named or changed runs, whatever its tier.
const leftOut = deepOnly.difference(new Set([...places, ...(changed ?? [])]))
const queues = planQueues(selectFiles(places, changed), new Set(selectAtFullDepth()), leftOut, seconds)
if (queues.usual.length + queues.deep.length === 0 && changed === undefined)
  command.error('error: these tests are all in the deep tier; add --deep')

if (options.dearest) print(formatDearest([...new Map(readTimes().map((row) => [row.file, row])).values()]))
else if (options.list)
  print([...queues.usual, ...queues.deep.map((file) => `${file} (at full depth)`)].join('\n'))
else process.exitCode = (await runQueues(queues)) ? 0 : 1
