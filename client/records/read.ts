/**
 * Reads the records of an election: all of its acts on the chain, and the blocks that contain them. Each
 * block is certified, but a peer cannot prove that it has listed all of these blocks. So the client asks two
 * peers and merges their lists. It then checks against the election's certified state that no act is missing
 * (`missing-acts.ts`). After a disposal, the records lack the parts of rolls and the shuffles.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { appendTo, getOrInsert } from '../../core/base/collections.ts'
import { includesAll, sortBy, sortNumbers } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { refuse } from '../../core/base/result.ts'
import { isCutBlock } from '../../core/ledger/blocks/cut-block.ts'
import { isElectionAct } from '../../core/ledger/blocks/election-index.ts'
import { shownDraft } from '../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../core/ledger/record/course.ts'
import { isDisposed } from '../../core/ledger/record/disposal.ts'
import { hasEnded } from '../../core/ledger/record/status.ts'
import type { Conviction } from '../../core/ledger/state/evidence-ssz.ts'
import type { Transaction } from '../../core/ledger/transactions/transaction.ts'
import {
  decodeTransaction,
  isEncodedBallot,
  transactionId,
} from '../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { MAX_ACT_HEIGHTS, MAX_BLOCKS_PER_REQUEST } from '../../network/limits.ts'
import type { BlocksRequest } from '../../network/messages/blocks.ts'
import { decodeHeights, encodeActsRequest } from '../../network/messages/queries.ts'
import type { PeerName } from '../../network/types.ts'
import { isMeetingRoll } from '../changes/status.ts'
import { errorOf } from '../error.ts'
import { LIGHT_PEERS_MAX, READ_PEERS, RESPONSE_BYTES_MAX } from '../limits.ts'
import { readOldBlocks, type VerifiedBlock } from '../queries/blocks.ts'
import { type ChainReader, oneChunk, readElection } from '../queries/certified-reads.ts'
import { readGenesis, readValidators } from '../queries/offices.ts'
import { createNoResponseError, type PeerQuery } from '../rpc/peer-set.ts'
import type { CertifiedElection } from '../types.ts'
import { type ActAuthors, toAct } from './acts.ts'
import { readDays } from './days.ts'
import { findMissingActs, outlivesDisposal } from './missing-acts.ts'
import { firstBlockAt, provingBlock } from './proving-block.ts'
import { buildTimeline, listDisposalSteps, type TransitionHeights, transitionsOf } from './timeline.ts'
import type { ActTransaction, ElectionRecords, ProvingBlock, RecordedAct } from './types.ts'

/** Maximum number of missing acts that an error message names. Further missing acts are only counted. */
const MAX_NAMED_ACTS = 4

/**
 * Reads all acts on the chain that concern an election, each certified by its block. Fails with
 * `records-incomplete` if the peers leave some out.
 */
export async function readRecords(reader: ChainReader, uuid: string): Promise<ElectionRecords> {
  const { collection, convictions, ...history } = await fetchActs(reader, uuid)
  return completeRecords(reader, history, collection, convictions)
}

/**
 * Reads only the acts that are transactions, without derived events such as the opening. Checks against the
 * election's record that no act is missing, and fails like {@link readRecords}.
 */
export async function readActs(
  reader: ChainReader,
  uuid: string,
): Promise<Pick<ElectionRecords, 'read' | 'genesis' | 'acts'>> {
  const { read, genesis, collection } = await fetchActs(reader, uuid)
  return { read, genesis, acts: collection.acts() }
}

interface FoundActs extends Pick<ElectionRecords, 'read' | 'genesis'> {
  readonly collection: Collection
  readonly convictions: readonly Conviction[]
}

async function fetchActs(reader: ChainReader, uuid: string): Promise<FoundActs> {
  const read = await readElection(reader, uuid)
  const validators = await readValidators(reader)
  const convictions = validators.convictions.filter(({ height }) => height <= read.height)
  const genesis = await readGenesis(reader)
  const hasSpares = provisionsOf(read.record).spares !== undefined
  const collection = createCollection(
    { genesis, draft: shownDraft(read.record), isMeeting: isMeetingRoll(read.record), hasSpares },
    convictions,
    read.record,
  )

  let missing: readonly string[] = []
  // Ask two peers first. If they leave out an act, ask more peers.
  for (const peers of [READ_PEERS, LIGHT_PEERS_MAX]) {
    collection.dropCut()
    await collectBlocks(reader, read, peers, collection)
    missing = findMissingActs(read, collection.acts())
    if (missing.length === 0) return { read, genesis, collection, convictions }
  }

  const more = missing.length > MAX_NAMED_ACTS ? `; and ${missing.length - MAX_NAMED_ACTS} more` : ''
  throw errorOf({
    code: 'records-incomplete',
    detail:
      'the peers leave out acts that must exist according to the certified record of the election: ' +
      `${missing.slice(0, MAX_NAMED_ACTS).join('; ')}${more}. Name other peers`,
  })
}

type Collection = ReturnType<typeof createCollection>

/**
 * Collects the acts of one election from certified blocks, which may arrive in any order. Evidence against a
 * validator counts as an act only if it led to one of the `convictions`.
 */
function createCollection(authors: ActAuthors, convictions: readonly Conviction[], record: ElectionRecord) {
  const { uuid } = authors.draft
  const isAct = (transaction: Transaction, id: Uint8Array): transaction is ActTransaction => {
    if (transaction.kind === 'evidence') return convictions.some(({ evidence }) => equalBytes(evidence, id))
    if (transaction.kind === 'draft') return transaction.draft.uuid === uuid
    if (transaction.kind === 'request') return transaction.request.parts.some((part) => part.uuid === uuid)
    return isElectionAct(transaction) && transaction.uuid === uuid
  }
  // A peer that has not erased them yet must give the same records as the others.
  const isKept = (act: RecordedAct): boolean => !isDisposed(record) || outlivesDisposal(record, act)

  // Keep only one copy of each credential string, to save memory. A registrar can repeat almost all voters in
  // each of its lists of struck-off voters.
  const credentials = new Map<string, string>()
  const intern = (hex: string): string => getOrInsert(credentials, hex, () => hex)
  const compact = (act: RecordedAct): RecordedAct =>
    present({
      ...act,
      struck: act.struck?.map(intern),
      retracted: act.retracted?.map(intern),
    })

  const taken = new Map<number, readonly RecordedAct[]>()
  /** The blocks that contain acts, by height. */
  const blocks = new Map<number, ProvingBlock>()
  /** The heights of the blocks that came cut. */
  const cut = new Set<number>()
  return {
    blocks,
    /** Lets the cut blocks count as missing, so that they are read again. */
    dropCut: (): void => {
      for (const height of cut) {
        taken.delete(height)
        blocks.delete(height)
      }
      cut.clear()
    },
    /** Whether the block at this height is already in the collection. */
    has: (height: number): boolean => taken.has(height),
    /** Returns all acts collected so far, in the order of the chain. */
    acts: (): readonly RecordedAct[] => sortBy(taken, ([height]) => height).flatMap(([, acts]) => acts),
    /**
     * Adds a block, and returns whether it contains an act of the election, or may have lost one. Set `isMeanwhile` if the block is
     * known to date from the time of the election. Otherwise a block whose only acts are evidence against
     * validators is not added.
     */
    take: ({ height, transactions, head }: VerifiedBlock, isMeanwhile = false): boolean => {
      const acts: RecordedAct[] = []
      for (const bytes of transactions) {
        // Ballots are not decoded, so this client does not look at who voted.
        const transaction = isEncodedBallot(bytes) ? undefined : decodeTransaction(bytes)
        if (!transaction?.ok) continue
        const id = transactionId(transaction.value)
        if (!isAct(transaction.value, id)) continue
        const act = toAct(transaction.value, toHex(id), height, authors)
        acts.push(transaction.value.kind === 'request' ? { ...act, signedAt: head.header.time } : act)
      }

      const isCut = isCutBlock({ transactions })
      const hasOwn = acts.some(({ kind }) => kind !== 'evidence')
      const kept = hasOwn || isMeanwhile ? acts.filter(isKept) : []
      if (isCut) cut.add(height)
      if (!hasOwn && !isMeanwhile && !isCut && acts.length > 0) return false
      taken.set(height, kept.map(compact))
      if (kept.length > 0) blocks.set(height, provingBlock(head, authors.genesis))
      return acts.length > 0 || isCut
    },
  }
}

/**
 * Reads all blocks that the peers list for the election. If a listed block has no act of the election, the
 * peers that listed it have lied. They are dropped, and any block that only they listed is skipped. A cut block
 * convicts no peer, because another peer may have cut the act.
 */
async function collectBlocks(
  reader: ChainReader,
  { record, height: last }: CertifiedElection,
  peers: number,
  collection: Collection,
): Promise<void> {
  const { uuid } = record.draft
  const liars = new Set<PeerName>()

  for (let from = 1; from <= last;) {
    const { named, upTo } = await readHeights(reader, { uuid, from }, peers)
    const isWanted = (height: number): boolean =>
      height <= last && !collection.has(height) && !includesAll(liars, named.get(height)!)
    let heights = sortNumbers([...named.keys()].filter(isWanted))

    while (heights.length > 0) {
      for await (const block of readOldBlocks(reader, firstRun(heights), { copies: peers })) {
        if (collection.take(block)) continue
        for (const peer of named.get(block.height) ?? []) {
          liars.add(peer)
          reader.peers.ban(peer, `claims that block ${block.height} has acts of election ${uuid}`)
        }
      }
      heights = heights.filter(isWanted)
    }
    from = upTo + 1
  }
}

/** Returns the consecutive heights at the beginning of a list, up to `MAX_BLOCKS_PER_REQUEST`. */
function firstRun(heights: readonly number[]): BlocksRequest {
  const from = heights[0]!
  const end = heights.findIndex((height, i) => height !== from + i || i === MAX_BLOCKS_PER_REQUEST)
  return { from, count: end < 0 ? heights.length : end }
}

/**
 * The heights of the blocks that contain acts, and the peers that listed each height. The peers' lists all
 * cover the chain up to height `upTo`.
 */
interface Page {
  readonly named: ReadonlyMap<number, readonly PeerName[]>
  readonly upTo: number
}

/** Asks peers which blocks have acts. */
export async function readHeights(
  reader: ChainReader,
  request: { readonly uuid: string; readonly from: number },
  peers: number,
): Promise<Page> {
  const query: PeerQuery<readonly number[]> = {
    protocol: 'acts',
    // Keep waiting for slow peers, because nothing proves that a peer has named all heights.
    settles: () => false,
    request: encodeActsRequest(request),
    chunksMax: 1,
    bytesMax: RESPONSE_BYTES_MAX,
    check: ([chunk]) => {
      const heights = oneChunk(chunk, decodeHeights)
      if (!heights.ok || (heights.value[0] ?? request.from) >= request.from) return heights
      return refuse('malformed', `names heights below ${request.from}, where the question began`)
    },
  }

  const responses = await reader.peers.query(query, peers)
  if (responses.answers.length === 0) throw errorOf(createNoResponseError(responses))

  const ends = responses.answers.map(({ value }) =>
    value.length < MAX_ACT_HEIGHTS ? Number.MAX_SAFE_INTEGER - 1 : value.at(-1)!,
  )
  const upTo = Math.min(...ends)
  const named = new Map<number, PeerName[]>()
  for (const { peer, value } of responses.answers)
    for (const height of value) if (height <= upTo) appendTo(named, height, peer)
  return { named, upTo }
}

/**
 * Completes an election's records with the blocks of its transitions, and any evidence against validators
 * from the time of the election.
 */
async function completeRecords(
  reader: ChainReader,
  { read, genesis }: Pick<ElectionRecords, 'read' | 'genesis'>,
  collection: Collection,
  convictions: readonly Conviction[],
): Promise<ElectionRecords> {
  const heights = sortNumbers(collection.blocks.keys())
  const first = heights[0] ?? Number.POSITIVE_INFINITY
  const isOver = hasEnded(read.record)
  const last = isOver ? (heights.at(-1) ?? 0) : read.height
  for (const { height } of convictions) {
    if (height < first || height > last || collection.blocks.has(height)) continue
    for await (const block of readOldBlocks(reader, { from: height, count: 1 })) collection.take(block, true)
  }

  const turns: { -readonly [K in keyof TransitionHeights]: number } = {}
  const blocks = new Map(collection.blocks)
  for (const [turn, time] of transitionsOf(read)) {
    const block = await firstBlockAt(reader, time, { above: first, upTo: read.height }, genesis)
    turns[turn] = block.height
    blocks.set(block.height, block)
  }

  const acts = [...buildTimeline(read, collection.acts(), turns)]
  for (const { time, ...step } of listDisposalSteps({ read, genesis })) {
    const block = await firstBlockAt(reader, time, { above: first, upTo: read.height }, genesis)
    blocks.set(block.height, block)
    // Signatures come before the decision, and a hold in the same block can only have followed it.
    const isEarlier = (act: RecordedAct): boolean =>
      act.height < block.height || (act.height === block.height && act.request?.kind === 'dispose')
    acts.splice(acts.findLastIndex(isEarlier) + 1, 0, { ...step, height: block.height })
  }

  return {
    read,
    genesis,
    acts,
    blocks: sortBy(blocks.values(), ({ height }) => height),
    days: turns.opening === undefined ? [] : await readDays(reader, { read, genesis }, turns.opening),
  }
}
