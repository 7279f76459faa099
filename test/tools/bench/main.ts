/**
 * `npm run bench -- NAME`: measures one thing, or several. To add a measurement, write a file with a function
 * `run` and add it to the table.
 */
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { type BenchOptions, type BenchReporter, createReport } from './report.ts'

interface Measurement {
  readonly what: string
  /** The options that it takes, with their defaults. 0 means that the measurement chooses the value. */
  readonly options?: Partial<BenchOptions>
  readonly load: () => Promise<{ run(report: BenchReporter, options: BenchOptions): Promise<unknown> }>
}

const MEASUREMENTS: Readonly<Record<string, Measurement>> = {
  visit: {
    what: 'whole visits with TLS, files and time to read, beside the release and a bare server',
    options: { rate: 75, seconds: 60, reading: 15, idle: 10, rounds: 1 },
    load: () => import('./visit.ts'),
  },
  'visit-own': {
    what: 'the same without the release',
    options: { rate: 75, seconds: 60, reading: 15, idle: 10 },
    load: async () => ({ run: (await import('./visit.ts')).runOwn }),
  },
  'visit-open': {
    what: 'the memory of daemons while many voters have the page open',
    options: { voters: 10_000, rate: 200 },
    load: async () => ({ run: (await import('./visit.ts')).runOpen }),
  },
  crowd: {
    what: "the page's questions without TLS and files, beside the release and a bare server",
    options: { rate: 150, seconds: 30, rounds: 3 },
    load: () => import('./crowd.ts'),
  },
  'crowd-peak': {
    what: 'the highest rate of these voters with p95 under a second, beside the release',
    options: { rate: 1000, seconds: 8, rounds: 3 },
    load: async () => ({ run: (await import('./crowd.ts')).runPeak }),
  },
  'crowd-trickle': {
    what: 'the cost of a few voters a second, and the wait of a lone one, beside the release',
    options: { rate: 5, seconds: 20, rounds: 3 },
    load: async () => ({ run: (await import('./crowd.ts')).runTrickle }),
  },
  'crowd-overload': {
    what: 'three times --rate voters a second, beside that rate without overload',
    options: { rate: 460, seconds: 60 },
    load: async () => ({ run: (await import('./crowd.ts')).runOverload }),
  },
  elections: {
    what: 'ballots with receipts in 1,700 open elections, beside the release and one election',
    options: { rate: 150, seconds: 20, scale: 100, rounds: 1 },
    load: () => import('./elections.ts'),
  },
  'budget-page': {
    what: 'a ballot of 100 projects with a spending limit on a slow phone, beside one without',
    options: { rounds: 7 },
    load: () => import('./budget-page.ts'),
  },
  hall: {
    what: 'telephones that wait for a vote to open, and then cast together',
    options: { voters: 2000 },
    load: () => import('./hall.ts'),
  },
  events: {
    what: 'the next two',
    options: { voters: 2000, rate: 100, seconds: 20, scale: 100 },
    load: () => import('./events.ts'),
  },
  'events-listeners': {
    what: '--voters listeners at one node: their delay, and the receipts beside those without them',
    options: { voters: 2000, rate: 100, seconds: 20 },
    load: async () => ({ run: (await import('./events.ts')).runListeners }),
  },
  'events-catch-up': {
    what: "the bytes of ten years' events, beside those of the chain",
    options: { scale: 100 },
    load: async () => ({ run: (await import('./events.ts')).runCatchUp }),
  },
  batches: {
    what: 'the cost of ballots that are sent in batches, beside the release',
    options: { rate: 1000, seconds: 30, rounds: 3 },
    load: async () => ({ run: (await import('./network-vs-etcd.ts')).runBatches }),
  },
  'network-vs-etcd': {
    what: 'the most ballots a second that four daemons keep up for a minute, beside the writes of etcd',
    options: { rate: 4500, rounds: 3 },
    load: () => import('./network-vs-etcd.ts'),
  },
  age: {
    what: 'start, memory, pages and old receipts after ten years, beside a new network',
    options: { scale: 100, seconds: 10 },
    load: () => import('./age.ts'),
  },
  'age-receipts': {
    what: 'only the old receipts',
    options: { scale: 100, seconds: 10 },
    load: async () => ({ run: (await import('./age.ts')).runReceipts }),
  },
  'age-backups': {
    what: 'backups after ten years: two beside copying and hashing, and the room of seven',
    options: { scale: 100 },
    load: async () => ({ run: (await import('./age.ts')).runBackups }),
  },
  'age-disposal': {
    what: 'the disk after disposing of all elections of ten years, beside the disk before',
    options: { scale: 100 },
    load: () => import('./age-disposal.ts'),
  },
  'age-join': {
    what: 'from an empty home to signing after ten years, beside a replay and ten times the ballots',
    options: { scale: 100 },
    load: () => import('./age-join.ts'),
  },
  exports: {
    what: "a daemon's memory during two exports at once, beside its memory before",
    options: { ballots: 12_500, rounds: 3 },
    load: () => import('./exports.ts'),
  },
  strikes: {
    what: 'the plan to strike off a tenth of the voters, beside a script that only joins the two lists',
    options: { voters: 140_000, rounds: 3 },
    load: () => import('./strikes.ts'),
  },
  budget: {
    what: 'casting, a validator and the audit with 100 projects and a spending limit, beside the same without one',
    options: { voters: 20_000 },
    load: () => import('./budget.ts'),
  },
  doors: {
    what: 'each command, page and call of an election with --voters, a tenth and a hundredth of them',
    options: { voters: 50_000 },
    load: () => import('./doors.ts'),
  },
  validators: {
    what: 'what a block costs each of many daemons, beside four daemons',
    options: { validators: 10, seconds: 15 },
    load: () => import('./validators.ts'),
  },
  'one-down': {
    what: 'the wait for a receipt while validators are killed, frozen or restarted, beside the whole network',
    options: { rate: 20, seconds: 15, rounds: 3, validators: 0 },
    load: () => import('./one-down.ts'),
  },
  waits: {
    what: 'the cause that status names for a slow disk, starved verifiers, a slow link and a flood of --ballots',
    options: { rate: 10, seconds: 50, ballots: 150_000 },
    load: () => import('./waits.ts'),
  },
  'waits-machine': {
    what: 'only the disk and the verifiers',
    options: { rate: 10, seconds: 50 },
    load: async () => ({ run: (await import('./waits.ts')).runMachine }),
  },
  'waits-network': {
    what: 'only the link and the flood',
    options: { rate: 10, seconds: 50, ballots: 150_000 },
    load: async () => ({ run: (await import('./waits.ts')).runNetwork }),
  },
  'one-down-longest': {
    what: 'the longest wait from the moment of a kill, a freeze and a kill of neighbours, beside the release',
    // Silence is judged only 20 s after a validator has connected.
    options: { rate: 20, seconds: 12, rounds: 3 },
    load: async () => ({ run: (await import('./one-down.ts')).runLongest }),
  },
  'failed-rounds': {
    what: 'rounds that fail at a round trip of 150 ms with jitter, and on starved cores, beside the release',
    options: { rate: 20, seconds: 30, rounds: 3 },
    load: async () => ({ run: (await import('./one-down.ts')).runFailedRounds }),
  },
  far: {
    what: 'a lone ballot at 20 and 150 ms, beside three round trips, and after forgotten connections',
    options: { ballots: 13, rounds: 2 },
    load: () => import('./far.ts'),
  },
  'catch-up': {
    what: 'how fast a new node reaches the head of the chain',
    options: { ballots: 2000 },
    load: () => import('./catch-up.ts'),
  },
  telephone: {
    what: "how soon the voters' page is there on a slow telephone, beside the release",
    load: () => import('./telephone.ts'),
  },
  footprint: {
    what: 'lines and packages in the process with the keys, and idle memory, beside the release',
    options: { idle: 60, rounds: 1 },
    load: () => import('./footprint.ts'),
  },
  start: { what: 'how soon short commands are done, beside Node.js alone', load: () => import('./start.ts') },
  demo: {
    what: 'how long the demo takes',
    load: async () => ({ run: (await import('./start.ts')).runDemo }),
  },
  storage: {
    what: 'bytes of a ballot on disk, in memory, in messages and in proofs',
    options: { ballots: 20_000 },
    load: () => import('./storage.ts'),
  },
  light: { what: 'a light client on its way to the head, and a receipt', load: () => import('./light.ts') },
  'audit-vs-belenios': {
    what: 'an audit, beside one by the official tool',
    options: { ballots: 1000 },
    load: () => import('./audit-vs-belenios.ts'),
  },
  shuffle: {
    what: 'shuffling and decrypting rankings and verifying both, beside the official tool',
    options: { ballots: 1000 },
    load: () => import('./shuffle.ts'),
  },
  batch: { what: 'verifying ballots by their accelerators', load: () => import('./batch.ts') },
  ballot: { what: 'making a ballot on a device, also in Chromium', load: () => import('./ballot.ts') },
  'return-codes': {
    what: "a trustee's envelopes, the digits of letters, and a page that verifies and opens envelopes",
    options: { voters: 1000 },
    load: () => import('./return-codes.ts'),
  },
}

const OPTIONS = [
  'ballots',
  'validators',
  'voters',
  'rate',
  'seconds',
  'reading',
  'idle',
  'scale',
  'rounds',
] as const
const OPTION_MAX = 1_000_000

function help(): string {
  const rows = Object.entries(MEASUREMENTS).map(([name, { what, options = {} }]) => {
    const taken = Object.entries(options).map(([option, value]) => `--${option} ${value || 'N'}`)
    return `  ${name.padEnd(18)} ${what}${taken.length === 0 ? '' : ` (${taken.join(' ')})`}`
  })
  return [
    'usage: npm run bench -- NAME... [--OPTION N] [--json]',
    '',
    ...rows,
    `  ${'all'.padEnd(18)} all of them, one after the other`,
    '',
    `Brackets show the options of each measurement and their defaults; N is from 1 to ${OPTION_MAX}.`,
    'The head of test/tools/bench/NAME.ts says exactly what is measured; test/tools/bench/README.md has figures.',
    '',
  ].join('\n')
}

/** Parses the command line. Returns a message if it is invalid. */
function read(
  words: readonly string[],
): string | { names: string[]; isJson: boolean; given: Partial<BenchOptions> } {
  const names: string[] = []
  const given: Partial<Record<keyof BenchOptions, number>> = {}
  let isJson = false
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? ''
    const option = OPTIONS.find((name) => word === `--${name}`)
    if (option !== undefined) {
      const value = Number(/^[0-9]{1,7}$/.exec(words[++i] ?? '')?.[0])
      if (!(value >= 1 && value <= OPTION_MAX)) return `${word} needs a number from 1 to ${OPTION_MAX}`
      given[option] = value
    } else if (word === '--json') isJson = true
    else if (word === 'all') names.push(...Object.keys(MEASUREMENTS))
    else if (Object.hasOwn(MEASUREMENTS, word)) names.push(word)
    else return `there is no measurement or option ${word}`
  }
  if (names.length === 0) return 'name a measurement'
  const unused = Object.keys(given).find((option) =>
    names.every((name) => !Object.hasOwn(MEASUREMENTS[name]?.options ?? {}, option)),
  )
  return unused === undefined ? { names, isJson, given } : `${names.join(' ')} does not take --${unused}`
}

const words = process.argv.slice(2)
const wanted = words.includes('--help') ? '' : read(words)
if (typeof wanted === 'string') {
  const stream = wanted === '' ? process.stdout : process.stderr
  stream.write(`${wanted === '' ? '' : `error: ${wanted}\n\n`}${help()}`)
  process.exit(wanted === '' ? 0 : 2)
}
const report = createReport(wanted.isJson)
// As the daemons do.
await tryEnableNativeHasher()
const none: BenchOptions = {
  ballots: 0,
  validators: 0,
  voters: 0,
  rate: 0,
  seconds: 0,
  reading: 0,
  idle: 0,
  scale: 0,
  rounds: 0,
}
for (const name of wanted.names) {
  const { options, load } = MEASUREMENTS[name]!
  await (await load()).run(report, { ...none, ...options, ...wanted.given })
}
