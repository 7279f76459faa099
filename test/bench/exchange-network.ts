/**
 * Holds the exchange of an election on four daemons on this machine: their trustees make the key, voters hand
 * in a credential each, the trustees shuffle and decrypt, and `psephos roll exchange` computes the roll.
 * Devices and registrars are in the process of the measurement.
 *
 * Reference of the last step: the time that the trustees and validators need for the exchange.
 */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { exchangeDrafts } from '../../apps/office/drafts/exchange-drafts.ts'
import { orFail } from '../../apps/office/error.ts'
import { send } from '../../apps/office/transact.ts'
import { assert } from '../../core/base/index.ts'
import { type AnyElection, publicCredential } from '../../core/election/index.ts'
import { createExchangeBallot } from '../../core/election/internal.ts'
import {
  type ElectionRecord,
  electionOf,
  encodeTransaction,
  type Transaction,
} from '../../core/ledger/index.ts'
import type { OfferedTransaction } from '../../network/index.ts'
import { dataPaths } from '../../node/home/home.ts'
import { systemRandom } from '../../node/index.ts'
import { type ExchangingVoter, exchangingVoters } from '../support/ledger/exchanges.ts'
import { aPreparation } from '../support/ledger/ledger-builders.ts'
import { bytesIn, cast, type Daemons, draftFor, PSEPHOS, residentMemory, withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { type Options, progress, type Report } from './report.ts'

const VALIDATORS = 4
/**
 * Time for the key, the roll and the ballots before the exchange opens, and for handing in: some seconds, and
 * more for each voter.
 */
const PREPARE_MS = { base: 30_000, voter: 6 }
const OPEN_MS = { base: 5_000, voter: 4 }
const DAY_MS = 86_400_000
const TIMEOUT_MS = 1_800_000
const LOOK_MS = 500

/** Prints `exchange-network.*`. */
export async function run(report: Report, { voters: count }: Options): Promise<void> {
  await withNetwork({ validators: VALIDATORS, protocolVersion: 2 }, (network) =>
    withDaemons(network, async (daemons) => {
      const [home = ''] = network.nodes.map((node) => node.home)
      const { election, exchange, closesAt, voters } = await prepare(daemons, count)
      const before = bytesIn(dataPaths(home).database)
      const began = performance.now()
      const ballots = voters.map((voter) => ballotOf(exchange, voter))
      report('exchange-network.ballot', (performance.now() - began) / count, 'ms', {
        note: `a device's time to encrypt a credential`,
      })
      const isOpen = ({ phase }: ElectionRecord): boolean => phase === 'open'
      orFail(await daemons.client.waitFor(exchange.uuid, isOpen, TIMEOUT_MS))
      const opened = performance.now()
      const { fates } = await cast(daemons, { ballots, rate: 1000 * count, warmUp: 0, seconds: 0.001 })
      report('exchange-network.cast', (performance.now() - opened) / 1000, 's', {
        note: `${fates.finalised} of ${count} ballots final, all due at once`,
      })
      await sleep(Math.max(0, closesAt - Date.now()))
      const isDone = ({ phase }: ElectionRecord): boolean => phase === 'tallied'
      while (!isDone(orFail(await daemons.client.election(exchange.uuid)).record)) await sleep(LOOK_MS)
      const mixing = (Date.now() - closesAt) / 1000
      report('exchange-network.mix', mixing, 's', { note: 'from the closing until all is decrypted' })
      report('exchange-network.disk', (bytesIn(dataPaths(home).database) - before) / count, 'bytes', {
        note: 'a voter, in the database of a daemon',
      })
      const peaks = await Promise.all(daemons.pids.map(residentMemory))
      report('exchange-network.memory', Math.max(...peaks.map(({ peak }) => peak)), 'MB', {
        note: 'of the largest daemon, at most',
      })
      const { seconds, credentials } = await computeRoll(daemons, election)
      if (credentials !== count) throw new Error(`the roll has ${credentials} credentials of ${count}`)
      report('exchange-network.roll', seconds, 's', { against: ['the exchange', mixing] })
    }),
  )
}

interface Prepared {
  readonly election: string
  readonly exchange: AnyElection
  readonly closesAt: number
  readonly voters: readonly ExchangingVoter[]
}

/** Drafts an election with an exchange, and publishes its tickets while the trustees make the keys. */
async function prepare(daemons: Daemons, count: number): Promise<Prepared> {
  const { networkId } = daemons.trust
  const opensAt = Date.now() + PREPARE_MS.base + count * PREPARE_MS.voter
  const closesAt = opensAt + OPEN_MS.base + count * OPEN_MS.voter
  const election = draftFor(daemons, { opensAt: closesAt + DAY_MS, closesAt: closesAt + 2 * DAY_MS })
  const sizes = [{ weight: 1n, groups: 1, voters: count }]
  const [draft] = exchangeDrafts(election, { sizes, first: { opensAt, closesAt } })
  assert(draft !== undefined, 'the election has an exchange')
  const voters = exchangingVoters(draft, count)
  const tickets = voters.map(({ ticket }) => ({ credential: publicCredential(ticket), weight: 1n }))
  const of = aPreparation(networkId, draft, tickets)
  const step = async (
    transactions: readonly Transaction[],
    isDone: (record: ElectionRecord) => boolean,
  ): Promise<ElectionRecord> => {
    await send(daemons, transactions)
    return orFail(await daemons.client.waitFor(draft.uuid, isDone, TIMEOUT_MS)).record
  }
  await step([aPreparation(networkId, election, tickets).draft, of.draft], () => true)
  await step(of.chunks, ({ rolls }) => rolls.some(({ received, chunks }) => received === chunks))
  const frozen = await step(of.signatures, ({ phase }) => phase === 'frozen' || phase === 'open')
  const exchange = electionOf(frozen)
  assert(exchange !== undefined, 'a frozen election has its key')
  progress(`${count} tickets; the exchange opens in ${((opensAt - Date.now()) / 1000).toFixed(0)} s`)
  return { election: election.uuid, exchange, closesAt, voters }
}

function ballotOf(exchange: AnyElection, { ticket, credential }: ExchangingVoter): OfferedTransaction {
  const ballot = createExchangeBallot(exchange, ticket, publicCredential(credential), systemRandom)
  return { bytes: encodeTransaction({ kind: 'ballot', ballot }) }
}

/** Computes the roll of the election with the command, as a registrar does. */
async function computeRoll(
  { network }: Daemons,
  election: string,
): Promise<{ readonly seconds: number; readonly credentials: number }> {
  const [command = '', ...program] = PSEPHOS
  const peers = network.nodes.slice(0, 2).map(({ address }) => address)
  const place = [
    '--out',
    join(network.directory, 'roll'),
    '--genesis',
    network.genesisPath,
    '--peer',
    ...peers,
  ]
  const began = performance.now()
  const args = [...program, 'roll', 'exchange', election, ...place, '--json']
  const { stdout } = await promisify(execFile)(command, args)
  const { credentials } = JSON.parse(stdout) as { readonly credentials: number }
  return { seconds: (performance.now() - began) / 1000, credentials }
}
