/**
 * Holds the exchange of an election on four daemons on this machine: their trustees make the key, voters hand
 * in a credential each, the trustees shuffle and decrypt, and `psephos roll exchange` computes the roll.
 *
 * An exchange cannot be opened or closed by hand, so its times are planned for `--rate` ballots a second.
 * Lower the rate on a slow or busy machine.
 *
 * Reference of the last step: the time that the trustees and validators need for the exchange.
 */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { exchangeDrafts } from '../../apps/office/reading/drafts/exchange-drafts.ts'
import { rollHash } from '../../apps/office/register/rolls/exchange/credentials.ts'
import { toHex } from '../../core/base/index.ts'
import { GENERATOR, IDENTITY } from '../../core/crypto/index.ts'
import { compareCredentials } from '../../core/election/index.ts'
import { type ElectionDraft, type ElectionRecord, electionOf } from '../../core/ledger/index.ts'
import { dataPaths } from '../../node/home/home.ts'
import { hashNatively } from '../../node/system/process/native-hasher.ts'
import { ballotsWithPoints, castInWaves } from '../rehearsals/city/ballots.ts'
import { networkOptions, publishRoll, reached, sendDraft, TIMEOUT_S } from '../rehearsals/city/office.ts'
import { type BenchDaemons, bytesIn, draftFor, residentMemory, withDaemons } from './daemons.ts'
import { fillingCredentials, withNetwork } from './made-network.ts'
import { measured } from './measured.ts'
import { type BenchOptions, type BenchReporter, progress } from './report.ts'

const VALIDATORS = 4
/** How long the key and each ticket may take before the opening, as a multiple of the time for a ballot. */
const PREPARE = { key: 12_000, ticket: 0.3 }
/** How long the exchange is open, besides the time for its ballots. */
const OPEN_MS = 10_000
const DAY_MS = 86_400_000

/** Prints `exchange-network.*`. */
export async function run(report: BenchReporter, options: BenchOptions): Promise<void> {
  await hashNatively()
  const { voters } = options
  const tickets = fillingCredentials(voters)
  await withNetwork({ validators: VALIDATORS, protocolVersion: 4 }, (network) =>
    withDaemons(network, async (daemons) => {
      const { election, exchange } = await draft(daemons, options)
      const { uuid, closesAt } = exchange
      const published = await publishRoll(daemons, uuid, tickets)
      report('exchange-network.tickets', published.seconds, 's', {
        note: `psephos roll publish, with ${Math.round(published.peak)} MB`,
      })
      const { database } = dataPaths(network.nodes[0]!.home)
      const before = bytesIn(database)
      report('exchange-network.cast', await handIn(daemons, uuid, tickets), 's', {
        note: `until ${voters} ballots are final, in waves`,
      })
      await sleep(Math.max(0, closesAt - Date.now()))
      await reached(daemons, uuid, 'tallied')
      const mixing = (Date.now() - closesAt) / 1000
      report('exchange-network.mix', mixing, 's', { note: 'from the closing to the result' })
      report('exchange-network.disk', (bytesIn(database) - before) / voters, 'bytes', {
        note: 'a voter, in the database of a daemon',
      })
      const peaks = await Promise.all(daemons.pids.map(residentMemory))
      report('exchange-network.memory', Math.max(...peaks.map((one) => one.peak)), 'MB', {
        note: 'of the largest daemon, at most',
      })
      const out = join(network.directory, 'roll')
      const command = ['roll', 'exchange', election.uuid, '--out', out, ...networkOptions(daemons)]
      const { answer, seconds, peak } = await measured<{ readonly hash: string }>(command)
      if (answer.hash !== hashOf(tickets)) throw new Error('the roll has other credentials than the ballots')
      report('exchange-network.roll', seconds, 's', { against: ['the exchange', mixing] })
      report('exchange-network.roll-memory', peak, 'MB', { note: 'of psephos roll exchange, at most' })
    }),
  )
}

/** Drafts an election with one exchange. */
async function draft(
  daemons: BenchDaemons,
  { voters, rate }: BenchOptions,
): Promise<{ readonly election: ElectionDraft; readonly exchange: ElectionDraft }> {
  const msFor = (ballots: number): number => Math.ceil((1000 * ballots) / rate)
  const opensAt = Date.now() + msFor(PREPARE.key + voters * PREPARE.ticket)
  const closesAt = opensAt + OPEN_MS + msFor(voters)
  const election = draftFor(daemons, { opensAt: closesAt + DAY_MS, closesAt: closesAt + 2 * DAY_MS })
  const sizes = [{ weight: 1n, groups: 1, voters, isLarge: true }] as const
  const exchange = exchangeDrafts(election, { sizes, first: { opensAt, closesAt } })[0]!
  for (const one of [exchange, election]) await sendDraft(daemons, one)
  progress(`the exchange closes in ${Math.round((closesAt - Date.now()) / 1000)} s`)
  return { election, exchange }
}

/**
 * Casts a ballot for each ticket, and returns the seconds that this took. Each voter's credential equals the
 * ticket, because that costs only one addition.
 */
async function handIn(daemons: BenchDaemons, uuid: string, tickets: readonly Uint8Array[]): Promise<number> {
  const hasKey = ({ electionHash }: ElectionRecord): boolean => electionHash !== undefined
  const { record } = await daemons.client.waitFor(uuid, hasKey, 1000 * TIMEOUT_S)
  let credential = IDENTITY
  const ballots = await ballotsWithPoints(electionOf(record)!, tickets, () => {
    credential = credential.add(GENERATOR)
    return credential
  })
  await reached(daemons, uuid, 'open')
  const began = performance.now()
  await castInWaves(daemons, ballots)
  return (performance.now() - began) / 1000
}

function hashOf(credentials: readonly Uint8Array[]): string {
  const entries = credentials.toSorted(compareCredentials).map((credential) => ({ credential, weight: 1n }))
  return toHex(rollHash({ entries, isWeighted: false }))
}
