/**
 * `npm run rehearse -- NAME`: holds whole elections on daemons of its own, through the pages and commands
 * that people use, and prints how they go.
 */
import { mkdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { MAX_VOTERS } from '../../../core/ledger/limits.ts'
import { away } from './away.ts'
import { budget } from './budget.ts'
import { type CityOptions, city } from './city/city.ts'
import { KILLS } from './city/count.ts'
import { hosts, WAYS } from './hosts/hosts.ts'
import { logIn } from './log-in.ts'
import { meeting } from './meeting.ts'
import { michigan } from './michigan.ts'
import { million } from './million.ts'
import { municipal } from './municipal.ts'
import { russia } from './russia.ts'
import { town } from './town.ts'
import { tsukuba } from './tsukuba.ts'
import { verneuil } from './verneuil.ts'

interface Options extends CityOptions {
  readonly scale: number
  readonly minutes: number
  readonly way?: string | undefined
  readonly file: string
}

interface Scenario {
  readonly what: string
  readonly options: readonly (keyof Options)[]
  /** The default of --minutes. */
  readonly minutes?: number
  readonly hold: (options: Options) => Promise<void>
}

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  town: {
    what: '2,320 voters, two registrars at two desks, letters, 200 e-mails, 40 voters on paper',
    options: ['scale'],
    hold: ({ scale }) => town(scale),
  },
  away: {
    what: 'the network goes away while people vote, and comes back',
    options: ['minutes'],
    hold: ({ minutes }) => away(minutes),
  },
  hosts: {
    what: 'four hosts in network namespaces, from psephos setup to a result and renewed certificates',
    options: ['way'],
    hold: hosts,
  },
  'log-in': {
    what: '25 voters log in on the page and by command; a telephone is lost, and a desk dies',
    options: ['scale', 'out'],
    hold: logIn,
  },
  meeting: {
    what: '500 members vote on ten motions, which a chair and a second registrar open and close',
    options: ['scale', 'validators', 'out'],
    hold: meeting,
  },
  verneuil: {
    what: 'three communes with a desk each, 4,097 voters at home and on paper, a receipt for each vote',
    options: ['scale', 'validators', 'out'],
    hold: verneuil,
  },
  michigan: {
    what: '2,092 delegates rank candidates; then receipts, board and printed ballots are compared',
    options: ['scale', 'validators', 'out'],
    hold: michigan,
  },
  tsukuba: {
    what: '14,000 people can log in with their card; 1,506 vote, and a tenth of them vote again',
    options: ['scale', 'validators'],
    hold: tsukuba,
  },
  municipal: {
    what: '20,000 voters with one letter each for a mayor, 12 wards and a referendum',
    options: ['scale', 'validators'],
    hold: municipal,
  },
  city: {
    what: '105,928 voters rank 18 candidates; the time and memory of each step of the count',
    options: [
      'rankings',
      'ballots',
      'roll',
      'kill',
      'stay-dead',
      'meanwhile',
      'no-tool',
      'validators',
      'out',
    ],
    hold: city,
  },
  budget: {
    what: "a city's participatory budget with its real ballots; the winners are compared with the published ones",
    options: ['file', 'validators', 'out'],
    hold: budget,
  },
  russia: {
    what: '1,700 elections at once, 500 ballots a second over ten minutes',
    options: ['scale'],
    hold: russia,
  },
  million: {
    what: 'a million voters, 500,000 votes in an hour, the record audited, and a node that joins afterwards',
    options: ['scale', 'minutes'],
    minutes: 60,
    hold: million,
  },
}

const OPTIONS: Readonly<Record<keyof Options, string>> = {
  file: 'FILE.pb          a file in the format of Pabulib, with ballots and the column selected',
  scale: '--scale N        a part of the voters, such as 0.1. Default: 1',
  minutes: '--minutes N      how long the network is away (default: 3) or people vote (60); at most 600',
  validators: '--validators N   daemons of the network. Default: 4',
  out: '--out DIR        keeps what people read, such as the report, the archive or the screens',
  way: '--way WAY        found: all four begin together; alone: three join later. Default: both',
  rankings: '--rankings FILE  any file that psephos count reads. Default: invented rankings',
  ballots: '--ballots N      leaves out or repeats rankings to get this many',
  roll: '--roll N         voters on the roll. Default: as many as ballots',
  kill: '--kill WHEN      kills and restarts a trustee that is "making" or "sending" its shuffle',
  'stay-dead': '--stay-dead      does not restart it, so the count waits for the end of its turn',
  meanwhile: '--meanwhile      people vote in a yes-or-no election during the count',
  'no-tool': '--no-tool        leaves out the official tool',
}

/** The options that take no value. */
const FLAGS: readonly (keyof Options)[] = ['stay-dead', 'meanwhile', 'no-tool']

const HELP = `usage: npm run rehearse -- NAME [--OPTION VALUE]

${Object.entries(SCENARIOS)
  .map(
    ([name, { what, options }]) =>
      `${name}: ${what}\n${options.map((one) => `  ${OPTIONS[one]}\n`).join('')}`,
  )
  .join('\n')}`

function fail(problem: string): never {
  process.stderr.write(`error: ${problem}\n\n${HELP}`)
  process.exit(2)
}

/** Reads the command line. */
function read(): { readonly scenario: Scenario; readonly options: Options } {
  const [name = '', ...rest] = process.argv.slice(2)
  if (name === '--help') {
    process.stdout.write(HELP)
    process.exit(0)
  }
  const scenario = Object.hasOwn(SCENARIOS, name) ? SCENARIOS[name] : undefined
  if (scenario === undefined) return fail(name === '' ? 'name a scenario' : `there is no scenario ${name}`)
  const known = Object.fromEntries(
    scenario.options.map((option) => [
      option,
      { type: FLAGS.includes(option) ? 'boolean' : 'string' } as const,
    ]),
  )
  try {
    const allowPositionals = scenario.options.includes('file')
    const { values, positionals } = parseArgs({ args: rest, options: known, allowPositionals })
    if (allowPositionals && positionals.length !== 1) return fail('name one file')
    const numberOf = (option: keyof Options, usual: number, most: number): number => {
      const number = Number(values[option] ?? usual)
      return number > 0 && number <= most ? number : fail(`--${option} takes a number up to ${most}`)
    }
    const countOf = (option: 'ballots' | 'roll'): number | undefined => {
      if (values[option] === undefined) return undefined
      const count = numberOf(option, 0, MAX_VOTERS)
      return Number.isInteger(count) ? count : fail(`--${option} takes a whole number`)
    }
    const out = typeof values.out === 'string' ? resolve(values.out) : undefined
    if (out !== undefined) mkdirSync(out, { recursive: true })
    const way = WAYS.find((one) => one === values.way)
    if (way !== values.way) return fail(`--way takes ${WAYS.join(' or ')}`)
    const kill = KILLS.find((one) => one === values.kill)
    if (kill !== values.kill) return fail(`--kill takes ${KILLS.join(' or ')}`)
    return {
      scenario,
      options: {
        scale: numberOf('scale', 1, 1),
        minutes: numberOf('minutes', scenario.minutes ?? 3, 600),
        validators: numberOf('validators', 4, 32),
        out,
        way,
        file: resolve(process.env.INIT_CWD ?? '', positionals[0] ?? ''),
        rankings: values.rankings?.toString(),
        ballots: countOf('ballots'),
        roll: countOf('roll'),
        kill,
        'stay-dead': values['stay-dead'] === true,
        meanwhile: values.meanwhile === true,
        'no-tool': values['no-tool'] === true,
      },
    }
  } catch (error) {
    return fail((error as Error).message)
  }
}

const { scenario, options } = read()
await scenario.hold(options)
process.exit(0)
