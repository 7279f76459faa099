/**
 * Stores a light client's trusted blocks: the newest heads, and the blocks at which the validator set
 * changed. Knowing these changes lets the client verify a header at any height. The store holds a limited
 * number of blocks, so it keeps them all in memory. If it has a database, it also writes them there. The
 * store also keeps the proof of a fork, if one was found.
 *
 * Each block is verified before it is written to the database, and checked again when it is read. A damaged
 * store cannot be opened. In that case, the light client can start over from the genesis.
 *
 * The store also has the blocks of the client's checkpoint, but never writes or removes them. When it opens,
 * it removes what does not follow from the checkpoint (`prune-store.ts`).
 *
 * Database keys, by their first byte:
 * - 0: the version and the network id
 * - 1, followed by a height (8 bytes, big-endian): a light block
 * - 2, followed by 0 or 1: the two light blocks of a fork
 * - 2, followed by 2: the id of the block from which the client that found the fork had started
 * - 2, followed by 3 or 4: the two light blocks of a fork that a checkpoint has settled
 */

import { assert } from '../../core/base/assert.ts'
import { concat, equalBytes, toBigEndian, toHex, utf8 } from '../../core/base/bytes.ts'
import { intersect, sortBy, without } from '../../core/base/lists.ts'
import { Mutex } from '../../core/base/mutex.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { decodeLightBlock, encodeLightBlock, type SentLightBlock } from '../../network/messages/blocks.ts'
import type { BatchOperation, Database } from '../../storage/types.ts'
import type { ClientError } from '../error.ts'
import { STORED_HEADS_MAX } from '../limits.ts'
import type { LightBlock, SignedHeader, TrustRoot, ValidatorKeys } from '../types.ts'
import { checkpointHeadOrGenesis, verifyAgainstCheckpoint } from './checkpoint.ts'
import {
  changesValidatorSet,
  decodeSentLightBlock,
  decodeSignedHeader,
  genesisToTrustedHead,
  matchesValidatorsRoot,
  type TrustedHead,
  toSentHeader,
  toSentLightBlock,
  toTrustedHead,
} from './light-block.ts'
import { STORED_ENDS_MAX } from './limits.ts'
import { descendsFromCheckpoint, selectCheckpointDescendants } from './prune-store.ts'
import { verifyHeaderCommit } from './verify-header.ts'

/**
 * Two different certified blocks at one height. They prove that more than a third of the validators are
 * faulty.
 */
export interface ForkEvidence {
  readonly first: SignedHeader
  readonly second: SignedHeader
  /** The peers that sent the two blocks. This field is not saved in the database. */
  readonly shownBy?: readonly [string, string]
}

/** Returns the error with which every call fails once a fork is known. */
export function createForkError({ first, second, shownBy }: ForkEvidence): ClientError {
  const [firstSource, secondSource] = shownBy?.map((peer) => ` (from ${peer})`) ?? ['', '']
  return {
    code: 'fork',
    detail:
      `a quorum signed two blocks at height ${first.header.height}: ${first.id}${firstSource} and ` +
      `${second.id}${secondSource}; more than a third of the validators are faulty, believe neither`,
  }
}

/** The trusted light blocks of one network. */
export interface LightStore {
  /** The newest trusted head, or the genesis if the store is empty. */
  newest(): TrustedHead
  /** All stored light blocks, in ascending order of height. */
  blocks(): readonly LightBlock[]
  /** The light block at a height, if it is stored. */
  at(height: number): LightBlock | undefined
  /** The highest trusted block below a height, or the genesis if there is none. */
  below(height: number): TrustedHead
  /** The keys of the validator set with this Merkle root, if the set is known. */
  keysOf(root: Uint8Array): ValidatorKeys | undefined
  /**
   * Adds verified light blocks, and removes the oldest blocks if the store exceeds its limits. The change is
   * durable once the promise resolves.
   */
  add(blocks: readonly LightBlock[]): Promise<void>
  /** Removes some of {@link blocks}. The change is durable once the promise resolves. */
  remove(blocks: readonly LightBlock[]): Promise<void>
  fork(): ForkEvidence | undefined
  /** The last fork that a checkpoint has settled. It stops nothing, but still proves who signed twice. */
  settledFork(): ForkEvidence | undefined
  /** Stores the proof of a fork, unless a proof is already stored. */
  addFork(fork: ForkEvidence): Promise<void>
}

const VERSION = 1
const ABOUT = Uint8Array.of(0)
type ForkKeys = readonly [Uint8Array, Uint8Array]
const FORK: ForkKeys = [Uint8Array.of(2, 0), Uint8Array.of(2, 1)]
const FORK_START = Uint8Array.of(2, 2)
const SETTLED_FORK: ForkKeys = [Uint8Array.of(2, 3), Uint8Array.of(2, 4)]

/** What a database holds. The blocks are in ascending order of height. */
interface StoreContent {
  readonly blocks: readonly LightBlock[]
  readonly fork?: ForkEvidence | undefined
  readonly settled?: ForkEvidence | undefined
}

/** Creates an empty store in memory. */
export function memoryLightStore(trust: TrustRoot): LightStore {
  return createLightStore(trust, undefined, { blocks: [] })
}

/**
 * Opens the store in `database`, or creates the store if the database is empty. The database must not be used
 * for anything else. Database errors are thrown unchanged. Warns if the checkpoint contradicts the store.
 */
export async function openLightStore(
  trust: TrustRoot,
  database: Database,
  warn?: (warning: string) => void,
): Promise<Result<LightStore, CodedError<'store-damaged' | 'wrong-network'>>> {
  const about = concat(Uint8Array.of(VERSION), trust.networkId)
  const storedAbout = await database.get(ABOUT)
  if (storedAbout === undefined) {
    for await (const _ of database.entries({ from: Uint8Array.of(0), to: Uint8Array.of(255), limit: 1 }))
      return refuseDamagedStore('it is no store of a light client')
    await database.write([{ type: 'put', key: ABOUT, value: about }])
  } else if (storedAbout.length !== about.length || storedAbout[0] !== VERSION) {
    return refuseDamagedStore('it has another version')
  } else if (!equalBytes(storedAbout, about)) {
    const network = toHex(storedAbout.subarray(1))
    const text = `the store is of network ${network}; name another store, or its genesis file`
    return refuse('wrong-network', text)
  }

  const blocks: LightBlock[] = []
  for await (const [key, value] of database.entries({ from: encodeBlockKey(0), to: Uint8Array.of(2) })) {
    if (blocks.length >= STORED_ENDS_MAX + STORED_HEADS_MAX)
      return refuseDamagedStore('it has too many blocks')
    const block = decodeCertifiedBlock(value, decodeSentLightBlock, trust)
    if (block === undefined || !equalBytes(key, encodeBlockKey(block.header.height)))
      return refuseDamagedStore(
        `the block after height ${blocks.at(-1)?.header.height ?? 0} is not what was stored`,
      )
    blocks.push(block)
  }

  const fork = await loadFork(FORK, database, trust)
  const settled = await loadFork(SETTLED_FORK, database, trust)
  if (fork === 'damaged' || settled === 'damaged')
    return refuseDamagedStore('the proof of a fork is not what was stored')
  return ok(
    createLightStore(
      trust,
      database,
      await pruneStoreToCheckpoint({ blocks, fork, settled }, trust, database, warn),
    ),
  )
}

async function loadFork(
  keys: ForkKeys,
  database: Database,
  trust: TrustRoot,
): Promise<ForkEvidence | 'damaged' | undefined> {
  const firstBytes = await database.get(keys[0])
  const secondBytes = await database.get(keys[1])
  if (firstBytes === undefined && secondBytes === undefined) return undefined

  const first = decodeCertifiedBlock(firstBytes, decodeSignedHeader, trust)
  const second = decodeCertifiedBlock(secondBytes, decodeSignedHeader, trust)
  return first !== undefined && second !== undefined && isFork({ first, second })
    ? { first, second }
    : 'damaged'
}

/** Removes the blocks that do not follow from the checkpoint, and settles a fork that does not. */
async function pruneStoreToCheckpoint(
  content: StoreContent,
  trust: TrustRoot,
  database: Database,
  warn?: (warning: string) => void,
): Promise<StoreContent> {
  const start = checkpointHeadOrGenesis(trust)
  if (start.height === 0) return content

  const { fork } = content
  const blocks = selectCheckpointDescendants(trust, content.blocks)
  const removed = without(content.blocks, blocks)
  // The store may lack the blocks that lead to one side, so a fork that was found from this floor stays.
  const isSettled =
    fork !== undefined &&
    !equalBytes((await database.get(FORK_START)) ?? new Uint8Array(), utf8(start.blockId)) &&
    !descendsFromCheckpoint(trust, blocks, [fork.first, fork.second])

  const moves: readonly BatchOperation[] = isSettled
    ? [
        ...buildForkWrites(SETTLED_FORK, fork),
        ...[...FORK, FORK_START].map((key) => ({ type: 'remove' as const, key })),
      ]
    : []
  if (removed.length > 0 || isSettled) await database.write([...removed.map(buildBlockRemoval), ...moves])

  // An old block that is true is removed, too, and needs no warning.
  const doubtful = removed.find(
    (block) => block.header.height > start.height || !verifyAgainstCheckpoint(trust, block).ok,
  )
  if (doubtful !== undefined)
    warn?.(
      `stored blocks from height ${doubtful.header.height} on are removed: the checkpoint does not lead there`,
    )

  if (!isSettled) return { ...content, blocks }
  warn?.(`the checkpoint settles the fork at height ${fork.first.header.height}; the store keeps its proof`)
  return { blocks, settled: fork }
}

function buildForkWrites(
  [firstKey, secondKey]: ForkKeys,
  { first, second }: ForkEvidence,
): readonly BatchOperation[] {
  return [buildBlockWrite(firstKey, toSentHeader(first)), buildBlockWrite(secondKey, toSentHeader(second))]
}

function refuseDamagedStore(what: string): {
  readonly ok: false
  readonly error: CodedError<'store-damaged'>
} {
  const text =
    `the store of the light client is damaged: ${what}; move it away, then the client begins again ` +
    'from the genesis file and any checkpoint'
  return refuse('store-damaged', text)
}

function encodeBlockKey(height: number): Uint8Array {
  return concat(Uint8Array.of(1), toBigEndian(BigInt(height), 8))
}

/**
 * Decodes a stored block or header. Returns undefined unless a quorum of that block's validators signed it.
 */
function decodeCertifiedBlock<T extends SignedHeader>(
  bytes: Uint8Array | undefined,
  decode: (sent: SentLightBlock) => Result<T, CodedError>,
  { networkId }: TrustRoot,
): T | undefined {
  const sent = bytes && decodeLightBlock(bytes)
  const block = sent?.ok ? decode(sent.value) : undefined
  return block?.ok && verifyHeaderCommit(block.value, networkId).ok ? block.value : undefined
}

/** Whether two verified headers contradict each other. */
export function isFork({ first, second }: ForkEvidence): boolean {
  return first.header.height === second.header.height && first.id !== second.id
}

function createLightStore(
  trust: TrustRoot,
  database: Database | undefined,
  content: StoreContent,
): LightStore {
  const genesis = genesisToTrustedHead(trust)
  const start = checkpointHeadOrGenesis(trust)
  const checkpointBlocks = trust.checkpoint?.changes ?? []
  let { fork, blocks: storedBlocks } = content
  let blocks = [...checkpointBlocks, ...storedBlocks]

  const writes = new Mutex()
  /** Runs database writes in the order of the calls, so that an older write cannot overwrite a newer one. */
  const write = async (operations: readonly BatchOperation[]): Promise<void> => {
    if (database === undefined || operations.length === 0) return
    await writes.runExclusive(() => database.write(operations))
  }
  const at = (height: number): LightBlock | undefined => blocks.find(({ header }) => header.height === height)
  const below = (height: number): TrustedHead => {
    const block = blocks.findLast(({ header }) => header.height < height)
    return block === undefined ? genesis : toTrustedHead(block)
  }

  return {
    newest: () => below(Number.POSITIVE_INFINITY),
    blocks: () => blocks,
    at,
    below,
    keysOf: (root) => {
      for (const { header, validators, nextValidators } of blocks) {
        if (equalBytes(header.validatorsRoot, root)) return validators
        if (equalBytes(header.nextValidatorsRoot, root)) return nextValidators
      }
      return matchesValidatorsRoot(genesis.validators, root) ? genesis.validators : undefined
    },
    add: (added) => {
      const before = storedBlocks
      const fresh = added.filter((block) => {
        const known = at(block.header.height)
        assert(known === undefined || known.id === block.id, 'a height has one trusted block')
        assert(known !== undefined || block.header.height > start.height, 'new blocks are above the floor')
        return known === undefined
      })

      storedBlocks = trimToLimits(sortBy([...before, ...fresh], ({ header }) => header.height))
      blocks = [...checkpointBlocks, ...storedBlocks]
      return write([
        ...intersect(fresh, blocks).map((block) =>
          buildBlockWrite(encodeBlockKey(block.header.height), toSentLightBlock(block)),
        ),
        ...without(before, blocks).map(buildBlockRemoval),
      ])
    },
    remove: (removed) => {
      storedBlocks = without(storedBlocks, removed)
      blocks = [...checkpointBlocks, ...storedBlocks]
      return write(removed.map(buildBlockRemoval))
    },
    fork: () => fork,
    settledFork: () => content.settled,
    addFork: async (evidence) => {
      assert(isFork(evidence), 'a fork is two blocks at one height')
      if (fork !== undefined) return
      fork = evidence
      await write([
        ...buildForkWrites(FORK, evidence),
        { type: 'put', key: FORK_START, value: utf8(start.blockId) },
      ])
    },
  }
}

function buildBlockRemoval({ header }: LightBlock): BatchOperation {
  return { type: 'remove', key: encodeBlockKey(header.height) }
}

function buildBlockWrite(key: Uint8Array, sent: SentLightBlock): BatchOperation {
  return { type: 'put', key, value: encodeLightBlock(sent) }
}

/**
 * Applies the store's limits: keeps the newest heads, and the newest blocks at which the validator set
 * changed.
 */
function trimToLimits(ascending: readonly LightBlock[]): readonly LightBlock[] {
  const changes = ascending.filter(changesValidatorSet).slice(-STORED_ENDS_MAX)
  const heads = ascending.filter((block) => !changesValidatorSet(block)).slice(-STORED_HEADS_MAX)
  return ascending.filter((block) => (changesValidatorSet(block) ? changes : heads).includes(block))
}
