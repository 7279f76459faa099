/**
 * Checks whether a database holds a complete finalised chain for this network:
 * - No height is missing, apart from the gaps that a state sync has left, and each block refers to its parent.
 * - A quorum signed each block, and the indexes have its transactions.
 * - The stored state matches the last block's state root.
 *
 * Blocks are not executed again, because the parent hashes tie every block to the signed last block.
 */

import type { TrustRoot } from '../../client/types.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { reasonOf } from '../../core/base/text.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import { blockId, decodeBlock } from '../../core/ledger/blocks/block.ts'
import { isCutBlock, matchesCutRoot } from '../../core/ledger/blocks/cut-block.ts'
import { isElectionDisposed } from '../../core/ledger/disposal/subjects.ts'
import { genesisState } from '../../core/ledger/kinds/release.ts'
import { loadElectionLists, loadLiveState } from '../../core/ledger/loading/load.ts'
import type { StartCacheItem } from '../../core/ledger/loading/start-cache.ts'
import {
  type Amended,
  amendmentsIn,
  genesisAt,
  setEnds,
  validatorKeysOf,
} from '../../core/ledger/state/amendments.ts'
import { areElectionListsEvicted } from '../../core/ledger/state/eviction.ts'
import {
  beleniosElection,
  listElectionBriefs,
  type State,
  stateRoot,
  validatorsRoot,
} from '../../core/ledger/state/state.ts'
import type { Block, Genesis } from '../../core/ledger/types.ts'
import type { CertifiedBlock } from '../../network/messages/blocks.ts'
import type { MigrationProgress } from '../../storage/migrations.ts'
import { findGap } from '../../storage/missing-history.ts'
import type { ChainStore, IndexedBlock } from '../../storage/types.ts'
import { type BlockImportOptions, verifyCertifiedHeader, verifyOldBlock } from '../chain/block-import.ts'
import { indexBlock } from '../chain/indexed-block.ts'
import { NodeError } from '../system/error.ts'
import { MAX_REPORTED_ERRORS } from './limits.ts'
import type { ComparedHistory } from './verified-history.ts'

/** Is called after each checked block. Before that, a migration of the database calls it with its `step`. */
export type OnHeight = (done: number, total: number, step?: MigrationProgress['step']) => void

/** The result of a check. `faults` describes the first `MAX_REPORTED_ERRORS`, and `count` is the total. */
export interface CheckedChain {
  readonly height: number
  readonly faults: readonly string[]
  readonly count: number
  /** Absent if the validator sets cannot be proved. */
  readonly sets?: StoredSets | undefined
  /** The state after the last block, without the lists of ended elections. Absent if there is a fault. */
  readonly state?: State | undefined
  /** Present if the check has compared the history. */
  readonly history?: ComparedHistory | undefined
}

/**
 * Returns an error's message if the error reports damaged data. Returns undefined for other errors, which a
 * repair cannot solve.
 */
export function findDamageMessage(error: unknown): string | undefined {
  const isDamage = hasErrorCode(error, 'damaged', 'wrong-schema', 'storage-damaged')
  return isDamage ? reasonOf(error).replace(PREFIX, '') : undefined
}

/** Like {@link findDamageMessage}, but throws every other error again. */
export function describeDamageOrRethrow(error: unknown): string {
  const what = findDamageMessage(error)
  if (what === undefined) throw error
  return what
}

/** Runs one check and notes its fault. Returns the check's value, or undefined after a fault. */
type TryCheck = <T>(check: () => Promise<T>) => Promise<T | undefined>
type ReportFault = (what: string) => undefined

/** Checks the chain, apart from a history that `compare` finds verified. Rejects only if the disk fails. */
export async function checkStoredChain(
  store: ChainStore,
  trust: TrustRoot,
  onHeight?: OnHeight,
  compare?: () => Promise<ComparedHistory>,
  cache?: readonly StartCacheItem[],
): Promise<CheckedChain> {
  const faults = new Set<string>()
  let count = 0
  const report: ReportFault = (what) => {
    // Several checks read the same block, so they can find the same fault.
    if (!faults.has(what)) count++
    if (faults.size < MAX_REPORTED_ERRORS) faults.add(what)
  }
  const tryCheck: TryCheck = (check) =>
    check().catch((error: unknown) => report(describeDamageOrRethrow(error)))

  const height = store.height()
  const sets = await tryCheck(
    async () =>
      (await loadVerifiedValidatorSets(store, trust)) ??
      report('its blocks do not announce the validators that its state names'),
  )

  // A damaged state is reported after the blocks, because a damaged block may be its cause.
  const loading = loadCheckedState(store, trust, cache)
  const loaded = await loading.catch(() => undefined)
  const history = loaded && compare && (await tryCheck(compare))

  const from = history?.isVerified ? Math.max(1, height) : 1
  const isIndexed = history?.isVerified ? undefined : await tryCheck(() => store.scanIndex())
  /** The id of the previous block, or undefined if that block was not read. */
  let parent = from === 1 ? genesisState(trust.genesis, trust.networkId).head.id : undefined
  for (let current = from; current <= height; current++) {
    const gap = findGap(store.missingHistory(), current)
    current = gap?.to ?? current
    const stored = gap ? undefined : await tryCheck(() => loadIndexedBlock(store, current, loaded))
    if (stored !== undefined) {
      const { header } = stored.block
      if (header.height !== current || (parent !== undefined && !equalBytes(header.parent, parent)))
        report(`block ${current} does not follow block ${current - 1}`)
      // Without the validator sets there is no check of signatures. That fault is reported above.
      if (sets !== undefined && !verifyCertifiedHeader(header, stored.indexed.certificate, sets.rules).ok)
        report(`no quorum signed block ${current} as it is stored`)
      const indexed = { ...stored.indexed, height: current }
      // A crash during an erasure leaves the entries of cut transactions in the index.
      if (
        isIndexed?.(indexed) === false &&
        !(isCutBlock(stored.block) && (await tryCheck(() => hasAllIds(store, indexed))))
      )
        report(`the index does not have the transactions of block ${current}`)
      await checkSubjectIndex(store, indexed, tryCheck, report)
    }
    parent = stored && blockId(stored.block.header)
    onHeight?.(current, height)
  }

  const state = await tryCheck(() => loading)
  if (state !== undefined && !history?.isVerified) await checkEndedElectionLists(store, state, tryCheck)
  return { height, faults: [...faults], count, sets, history, state: count === 0 ? state : undefined }
}

/** Checks the lists of ended elections one after the other, so that only one is in memory. */
async function checkEndedElectionLists(store: ChainStore, state: State, tryCheck: TryCheck): Promise<void> {
  for (const [index, { uuid }] of listElectionBriefs(state).entries()) {
    if (!areElectionListsEvicted(state, uuid) || isElectionDisposed(state, uuid)) continue
    if (store.missingHistory().lists.has(index)) continue
    await tryCheck(async () => {
      const lists = await loadElectionLists(state, uuid, (range) => store.stateEntries(range))
      if (!lists.ok) throw createDatabaseDamageError(`the stored state: ${lists.error.detail}`)
    })
  }
}

/** Loads a block whose transactions match its header. It may be cut. */
async function loadCheckedBlock(
  store: ChainStore,
  height: number,
): Promise<{ readonly block: Block; readonly stored: CertifiedBlock }> {
  const stored = await store.loadBlock(height)
  const block = stored && decodeBlock(stored.block)
  if (stored === undefined || !block?.ok || !matchesCutRoot(block.value))
    throw createDatabaseDamageError(`block ${height} cannot be read`)
  return { block: block.value, stored }
}

/** Loads a block, and the entries that the indexes must have. With a state, the ids of its ballots cost less. */
async function loadIndexedBlock(
  store: ChainStore,
  height: number,
  state: State | undefined,
): Promise<{ readonly block: Block; readonly indexed: IndexedBlock }> {
  const { block, stored } = await loadCheckedBlock(store, height)
  return { block, indexed: indexBlock(stored, (uuid) => state && beleniosElection(state, uuid)) }
}

async function hasAllIds(store: ChainStore, { height, otherIds = [] }: IndexedBlock): Promise<boolean> {
  for (const [index, id] of otherIds) {
    const found = await store.findTransactionLocations(id)
    if (!found.some((one) => one.height === height && one.index === index)) return false
  }
  return true
}

async function checkSubjectIndex(
  store: ChainStore,
  { height, subjects }: IndexedBlock,
  tryCheck: TryCheck,
  report: ReportFault,
): Promise<void> {
  for (const subject of subjects)
    await tryCheck(async () => {
      if ((await store.findHeightsBySubject(subject, height, 1))[0] !== height)
        report(`the index of elections does not have block ${height}`)
    })
}

/** Loads the stored state without the lists of ended elections, and checks it against the last block. */
export async function loadCheckedState(
  store: ChainStore,
  { genesis, networkId }: TrustRoot,
  cache?: readonly StartCacheItem[],
): Promise<State> {
  const state = await loadLiveState(
    genesis,
    networkId,
    (range) => store.stateEntries(range),
    undefined,
    cache,
  )
  if (!state.ok) throw createDatabaseDamageError(`the stored state: ${state.error.detail}`)

  const height = store.height()
  const header = height === 0 ? undefined : (await loadCheckedBlock(store, height)).block.header
  if (
    state.value.head.height !== height ||
    !equalBytes(state.value.head.id, header ? blockId(header) : networkId)
  )
    throw createDatabaseDamageError(`the stored state is not that of block ${height}`)
  if (header !== undefined && !equalBytes(header.stateRoot, stateRoot(state.value)))
    throw createDatabaseDamageError(`the stored state has not the root of block ${height}`)
  return state.value
}

/**
 * The prefix of error messages that report damage. The chain store's errors have the same prefix.
 * `findDamageMessage` removes the prefix from the messages that it returns.
 */
const PREFIX = 'the database does not add up: '

function createDatabaseDamageError(what: string): NodeError {
  return new NodeError('storage-damaged', `${PREFIX}${what}`)
}

export interface StoredSets {
  readonly genesisAt: (height: number) => Genesis
  readonly rules: BlockImportOptions
}

/**
 * Loads the validator sets from the stored state. The state is not trusted, so the sets are checked against
 * the blocks: the last block that each set signed must have a valid certificate and must announce the next
 * set, unless that block lies in a gap. Returns undefined if the check fails.
 */
async function loadVerifiedValidatorSets(
  store: ChainStore,
  { genesis, networkId }: TrustRoot,
): Promise<StoredSets | undefined> {
  const amendments = await amendmentsIn(store.stateEntries())
  if (!amendments.ok) return undefined

  const amended: Amended = { genesis, inside: { amendments: amendments.value } }
  const genesisOf = (height: number): Genesis => genesisAt(amended, height)
  const rules: BlockImportOptions = {
    networkId,
    validatorSets: {
      at: (height) => ({ keys: validatorKeysOf(genesisOf(height)) }),
      isSettledAt: () => true,
    },
  }

  for (const height of setEnds(amended, 1, store.height(), amendments.value.length)) {
    if (findGap(store.missingHistory(), height) !== undefined) continue
    const stored = await store.loadBlock(height)
    const block = stored && decodeBlock(stored.block)
    if (stored === undefined || block?.ok !== true || !verifyOldBlock(stored, rules).ok) return undefined
    const announced = validatorsRoot(validatorKeysOf(genesisOf(height + 1)))
    if (!equalBytes(block.value.header.nextValidatorsRoot, announced)) return undefined
  }
  return { genesisAt: genesisOf, rules }
}
