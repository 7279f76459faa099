/**
 * An election with a million voters. Half of them vote within an hour. A registrar publishes the roll, and an
 * observer exports and audits the record. Both use the commands of psephos. Then a fifth node joins with the
 * genesis file and one address.
 */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AuditSummary } from '../../../apps/office/audit/timed-audit.ts'
import { send } from '../../../apps/office/network/transactions.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { dataPaths } from '../../../node/home/home.ts'
import { tryEnableNativeHasher } from '../../../node/system/process/native-hasher.ts'
import { keyOf, seededRandom, signed } from '../../support/basics/parties.ts'
import { type SkipTo, withSkippingClock } from '../../support/basics/shifted-clock.ts'
import { skipToClosing } from '../../support/processes/town.ts'
import { withNewNode } from '../bench/catch-up.ts'
import {
  type BenchDaemons,
  bytesIn,
  cast,
  draftFor,
  largestMemory,
  residentMemory,
  withDaemons,
} from '../bench/daemons.ts'
import { fillingCredentials, withNetwork } from '../bench/made-network.ts'
import { type Measured, measured } from '../bench/measured.ts'
import { publishRoll } from './city/office.ts'
import { NewspaperChecks, numberText } from './newspaper.ts'
import { ballotsOf } from './prepared-ballots.ts'
import { say } from './steps.ts'

const TITLE = 'A million voters'
const VOTERS = 1_000_000
/** One of so many voters votes. */
const VOTES = 2
/** How long preparing and voting may each take. The clock skips the rest. */
const PHASE_MS = 6 * 3_600_000
/** The goal: the result is there this long after the closing. */
const TALLY_MS = 300_000
const TIMEOUT_MS = 7_200_000

export interface MillionOptions {
  readonly scale: number
  /** How long people vote at the whole scale. */
  readonly minutes: number
}

interface Scene {
  readonly daemons: BenchDaemons
  readonly checks: NewspaperChecks
  readonly uuid: string
  /** Of all voters. The secret of the one in place N is N + 1. */
  readonly credentials: readonly Uint8Array[]
  /** The places of those who vote. */
  readonly voting: readonly number[]
  /** How long people vote. */
  readonly seconds: number
  readonly skipTo: SkipTo
}

type Facts = readonly (readonly [string, string | number])[]

export async function million({ scale, minutes }: MillionOptions): Promise<void> {
  // As the daemons do.
  await tryEnableNativeHasher()
  const credentials = fillingCredentials(Math.max(VOTES, Math.round(VOTERS * scale)))
  const voting = Array.from({ length: Math.floor(credentials.length / VOTES) }, (_, i) => VOTES * i)
  const uuid = createUuid(seededRandom(TITLE))
  const seconds = Math.max(2, 60 * minutes * scale)
  await withSkippingClock((skipTo) =>
    withNetwork({ validators: 4 }, (network) =>
      withDaemons(network, (daemons) =>
        hold({ daemons, checks: new NewspaperChecks(), uuid, credentials, voting, seconds, skipTo }),
      ),
    ),
  )
}

const isForIt = (place: number): boolean => place % 3 !== 2

async function hold(scene: Scene): Promise<void> {
  const { daemons, checks, uuid, credentials, voting } = scene
  const { roll, opensAt, closesAt } = await publish(scene)
  const made = await ballots(scene)
  say(`${numberText(made.length)} ballots are there`)
  scene.skipTo(opensAt)
  const { record } = await daemons.client.waitFor(uuid, isIn('open'), TIMEOUT_MS)
  checks.equal('everybody is on the roll', record.roll?.voters, credentials.length)
  const yes = voting.filter(isForIt).length
  checks.print(TITLE, [
    ['voters', credentials.length],
    ['votes', voting.length],
    ['for it', yes],
    ['publishing the roll', costText(roll)],
    ...(await vote(scene, made)),
    ...(await close(scene, yes, closesAt)),
    ...(await recount(scene, yes)),
    ...(await addNode(scene, yes)),
  ])
}

const isIn =
  (...phases: readonly ElectionRecord['phase'][]) =>
  ({ phase }: ElectionRecord): boolean =>
    phases.includes(phase)

/**
 * Drafts the election and has a registrar publish the roll, while the trustees make the key. Returns when
 * both are there.
 */
async function publish({
  daemons,
  uuid,
  credentials,
}: Scene): Promise<{ readonly roll: Measured; readonly opensAt: number; readonly closesAt: number }> {
  const { client, trust } = daemons
  const opensAt = Date.now() + PHASE_MS
  const closesAt = opensAt + PHASE_MS
  const draft = { ...draftFor(daemons, { opensAt, closesAt }), uuid, name: TITLE }
  const administrator = keyOf('administrator 1')
  await send(daemons, [signed(trust.networkId, { kind: 'draft', draft, administrator }, 'administrator 1')])
  say('the election is drafted')
  await client.waitFor(uuid, () => true, TIMEOUT_MS)
  const published = await publishRoll(daemons, uuid, credentials)
  say(`the roll is published: ${costText(published)}`)
  await client.waitFor(uuid, isIn('frozen', 'open'), TIMEOUT_MS)
  return { roll: published, opensAt, closesAt }
}

function ballots({ daemons, uuid, credentials, voting }: Scene): Promise<readonly OfferedTransaction[]> {
  const voters = voting.map((place) => {
    return { secret: BigInt(place + 1), credential: credentials[place]!, isForIt: isForIt(place) }
  })
  return ballotsOf(daemons, { uuid, voters })
}

/** People vote, one after the other. */
async function vote(
  { daemons, checks, seconds }: Scene,
  made: readonly OfferedTransaction[],
): Promise<Facts> {
  const { database } = dataPaths(daemons.network.nodes[0]!.home)
  const bytes = bytesIn(database)
  const memory = [await largestMemory(daemons)]
  const middle = sleep(500 * seconds).then(async () => void memory.push(await largestMemory(daemons)))
  const load = { ballots: made, rate: made.length / seconds, warmUp: 0, seconds }
  const { fates, window } = await cast(daemons, load)
  await middle
  memory.push(await largestMemory(daemons))
  say(`${numberText(fates.finalised)} ballots are final`)
  checks.equal('every vote became final', fates.finalised, made.length)
  checks.equal('none was lost', fates.lost, 0)
  const { fromDue } = window
  return [
    ['votes a second', Math.round(made.length / seconds)],
    [
      'until a vote was final',
      `half within ${secondsText(fromDue.p50)}, 95 % within ${secondsText(fromDue.p95)}`,
    ],
    [
      'memory of the largest node: when voting began, in the middle, at the end',
      memory.map(({ now }) => megabytes(now)).join(', '),
    ],
    ['bytes on disk for a vote', Math.round((bytesIn(database) - bytes) / made.length)],
  ]
}

/** Waits until the trustees have decrypted the result. */
async function close(
  { daemons, checks, uuid, skipTo }: Scene,
  yes: number,
  closesAt: number,
): Promise<Facts> {
  await skipToClosing(daemons, uuid, skipTo)
  const { record } = await daemons.client.waitFor(uuid, isIn('tallied'), TIMEOUT_MS)
  const ms = Date.now() - closesAt
  say('the result is there')
  checks.add('the result was there within five minutes', ms <= TALLY_MS ? undefined : `after ${ms} ms`)
  checks.equal('the result is the one counted in the clear', record.result, [[yes]])
  const { peak } = await largestMemory(daemons)
  return [
    ['from the closing to the result', secondsText(ms)],
    ['memory of a node at most', megabytes(peak)],
  ]
}

/** An observer exports the record and audits it, first without hints and then with them. */
async function recount({ daemons, checks, uuid, voting }: Scene, yes: number): Promise<Facts> {
  const { directory, genesisPath, nodes } = daemons.network
  const archive = join(directory, 'election.bel')
  const network = ['--genesis', genesisPath, '--peer', ...nodes.slice(0, 2).map(({ address }) => address)]
  const facts: [string, string][] = []
  const run = async <T>(what: string, args: readonly string[]): Promise<T> => {
    const done = await measured<T>(args)
    say(`${what}: ${costText(done)}`)
    facts.push([what, costText(done)])
    return done.answer
  }
  const audit = async (what: string, ...hints: readonly string[]): Promise<void> => {
    const { ballots, results } = await run<AuditSummary>(what, ['audit', archive, ...hints])
    const found = [ballots, results?.map(({ votes }) => votes)]
    checks.equal(`the ${what} finds every vote and the same result`, found, [voting.length, [[yes]]])
  }
  const { bytes } = await run<{ readonly bytes: number }>('export', [
    'export',
    uuid,
    '--out',
    archive,
    ...network,
  ])
  await audit('audit')
  const { hints } = await run<{ readonly hints: string }>('export with hints', [
    'export',
    uuid,
    '--out',
    archive,
    '--hints',
    ...network,
  ])
  await audit('audit with hints', '--hints', hints)
  return [['the record', megabytes(bytes / 1e6)], ...facts]
}

/** A fifth node joins. */
async function addNode({ daemons, checks, uuid }: Scene, yes: number): Promise<Facts> {
  return withNewNode(daemons, async ({ pid, address, seconds, verifying }) => {
    const { now } = await residentMemory(pid)
    say(`a new node has caught up after ${seconds.toFixed(0)} s`)
    const asked = ['--genesis', daemons.network.genesisPath, '--peer', address]
    const { answer } = await measured<{ readonly result: unknown }>(['election', 'result', uuid, ...asked])
    checks.equal('a new node has the result', answer.result, [[yes]])
    const verified = await verifying()
    const { peak } = await residentMemory(pid)
    return [
      ['until a new node had caught up', `${secondsText(1000 * seconds)}, ${megabytes(now)}`],
      [
        'until it had verified all votes, too',
        `${secondsText(1000 * verified)} more, at most ${megabytes(peak)}`,
      ],
    ]
  })
}

const secondsText = (ms: number | null): string => (ms === null ? 'no time' : `${(ms / 1000).toFixed(1)} s`)
const megabytes = (number: number): string => `${numberText(Math.round(number))} MB`
const costText = ({ seconds, peak }: Measured): string =>
  `${secondsText(1000 * seconds)}, at most ${megabytes(peak)}`
