/**
 * `npm run bench -- NAME`: measures one thing, or several. To add a measurement, write a file with a function
 * `run` and add it to the table.
 */
import { hashNatively } from '../../node/system/process/native-hasher.ts'
import { type BenchOptions, type BenchReporter, createReport } from './report.ts'

interface Measurement {
  readonly what: string
  /** The options that it takes, with their defaults. 0 means that the measurement chooses the value. */
  readonly options?: Partial<BenchOptions>
  readonly load: () => Promise<{ run(report: BenchReporter, options: BenchOptions): Promise<unknown> }>
}

const MEASUREMENTS: Readonly<Record<string, Measurement>> = {
  visit: {
    what: 'whole visits with TLS, files and time to read, beside ea5e889f9 and a bare server',
    options: { rate: 150, seconds: 60, reading: 15, idle: 10 },
    load: () => import('./visit.ts'),
  },
  'visit-own': {
    what: 'the same without ea5e889f9',
    options: { rate: 150, seconds: 60, reading: 15, idle: 10 },
    load: async () => ({ run: (await import('./visit.ts')).runOwn }),
  },
  'visit-released': {
    what: 'only ea5e889f9',
    options: { rate: 25, seconds: 20, reading: 6, idle: 10 },
    load: async () => ({ run: (await import('./visit.ts')).runReleased }),
  },
  'visit-open': {
    what: 'the memory of daemons while many voters have the page open',
    options: { voters: 10_000, rate: 200 },
    load: async () => ({ run: (await import('./visit.ts')).runOpen }),
  },
  crowd: {
    what: "the page's questions without TLS and files, beside ea5e889f9 and a bare server",
    options: { rate: 460, seconds: 60 },
    load: () => import('./crowd.ts'),
  },
  'crowd-trickle': {
    what: 'the cost of a few voters a second, and the wait of a lone one, beside ea5e889f9',
    options: { rate: 5, seconds: 20 },
    load: async () => ({ run: (await import('./crowd.ts')).runTrickle }),
  },
  'crowd-overload': {
    what: 'three times as many voters as in crowd, beside the rate without overload',
    options: { rate: 460, seconds: 60 },
    load: async () => ({ run: (await import('./crowd.ts')).runOverload }),
  },
  hall: {
    what: 'telephones that wait for a vote to open, and then cast together',
    options: { voters: 2000 },
    load: () => import('./hall.ts'),
  },
  network: {
    what: 'ballots that four daemons finalise a second, and how soon',
    options: { ballots: 6000, rate: 0, seconds: 60 },
    load: () => import('./network.ts'),
  },
  'network-vs-etcd': {
    what: 'ballots that four daemons finalise a second, beside writes that etcd commits',
    options: { rate: 3100, seconds: 60 },
    load: () => import('./network-vs-etcd.ts'),
  },
  'network-vs-0.5': {
    what: 'ballots that four overloaded daemons finalise a second, beside four of release 0.5',
    options: { rate: 2000, seconds: 10 },
    load: async () => ({ run: (await import('./network-vs-etcd.ts')).runBesideRelease }),
  },
  age: {
    what: 'start, memory, pages, old receipts and backups after ten years, beside a new network',
    options: { scale: 100, seconds: 10 },
    load: () => import('./age.ts'),
  },
  'age-no-backups': {
    what: 'the same without the backups, which take longest',
    options: { scale: 100, seconds: 10 },
    load: async () => ({ run: (await import('./age.ts')).runWithoutBackups }),
  },
  'cold-start': {
    what: 'how soon ballots are final on four daemons that have just started, beside warm ones',
    options: { rate: 1000, seconds: 20 },
    load: () => import('./cold-start.ts'),
  },
  validators: {
    what: 'what a block costs each of many daemons, beside four daemons',
    options: { validators: 10, seconds: 15 },
    load: () => import('./validators.ts'),
  },
  'validators-vs-0.5': {
    what: 'the same beside as many daemons of release 0.5',
    options: { validators: 10, seconds: 15 },
    load: async () => ({ run: (await import('./validators.ts')).runBesideRelease }),
  },
  continents: {
    what: '31, 100 and 200 simulated validators on five continents, with the costs of real daemons',
    options: { validators: 10, seconds: 15 },
    load: () => import('./continents.ts'),
  },
  'catch-up': {
    what: 'how fast a new node reaches the head of the chain',
    options: { ballots: 2000 },
    load: () => import('./catch-up.ts'),
  },
  idle: {
    what: 'processor, blocks, disk and log of a network at rest, beside 30508cf',
    options: { seconds: 600 },
    load: () => import('./idle.ts'),
  },
  'idle-year': {
    what: 'the disk of a year at rest, and how fast a new node fetches that year',
    load: async () => ({ run: (await import('./idle.ts')).runYear }),
  },
  exports: {
    what: 'ten readers who fetch the archive at once, while people vote',
    options: { ballots: 20_000 },
    load: () => import('./exports.ts'),
  },
  pages: {
    what: 'many browsers that visit one validator at once, while people vote',
    options: { voters: 1000, rate: 20, seconds: 20 },
    load: () => import('./pages.ts'),
  },
  telephone: {
    what: "how soon the voters' page is there on a slow telephone",
    load: () => import('./telephone.ts'),
  },
  'telephone-council': {
    what: 'only the second half of that: 30 candidates with pictures and statements',
    load: async () => ({ run: (await import('./telephone.ts')).runCouncil }),
  },
  'telephone-digits': {
    what: 'how soon that telephone shows the check numbers of a final ballot, if one of four daemons lies',
    load: () => import('./telephone-digits.ts'),
  },
  start: { what: 'how soon short commands are done, beside Node.js alone', load: () => import('./start.ts') },
  roll: {
    what: 'start and memory of a daemon with a large roll',
    options: { voters: 1_000_000, ballots: 1000 },
    load: () => import('./roll.ts'),
  },
  letters: {
    what: 'codes and letters with check numbers',
    options: { voters: 100_000 },
    load: () => import('./letters.ts'),
  },
  'roll-publishing': {
    what: 'publishing a large roll on four daemons, beside the checks of its credentials alone',
    options: { voters: 1_000_000 },
    load: () => import('./roll-publishing.ts'),
  },
  elections: {
    what: 'many elections at the same time, from draft to result',
    options: { elections: 1000, voters: 20 },
    load: () => import('./elections.ts'),
  },
  ceremony: {
    what: 'what the key ceremony costs trustees, validators and the chain',
    load: () => import('./ceremony.ts'),
  },
  storage: {
    what: 'bytes of a ballot on disk, in memory, in messages and in proofs',
    options: { ballots: 20_000 },
    load: () => import('./storage.ts'),
  },
  light: { what: 'a light client on its way to the head, and a receipt', load: () => import('./light.ts') },
  audit: {
    what: 'recounting a large archive, with hints and without',
    options: { ballots: 100_000 },
    load: () => import('./audit.ts'),
  },
  'audit-vs-belenios': {
    what: 'an audit, beside one by the official tool',
    options: { ballots: 1000 },
    load: () => import('./audit-vs-belenios.ts'),
  },
  recount: {
    what: 'recounting an archive in a web page, beside an audit',
    options: { ballots: 10_000 },
    load: () => import('./recount.ts'),
  },
  shuffle: {
    what: 'shuffling and decrypting rankings and verifying both, beside the official tool',
    options: { ballots: 1000 },
    load: () => import('./shuffle.ts'),
  },
  exchange: {
    what: 'computing the roll of an election from the record of an exchange',
    options: { voters: 10_000 },
    load: () => import('./exchange.ts'),
  },
  'exchange-network': {
    what: 'an exchange of credentials on four daemons, from the key to the roll',
    options: { voters: 10_000, rate: 300 },
    load: () => import('./exchange-network.ts'),
  },
  batch: { what: 'verifying ballots by their accelerators', load: () => import('./batch.ts') },
  ballot: { what: 'making a ballot on a device, also in Chromium', load: () => import('./ballot.ts') },
  'return-codes': {
    what: "a trustee's envelopes, the digits of letters, and a page that verifies and opens envelopes",
    options: { voters: 1000 },
    load: () => import('./return-codes.ts'),
  },
  lists: {
    what: 'reading a list of voters out of a workbook',
    options: { voters: 200_000 },
    load: () => import('./lists.ts'),
  },
  enrolment: {
    what: 'an enrolment server with many entries: time, memory, disk',
    options: { voters: 10_000 },
    load: () => import('./enrolment.ts'),
  },
  bundle: { what: 'bytes that a page loads to vote', load: () => import('./bundle.ts') },
}

/**
 * Takes options of its own, and needs root and more of Debian's packages than the others, so `all` leaves it
 * out.
 */
const FAR_APART = 'wan'

/** Takes names of its own, so `all` leaves it out, too. */
const GROWTH = 'growth'

const OPTIONS = [
  'ballots',
  'elections',
  'validators',
  'voters',
  'rate',
  'seconds',
  'reading',
  'idle',
  'scale',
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
    `  ${FAR_APART.padEnd(18)} validators that are far apart; its options: npm run bench -- ${FAR_APART} --help`,
    `  ${GROWTH.padEnd(18)} how costs grow with the job; its names: npm run bench -- ${GROWTH} --help`,
    '',
    `Brackets show the options of each measurement and their defaults; N is from 1 to ${OPTION_MAX}.`,
    'The head of test/bench/NAME.ts says exactly what is measured; test/bench/README.md has figures.',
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
if (words[0] === FAR_APART) {
  await (await import('./wan/main.ts')).run(words.slice(1))
  process.exit()
}
if (words[0] === GROWTH) {
  await (await import('./growth.ts')).run(words.slice(1))
  process.exit()
}
const wanted = words.includes('--help') ? '' : read(words)
if (typeof wanted === 'string') {
  const stream = wanted === '' ? process.stdout : process.stderr
  stream.write(`${wanted === '' ? '' : `error: ${wanted}\n\n`}${help()}`)
  process.exit(wanted === '' ? 0 : 2)
}
const report = createReport(wanted.isJson)
// As the daemons do.
await hashNatively()
const none: BenchOptions = {
  ballots: 0,
  elections: 0,
  validators: 0,
  voters: 0,
  rate: 0,
  seconds: 0,
  reading: 0,
  idle: 0,
  scale: 0,
}
for (const name of wanted.names) {
  const { options, load } = MEASUREMENTS[name]!
  await (await load()).run(report, { ...none, ...options, ...wanted.given })
}
