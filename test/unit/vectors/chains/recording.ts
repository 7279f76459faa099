/**
 * Stores chains together with what each block did, and executes them again. A file is JSON in gzip, so
 * `zless` shows it. Bytes are in base64.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync, gzipSync } from 'node:zlib'
import { concat, toBigEndian, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import type { AnyBallot } from '../../../../core/election/question-types.ts'
import { decodeBlock } from '../../../../core/ledger/blocks/block.ts'
import { executeBlock } from '../../../../core/ledger/blocks/execute.ts'
import { networkIdOf, parseGenesis } from '../../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { genesisState, RELEASE } from '../../../../core/ledger/kinds/release.ts'
import { encodeRecord } from '../../../../core/ledger/record/record.ts'
import { evictEndedElectionLists } from '../../../../core/ledger/state/eviction.ts'
import {
  encodeCiphertextsDbKey,
  encodeElectionRecordDbKey,
  encodeTurnoutDbKey,
  unpackVoterCiphertexts,
} from '../../../../core/ledger/state/image.ts'
import { electionRecord, elections, type State } from '../../../../core/ledger/state/state.ts'
import type { Checked, Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import { elementAt } from '../../../../core/ledger/trees/vector.ts'
import type { BlockHeader, Change, ElectionRecord } from '../../../../core/ledger/types.ts'
import { buildBlock } from '../../../support/ledger/plain-transactions.ts'
import { pointsOf } from '../../../support/ledger/points.ts'

/** What a block did. Each key names a fact in words. */
export type BlockFacts = Readonly<Record<string, string>>

export interface RecordedBlock {
  readonly block: string
  /** Transactions that the proposer was offered and left out. */
  readonly refused?: readonly string[]
  readonly facts: BlockFacts
}

export interface RecordedChain {
  readonly name: string
  readonly genesis: string
  /** Replaces the rule of this name, so that validators review a count of a few ballots. */
  readonly maxBlockMixed?: number
  /** Whether blocks count as verified before, because some of their transactions have made-up proofs. */
  readonly isTrusted?: boolean
  /** A block follows any earlier one, so a chain can have branches. */
  readonly blocks: readonly RecordedBlock[]
}

export interface ReplayedBlock {
  readonly recorded: RecordedBlock
  readonly header: BlockHeader
  readonly transactions: readonly Transaction[]
  readonly before: State
  readonly after: State
  readonly changes: readonly Change[]
  readonly facts: BlockFacts
}

const fileOf = (name: string): URL => new URL(`../../../vectors/chains/${name}.json.gz`, import.meta.url)
const bytesOf = (text: string): Uint8Array => new Uint8Array(Buffer.from(text, 'base64'))
const decoded = (bytes: Uint8Array): Transaction => unwrap(decodeTransaction(bytes))
const answerOf = (checked: Checked): string => (checked.ok ? 'accepted' : checked.error.code)

export function loadChains(name: string): readonly RecordedChain[] {
  return JSON.parse(gunzipSync(readFileSync(fileOf(name))).toString())
}

/** Saves the chains with the facts that the present ledger gives. Fails if the file exists. */
export function saveChains(name: string, chains: readonly RecordedChain[]): void {
  const complete = chains.map((chain) => ({
    ...chain,
    blocks: [...replay(chain, true)].map(({ recorded, facts }) => ({ ...recorded, facts })),
  }))
  writeFileSync(fileOf(name), gzipSync(JSON.stringify(complete, undefined, 1), { level: 9 }))
}

function firstState({ genesis, maxBlockMixed }: RecordedChain): State {
  const versions = RELEASE.versions.map((rules) =>
    maxBlockMixed === undefined || rules.maxBlockMixed === undefined ? rules : { ...rules, maxBlockMixed },
  )
  const file = utf8(genesis)
  const release = { ...RELEASE, versions }
  return genesisState(unwrap(parseGenesis(file)), networkIdOf(file), release)
}

/**
 * Executes each block. Before and after the block, it also offers the pool the chain's newest
 * transaction of each kind. Like a node, it evicts the ended elections after each block, unless it
 * `keepsLists`.
 */
export function* replay(chain: RecordedChain, keepsLists = false): Generator<ReplayedBlock> {
  const first = firstState(chain)
  const heads = new Map([[toHex(first.head.id), { state: first, newest: new Map<string, Transaction>() }]])
  const inputs = { ballots: new Map<string, AnyBallot>(), isVerified: () => chain.isTrusted === true }
  for (const recorded of chain.blocks) {
    const block = unwrap(decodeBlock(bytesOf(recorded.block)))
    const { header } = block
    const parent = heads.get(toHex(header.parent))
    assert.ok(parent, `"${chain.name}", height ${header.height}: no earlier block has the id of its parent`)
    const before = parent.state
    const build = (offered: readonly Transaction[], isVerified = inputs.isVerified) =>
      buildBlock(before, offered, header.time, { ...inputs, isVerified })
    const transactions = block.transactions.map(decoded)
    const executed = executeBlock(before, block, inputs)
    // A refused block is built again, so that the other facts show why its root differs.
    const { state, changes } = executed.ok ? executed.value : build(transactions).execution
    const after = keepsLists ? state : evictEndedElectionLists(before, state).state
    const facts: Record<string, string> = {}
    if (!executed.ok) facts['refusal of the block'] = `${executed.error.code}: ${executed.error.detail}`
    for (const { draft, phase, reason, ending } of movedElections(before, after)) {
      const stored = ending?.cause?.code ?? reason
      facts[`phase of ${draft.uuid}`] = stored === undefined ? phase : `${phase} (${stored})`
    }
    for (const { key, value } of changes.flatMap((change) => asReleased(change, after)))
      facts[`hash of the stored value ${toHex(key)}`] = value ? toHex(sha256(value)).slice(0, 12) : 'deleted'
    const newest = new Map(parent.newest)
    for (const [i, one] of transactions.entries()) {
      facts[`points of transaction ${i} (${one.kind})`] = `${pointsOf(before, one)}`
      newest.set(one.kind, one)
      if (one.kind === 'ballot') inputs.ballots.set(toHex(ballotId(one.ballot)), one.ballot)
    }
    for (const [kind, one] of newest)
      facts[`answer of the pool to the newest ${kind}`] = [before, after]
        .map((state) => answerOf(checkTransaction(state, one, header.time)))
        .join(', then ')
    for (const [i, one] of (recorded.refused ?? []).map(bytesOf).map(decoded).entries())
      facts[`answer to offer ${i} (${one.kind})`] =
        build([one], () => false).rejected[0]?.rejection.code ?? 'accepted'
    heads.set(toHex(after.head.id), { state: after, newest })
    yield { recorded, header, transactions, before, after, changes, facts }
  }
}

/**
 * The recordings are from releases that stored the whole record in place of its turnout, and each voter's
 * ciphertexts under a key of their own.
 */
function asReleased(change: Change, { inside }: State): readonly Change[] {
  if (change.key[0] === encodeCiphertextsDbKey(0, 0)[0] && change.value !== undefined)
    return unpackVoterCiphertexts(change.value)!.map(([rollIndex, value]) => ({
      key: concat(utf8('n'), change.key.subarray(1, 5), toBigEndian(BigInt(rollIndex), 4)),
      value,
    }))

  const index = change.key.subarray(1, 5).reduce((sum, byte) => 256 * sum + byte, 0)
  if (toHex(change.key) !== toHex(encodeTurnoutDbKey(index))) return [change]
  const { companion: _, ...stored } = elementAt(inside.elections, index).record
  return change.value === undefined
    ? []
    : [{ key: encodeElectionRecordDbKey(index), value: encodeRecord(stored) }]
}

/** Returns the records of the elections that are new, or in another phase than before. */
export function movedElections(before: State, after: State): readonly ElectionRecord[] {
  return elections(after).filter(({ draft, phase }) => electionRecord(before, draft.uuid)?.phase !== phase)
}

/** Executes a chain, and fails at the first block whose facts differ from the recorded ones. */
export function assertAsRecorded(chain: RecordedChain): readonly ReplayedBlock[] {
  return Array.from(replay(chain), (replayed) => {
    const { recorded, header, facts } = replayed
    const differences = Object.keys({ ...facts, ...recorded.facts })
      .filter((key) => facts[key] !== recorded.facts[key])
      .map(
        (key) =>
          `\n  ${key}\n    recorded: ${recorded.facts[key] ?? 'none'}\n    now: ${facts[key] ?? 'none'}`,
      )
    if (differences.length > 0)
      assert.fail(`"${chain.name}", height ${header.height}:${differences.join('')}`)
    return replayed
  })
}
