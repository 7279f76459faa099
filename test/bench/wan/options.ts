/** The options of `npm run bench -- wan`. */
import { Command, InvalidArgumentError, Option } from 'commander'
import type { WanLink } from './hosts.ts'

export interface WanOptions extends WanLink {
  readonly validators: number
  readonly loss: number
  readonly sysctl: readonly string[]
  readonly transfer: number
  readonly lone: number
  readonly votes: number
  readonly rates: readonly number[]
  readonly seconds: number
  readonly warmUp: number
  /** When an election opens and closes, in seconds from its draft. */
  readonly election?: readonly number[]
  /** Groups of hosts that hear each other. */
  readonly cut?: readonly (readonly number[])[]
  readonly cutSeconds: number
  readonly dialsOnly?: number
  readonly newAddress?: number
  readonly json: boolean
  readonly out?: string
  readonly prefix: string
}

const VALIDATORS_MAX = 50
const MS_MAX = 1000
const SECONDS_MAX = 3600
const LOSS_MAX = 50
const RATE_MAX = 10_000

/** Parses the command line. After a mistake, it prints what is wrong and ends the process. */
export function parseWanOptions(words: readonly string[]): WanOptions {
  const option = (flags: string, text: string, parse: (value: string) => unknown, preset?: unknown): Option =>
    new Option(flags, text).argParser(parse).default(preset)
  const program = new Command('npm run bench -- wan')
    .description('measures validators that are far apart. Times of links are one way')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .addOption(option('--validators <n>', 'each on a host of its own', from(1, VALIDATORS_MAX), 4))
    .addOption(option('--delay <ms>', 'between two hosts', from(0, MS_MAX), 0))
    .addOption(option('--spread <ms>', 'by how much pairs of hosts differ from it', from(0, MS_MAX), 0))
    .addOption(option('--jitter <ms>', 'by how much packets differ', from(0, MS_MAX), 0))
    .addOption(option('--loss <percent>', 'lost packets, in both directions', from(0, LOSS_MAX), 0))
    .option('--sysctl <name=value...>', 'kernel parameters of the hosts', [])
    .addOption(option('--transfer <s>', 'what one TCP connection carries', from(0, SECONDS_MAX), 0))
    .addOption(option('--lone <n>', 'ballots, one after the other, at validator 1', from(0, RATE_MAX), 0))
    .addOption(option('--votes <n>', 'runs of psephos vote on one more host', from(0, RATE_MAX), 0))
    .addOption(
      option('--rates <a,b>', 'ballots a second, until a rate is not kept up', listFrom(1, RATE_MAX), []),
    )
    .addOption(option('--seconds <s>', 'how long each rate is measured', from(1, SECONDS_MAX), 20))
    .addOption(option('--warm-up <s>', 'how long it runs before that', from(0, SECONDS_MAX), 8))
    .addOption(
      option(
        '--election <opens,closes>',
        'a whole election; seconds from its draft',
        listFrom(1, SECONDS_MAX),
      ),
    )
    .addOption(
      option("--cut <'1|2,3,4'>", 'groups of validators that hear each other for a while', (value) =>
        value.split('|').map(listFrom(1, VALIDATORS_MAX)),
      ),
    )
    .addOption(option('--cut-seconds <s>', 'how long', from(1, SECONDS_MAX), 60))
    .addOption(
      option('--dials-only <host>', 'a validator that takes no connections', from(1, VALIDATORS_MAX)),
    )
    .addOption(
      option('--new-address <host>', 'a validator that gets another address', from(1, VALIDATORS_MAX)),
    )
    .option('--json', 'one JSON object a line', false)
    .option('--out <dir>', 'a new directory for the homes and logs, which are removed otherwise')
    .option('--prefix <name>', 'of the network namespaces, so that two runs do not meet', 'wan')
  const options = program.parse([...words], { from: 'user' }).opts<WanOptions>()
  const { validators, cut = [], dialsOnly = 1, newAddress = 1 } = options
  const absent = [...cut.flat(), dialsOnly, newAddress].find((host) => host > validators)
  if (absent !== undefined) program.error(`error: there is no validator ${absent}, only ${validators}`)
  return options
}

function from(least: number, most: number): (value: string) => number {
  return (text) => {
    const value = /^[0-9]+(?:\.[0-9]+)?$/.test(text) ? Number(text) : Number.NaN
    if (!(value >= least && value <= most))
      throw new InvalidArgumentError(`It must be a number from ${least} to ${most}.`)
    return value
  }
}

function listFrom(least: number, most: number): (value: string) => readonly number[] {
  return (value) => value.split(',').map(from(least, most))
}
