/**
 * The processor time and memory of `psephos roll strike` up to its question, for every tenth voter. The register
 * is one of `psephos credentials generate`, which the registrar has compared at the signing. A polling station's
 * list has names and voter numbers, and many voters have namesakes.
 *
 * `strikes` plans before the first online ballot. `strikes-voted` plans after it, and so also asks the network
 * whether each of these voters has voted. The reference only finds the list's lines in the register.
 */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fingerprintOf } from '../../../apps/office/register/codes/fixed-registers.ts'
import { readRegister } from '../../../apps/office/register/codes/register.ts'
import { assert } from '../../../core/base/assert.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { saveKey } from '../../../node/keys/files/key-files.ts'
import { keyOf, privateKeyOf } from '../../support/basics/parties.ts'
import { type BenchDaemons, cast, withDaemons } from './daemons.ts'
import { withKeptNetwork } from './kept-network.ts'
import { type MadeNetwork, withNetwork } from './made-network.ts'
import { type Measured, measured } from './measured.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

const REGISTRAR = 'registrar 1'
const SYLLABLES = [
  'an',
  'ber',
  'cla',
  'dor',
  'el',
  'fen',
  'gü',
  'ho',
  'is',
  'jo',
  'ka',
  'lu',
  'mar',
  'né',
  'ot',
]

const JOIN = `
const [register, list] = process.argv.slice(1, 3).map((path) => fs.readFileSync(path, 'utf8').trim().split('\\n'))
const byNumber = new Map(register.map((line) => [/V\\d{6}/.exec(line)?.[0], line]))
const found = list.map((line) => line.split(',')).filter(([name, id]) => byNumber.get(id)?.includes(name))
console.log(JSON.stringify({ voters: found.length }))`

interface StrikeNetwork extends MadeNetwork {
  /** The register's fingerprint, as the registrar has saved it. */
  readonly fingerprint: string
}

export function run(report: BenchReporter, { voters, rounds }: BenchOptions): Promise<void> {
  return withKeptNetwork(
    `strikes-${voters}`,
    (directory) => make(directory, voters),
    (network) =>
      withDaemons(network, async (daemons) => {
        const { record } = await daemons.client.election(network.uuid)
        const note = `${network.uuid} ${toHex(record.roll!.hash)} ${network.fingerprint}\n`
        await writeFile(join(network.directory, 'registrar.key.registers'), note)

        await measure(report, 'strikes', daemons, rounds)
        await cast(daemons, { ballots: network.spare, rate: 1, warmUp: 0, seconds: 1 })
        await measure(report, 'strikes-voted', daemons, rounds)
      }),
  )
}

async function measure(
  report: BenchReporter,
  name: string,
  { network }: BenchDaemons,
  rounds: number,
): Promise<void> {
  const { directory, uuid, nodes } = network
  const [register, list] = [join(directory, 'codes', 'register.csv'), join(directory, 'station.csv')]
  const office = ['--key', join(directory, 'registrar.key'), '--home', nodes[0]!.home]

  const [plans, joins]: [Measured<{ voters: number }>[], Measured<{ voters: number }>[]] = [[], []]
  while (plans.length < rounds) {
    plans.push(await measured(['roll', 'strike', uuid, list, '--register', register, ...office]))
    joins.push(await measured([register, list], [process.execPath, '-e', JOIN, '--']))
    assert(plans.at(-1)!.answer.voters === joins.at(-1)!.answer.voters, 'both find all voters of the list')
  }

  for (const [field, figure, unit] of [
    ['cpuMs', 'time', 'ms of processor'],
    ['peak', 'memory', 'MB'],
  ] as const)
    report(`${name}.${figure}`, median(plans.map((plan) => plan[field])), unit, {
      against: ['a bare join', median(joins.map((bare) => bare[field]))],
      note: `median of ${rounds}`,
    })
}

async function make(directory: string, voters: number): Promise<StrikeNetwork> {
  const key = {
    privateKey: privateKeyOf(REGISTRAR),
    publicKey: keyOf(REGISTRAR),
  } as const
  const people = Array.from({ length: voters }, (_, i) => `${nameOf(i)},V${100_000 + i}`)
  const saveList = (name: string, heading: string, lines: readonly string[]): Promise<void> =>
    writeFile(join(directory, name), `${[heading, ...lines].join('\n')}\n`)

  let fingerprint = ''
  const credentials = async (uuid: string): Promise<readonly Uint8Array[]> => {
    await saveKey(join(directory, 'registrar.key'), key.privateKey, 'registrar')
    await saveList(
      'voters.csv',
      'name,id,email',
      people.map((line, i) => `${line},voter${i}@example.org`),
    )
    await saveList(
      'station.csv',
      'name,id',
      people.filter((_, i) => i % 10 === 0),
    )
    const files = ['--voters', join(directory, 'voters.csv'), '--out', join(directory, 'codes')]
    await measured(['credentials', 'generate', '--election', uuid, '--spares', '0', ...files])

    const register = await readRegister(uuid, join(directory, 'codes', 'register.csv'))
    fingerprint = fingerprintOf(register, key)
    return register.map((person) => person.credentialOf())
  }
  return withNetwork({ validators: 1, spare: 1, credentials, directory }, async (made) => ({
    ...made,
    fingerprint,
  }))
}

/** Returns one of about 760,000 names, by a hash of the index. */
export function nameOf(index: number): string {
  const hash = Math.imul(index + 1, 0x9e3779b1) >>> 0
  const spell = (from: number, count: number): string =>
    Array.from({ length: count }, (_, i) => SYLLABLES[Math.floor(hash / 15 ** (from + i)) % 15])
      .join('')
      .replace(/^./, (letter) => letter.toUpperCase())
  return `${spell(0, 2)} ${spell(2, 3)}`
}
