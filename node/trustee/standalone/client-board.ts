/**
 * Provides access to the bulletin board for a trustee that runs without a validator. Each request goes to two
 * peers, and the peers change with each request (T24). Only data that a quorum has certified is accepted, so
 * peers can delay the trustee but not mislead it. The trustee recounts the tally itself (`recount.ts`, T22).
 *
 * The trustee polls the network; each round of polling is called a pass. A pass begins by fetching the list
 * of elections, or usually only its newest part if the list is long. The list may come from a peer that is
 * behind, and so may lack some of this trustee's elections. The trustee therefore keeps reading each of its
 * elections until a certified answer shows that the election is over.
 *
 * Reads are queued separately for each administrator (`read-queues.ts`), and the queues take turns. This way,
 * an administrator with many or large drafts cannot hold up another administrator's elections.
 */

import type { Client } from '../../../client/connection/client.ts'
import { asResult, type ClientError } from '../../../client/error.ts'
import { ELECTIONS_PAGE_MIN } from '../../../client/limits.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { summariseSubmission } from '../../../client/voting/submit.ts'
import { assert } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { LruMap } from '../../../core/base/lru-map.ts'
import type { Result } from '../../../core/base/result.ts'
import { exchangeUuid } from '../../../core/election/exchange/exchange.ts'
import { closingOf } from '../../../core/ledger/record/course.ts'
import { isLastCounting } from '../../../core/ledger/record/exchange.ts'
import {
  hasEnded,
  hasResult,
  isDraft,
  statusOf,
  type WithStatus,
} from '../../../core/ledger/record/status.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { decodeTransaction } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord, Party } from '../../../core/ledger/types.ts'
import type { OpenBatch } from '../../safety/gate-board.ts'
import { NodeError } from '../../system/error.ts'
import { retainKeys } from '../../system/retain-keys.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { TrusteeBoard } from '../board.ts'
import {
  MAX_KNOWN_EXCHANGES,
  MAX_NEW_READS,
  MAX_OWN_READS,
  MAX_SETTLED_ELECTIONS,
  MAX_TRANSACTION_REQUESTS,
  WHOLE_LIST_PASSES,
} from '../limits.ts'
import { interleaveByGroup } from '../round-robin.ts'
import { type QueuedRead, ReadQueues } from './read-queues.ts'

interface Dependencies {
  readonly client: Pick<
    Client,
    'elections' | 'currentElections' | 'election' | 'transaction' | 'submit' | 'genesis'
  >
  /** Only used to schedule reads. */
  readonly clock: Pick<Clock, 'now' | 'setTimer'>
  readonly checkTally: TrusteeBoard['checkTally']
  readonly loadWeightFacts?: NonNullable<TrusteeBoard['loadWeightFacts']>
  /** Called once when peers stop answering, with the reason, and once when a peer answers again. */
  readonly onPeers: (areThere: boolean, reason: string) => void
}

export function createClientBoard(
  publicKey: Uint8Array,
  { client, clock, onPeers, ...checks }: Dependencies,
): TrusteeBoard {
  /** The latest known state of each unfinished election in which this trustee takes part. */
  const unfinished = new Map<string, CertifiedElection>()
  /**
   * Whether each election got its roll from an exchange. Until such an election closes, registrars can strike
   * off tickets, which the trustee must then open.
   */
  const hasExchange = new Map<string, boolean>()
  const settled = new LruMap<true>(MAX_SETTLED_ELECTIONS)
  /**
   * The listed elections that are not over and have not been read yet. Maps each election's uuid to its
   * administrator.
   */
  const unread = new Map<string, string>()
  const list = createElectionLister(client)
  const ownReads = new ReadQueues(clock)
  const newReads = new ReadQueues(clock)
  const exchangeReads = new ReadQueues(clock)
  const takeOwn = createRoundRobin(MAX_OWN_READS, ownReads)
  const takeNew = createRoundRobin(MAX_NEW_READS, newReads)
  let areThere = true
  let chainTime = 0

  const reportPeers = (now: boolean, reason: string): void => {
    if (now !== areThere) onPeers(now, reason)
    areThere = now
  }

  /**
   * Whether an error means that no peer answers. Throws if the chain has forked or this software is outdated,
   * because the trustee must then stop. All other errors are temporary.
   */
  const isAlone = (error: ClientError): boolean => {
    if (error.code === 'fork' || error.code === 'upgrade-needed')
      throw new NodeError(error.code, error.detail)
    if (error.code === 'unknown-election') return false
    reportPeers(false, error.detail)
    return true
  }

  const keep = (read: CertifiedElection): void => {
    const { draft } = read.record
    chainTime = Math.max(chainTime, read.time)
    unread.delete(draft.uuid)
    const isOurs = trusteePlace(draft, publicKey) !== undefined
    if (!isOurs || hasEnded(read.record)) {
      unfinished.delete(draft.uuid)
      // The registrars may open sealed ballots, and the list then shows the count again.
      if (!isOurs || read.record.secrecy?.sealedCount === undefined) settled.set(draft.uuid, true)
    } else if (!settled.has(draft.uuid) && (unfinished.get(draft.uuid)?.height ?? -1) <= read.height)
      unfinished.set(draft.uuid, read)
  }

  /** Reads the elections that may have changed. Returns false if no peer answers. */
  const refreshElections = async (): Promise<boolean> => {
    const listed = await list()
    if (!listed.ok) return !isAlone(listed.error)

    const { elections, administrators = [] } = listed.value
    for (const [i, election] of elections.entries()) {
      const { uuid } = election
      if (hasEnded(election)) unread.delete(uuid)
      else if (!unfinished.has(uuid) && !settled.has(uuid)) unread.set(uuid, administrators[i] ?? '')
    }

    const wanted = new Set(elections.filter(mayHaveDuty).map(({ uuid }) => uuid))
    const known = [...unfinished.values()].filter(
      ({ record }) =>
        mayHaveDuty(record) ||
        wanted.has(record.draft.uuid) ||
        clock.now() >= closingOf(record) ||
        hasExchange.get(record.draft.uuid) === true,
    )
    const owners = new Map(known.map(({ record }) => [record.draft.uuid, toHex(record.administrator)]))
    const readsOf = (uuids: readonly string[], of: ReadonlyMap<string, string>): QueuedRead[] =>
      uuids.map((uuid) => ({ administrator: of.get(uuid)!, read: () => readElection(uuid) }))
    return (
      (await ownReads.run(readsOf(takeOwn(owners), owners))) &&
      (await newReads.run(readsOf(takeNew(unread), unread))) &&
      (await lookForExchanges())
    )
  }

  const readElection = async (uuid: string): Promise<boolean> => {
    const read = await asResult(client.election(uuid))
    if (read.ok) keep(read.value)
    return read.ok || !isAlone(read.error)
  }

  const ownRecords = (): ElectionRecord[] => [...unfinished.values()].map(({ record }) => record)

  /**
   * Finds out which elections got their roll from an exchange. Each election is checked only once, because no
   * exchange can be added after an election has its roll.
   */
  const lookForExchanges = (): Promise<boolean> => {
    retainKeys(hasExchange, unfinished)
    const unknown = ownRecords().filter(
      (record) => record.roll !== undefined && !mayHaveDuty(record) && !hasExchange.has(record.draft.uuid),
    )
    return exchangeReads.run(
      readsFor(unknown, async ({ draft: { uuid } }) => {
        const first = await asResult(client.election(exchangeUuid(uuid, 0)))
        if (!first.ok && isAlone(first.error)) return false
        hasExchange.set(uuid, first.ok)
        return true
      }),
    )
  }

  return {
    elections: async () => {
      // If no peer answers, the trustee continues with the elections that were certified earlier.
      if (await refreshElections()) reportPeers(true, '')
      return [...unfinished.values()].filter(({ record }) => mayHaveDuty(record))
    },
    chainTime: () => chainTime,
    live: ownRecords,
    resting: () => ownRecords().filter((record) => !isDraft(record)),
    batches: createBatchReader({ client, clock }, ownRecords, isAlone),
    ...checks,
    transaction: async (id) => {
      // Ask several times, because some peers may be one block behind the peer that gave us the transaction's
      // id. Each request goes to different peers.
      for (let question = 0; question < MAX_TRANSACTION_REQUESTS; question++) {
        const read = await asResult(client.transaction(id))
        if (!read.ok) return undefined
        if (read.value !== undefined) return read.value
      }
      return undefined
    },
    submit: async (bytes) => {
      const decoded = decodeTransaction(bytes)
      assert(decoded.ok, 'a trustee hands in what it has encoded')
      const submitted = await asResult(client.submit([decoded.value]))
      if (!submitted.ok) return submitted.error
      const { takenBy, refusals } = summariseSubmission(submitted.value, 0)
      if (takenBy.length > 0) return { code: 'accepted', detail: '' }
      return (
        refusals.find(({ code }) => code !== 'busy') ?? { code: 'busy', detail: 'all peers are too busy' }
      )
    },
    // A client cannot tell whether the transaction is still in the peers' pools. Return false, so that the
    // trustee resubmits the transaction after a while.
    isWaiting: () => false,
    hasLeft: async (key) => {
      const read = await asResult(client.genesis())
      const isOwn = (party: Party): boolean => equalBytes(party.publicKey, key)
      if (!read.ok || !read.value.everyone('trustee').some(isOwn)) return false
      return read.value.institutionOf(key)?.isRevoked ?? true
    },
  }
}

/** Returns a function that lists the elections' batches of tickets that wait to be opened, with their exchanges. */
function createBatchReader(
  { client, clock }: Pick<Dependencies, 'client' | 'clock'>,
  ownRecords: () => ElectionRecord[],
  isAlone: (error: ClientError) => boolean,
): TrusteeBoard['batches'] {
  const batchReads = new ReadQueues(clock)

  /** Caches the exchanges that have a result, because a result never changes. */
  const exchanges = new LruMap<CertifiedElection>(MAX_KNOWN_EXCHANGES)
  const readExchange = async (uuid: string): Promise<CertifiedElection | undefined> => {
    const known = exchanges.get(uuid)
    if (known !== undefined) return known
    const read = await asResult(client.election(uuid))
    if (!read.ok) isAlone(read.error)
    // Do not cache an exchange that has no result yet. The answer may have come from a peer that is behind.
    if (!read.ok || !hasResult(read.value.record)) return undefined
    exchanges.set(uuid, read.value)
    return read.value
  }

  /** Caches whether each exchange is a valid exchange of its election, because that never changes. */
  const counting = new LruMap<boolean>(MAX_KNOWN_EXCHANGES)
  const readCounting = async (election: ElectionRecord, last: number): Promise<boolean | undefined> => {
    const uuidOf = (number: number): string => exchangeUuid(election.draft.uuid, number)
    const known = counting.get(uuidOf(last))
    if (known !== undefined) return known

    const numbered: CertifiedElection[] = []
    while (numbered.length <= last) {
      const read = await asResult(client.election(uuidOf(numbered.length)))
      if (!read.ok) return undefined
      numbered.push(read.value)
    }
    const isCounting = isLastCounting(election, numbered)
    counting.set(uuidOf(last), isCounting)
    return isCounting
  }

  /**
   * Holds each exchange whose struck-off tickets are waiting to be opened. The value is the exchange's
   * record, and whether the exchange is valid for its election.
   */
  const ofBatches = new Map<string, Pick<OpenBatch, 'exchange' | 'isCounting'>>()
  const readBatches = async (election: ElectionRecord): Promise<boolean> => {
    for (const { batch, uuid } of batchesOf(election)) {
      if (ofBatches.has(uuid)) continue
      const exchange = await readExchange(uuid)
      const isCounting = exchange && (await readCounting(election, batch.exchange))
      if (exchange !== undefined && isCounting !== undefined) ofBatches.set(uuid, { exchange, isCounting })
    }
    return true
  }

  return async () => {
    const elections = ownRecords().filter((election) => batchesOf(election).length > 0)
    await batchReads.run(readsFor(elections, readBatches))

    const open = ownRecords().flatMap(batchesOf)
    retainKeys(ofBatches, new Set(open.map(({ uuid }) => uuid)))
    return open.flatMap(({ election, batch, uuid }) => {
      const read = ofBatches.get(uuid)
      return read === undefined ? [] : [{ election, batch, ...read }]
    })
  }
}

function readsFor(
  elections: readonly ElectionRecord[],
  read: (election: ElectionRecord) => Promise<boolean>,
): QueuedRead[] {
  return elections.map((record) => ({ administrator: toHex(record.administrator), read: () => read(record) }))
}

/**
 * Returns an election's batches of struck-off tickets that are waiting to be opened. Each batch comes with
 * the uuid of its exchange.
 */
function batchesOf(election: ElectionRecord): (Pick<OpenBatch, 'election' | 'batch'> & { uuid: string })[] {
  const { draft, tickets } = election
  return (tickets?.open ?? []).map((batch) => ({
    election,
    batch,
    uuid: exchangeUuid(draft.uuid, batch.exchange),
  }))
}

function mayHaveDuty(election: WithStatus): boolean {
  return isDraft(election) || statusOf(election) === 'decrypting'
}

/**
 * Returns a function that lists the elections, to be called once per pass. If the list is long, most calls
 * fetch only the new elections, and the others only the live ones.
 */
function createElectionLister(
  client: Pick<Client, 'elections' | 'currentElections'>,
): () => Promise<Result<Awaited<ReturnType<Client['elections']>>, ClientError>> {
  let total = 0
  let passes = 0
  return async () => {
    const isWhole = total <= ELECTIONS_PAGE_MIN || passes >= WHOLE_LIST_PASSES
    // Start at the last known election rather than after it, because peers refuse a start index beyond the
    // end of the list.
    const listed = await asResult(
      isWhole && total > ELECTIONS_PAGE_MIN
        ? client.currentElections()
        : client.elections(isWhole ? 0 : total - 1),
    )
    passes = isWhole && listed.ok ? 0 : passes + 1
    if (listed.ok) total = listed.value.total
    return listed
  }
}

/**
 * Returns a function that picks up to `max` elections per call. It picks round-robin: administrators take
 * turns, and so do the elections of each administrator.
 */
function createRoundRobin(
  max: number,
  reads: ReadQueues,
): (administrators: ReadonlyMap<string, string>) => readonly string[] {
  const takenAt = new Map<string, number>()
  let call = 0
  return (administrators) => {
    retainKeys(takenAt, administrators)
    const longestWaiting = [...administrators.keys()]
      .filter((uuid) => !reads.isBusy(administrators.get(uuid)!))
      .sort((a, b) => (takenAt.get(a) ?? 0) - (takenAt.get(b) ?? 0))
    const taken = interleaveByGroup(longestWaiting, (uuid) => administrators.get(uuid)!).slice(0, max)
    call++
    for (const uuid of taken) takenAt.set(uuid, call)
    return taken
  }
}
