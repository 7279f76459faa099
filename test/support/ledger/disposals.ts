/** Builds disposals, holds and removals of files. They need protocol version 7. */
import { strict as assert } from 'node:assert'
import { fromHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { filesOf } from '../../../core/election/rules/appearance.ts'
import { isTransactionDisposed } from '../../../core/ledger/disposal/subjects.ts'
import { noticeBlocks } from '../../../core/ledger/governance/measure-rules.ts'
import { MAX_NOTICE_GAP_MS } from '../../../core/ledger/limits.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import { countHoldsOf, disposalDueAt, isDisposed } from '../../../core/ledger/record/disposal.ts'
import { listDisposalMembers } from '../../../core/ledger/record/disposal-group.ts'
import { fileId } from '../../../core/ledger/record/removals.ts'
import { disposalFigures } from '../../../core/ledger/requests/figures.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import { electionRecord } from '../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { decodeTransaction, transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { DossierEvidence } from '../../../core/ledger/types.ts'
import { agreeOn, castVotes, declaring, decryptBy, requestedBy, TWO_REGISTRARS } from './endings.ts'
import { aMotionFor, anApproval } from './governance-builders.ts'
import {
  anOpenElection,
  type ChainElectionOptions,
  closeElection,
  extend,
  keyOf,
  recordOf,
  signed,
  type TestChain,
} from './ledger-builders.ts'

/** Adds an election in which voters 0 to 2 vote, and declares its result. Returns its uuid. */
export function aDeclaredElection(chain: TestChain, options: ChainElectionOptions = {}): string {
  const uuid = anOpenElection(chain, options)
  castVotes(chain, uuid, 0, 1, 2)
  closeElection(chain, uuid)
  decryptBy(chain, uuid)
  agreeOn(chain, uuid, declaring())
  return uuid
}

/** Returns one registrar's signature under the request to dispose of an election's group. */
export function aDisposalSignature(
  chain: TestChain,
  uuid: string,
  name: string,
  evidence: DossierEvidence = 'none',
  isRetraction = false,
): Transaction {
  const members = listDisposalMembers(recordOf(chain, uuid), (other) => electionRecord(chain.state, other))
  const uuids = members.map(({ draft }) => draft.uuid)
  return requestedBy(
    chain,
    name,
    uuids,
    (record) => ({ kind: 'dispose', figures: disposalFigures(record), evidence }),
    isRetraction,
  )
}

/** Adds the block in which these registrars schedule the disposal of an election's group. */
export function scheduleDisposal(
  chain: TestChain,
  uuid: string,
  names: readonly string[] = TWO_REGISTRARS,
): void {
  extend(
    chain,
    names.map((name) => aDisposalSignature(chain, uuid, name)),
  )
}

/** Adds one block a day up to `time`, which is the fewest that count towards the notice of a disposal. */
export function passDaysUntil(chain: TestChain, time: number): void {
  while (chain.state.head.time < time)
    extend(chain, [], Math.min(time, chain.state.head.time + MAX_NOTICE_GAP_MS))
}

/** Adds the 31 blocks after which a scheduled disposal has taken effect. */
export function finishDisposal(chain: TestChain, uuid: string): void {
  passDaysUntil(chain, disposalDueAt(recordOf(chain, uuid)) ?? assert.fail('no disposal is scheduled'))
  extend(chain, [])
  assert.ok(isDisposed(recordOf(chain, uuid)))
}

/** Schedules the disposal of an election's group, and lets it take effect. */
export function disposeOf(chain: TestChain, uuid: string, names?: readonly string[]): void {
  scheduleDisposal(chain, uuid, names)
  finishDisposal(chain, uuid)
}

/** Returns a named party's hold, or its lifting. */
export function aHold(
  chain: TestChain,
  uuid: string,
  name: string,
  { isLifting = false, reason = isLifting ? 'The case is closed' : 'A court case' }: HoldOptions = {},
): Transaction {
  const holder = keyOf(name)
  const number = countHoldsOf(recordOf(chain, uuid), holder)
  return signed(chain.networkId, { kind: 'hold', uuid, holder, number, isLifting, reason }, name)
}

interface HoldOptions {
  readonly isLifting?: boolean
  readonly reason?: string
}

/** Returns the first height that a motion in the next block can name. */
function firstHeightOf({ state }: TestChain): number {
  const height = state.head.height + 1
  return height + noticeBlocks(genesisAt(state, height))
}

/** Returns the measure that lifts a named party's standing hold. */
export function aHoldLifting(chain: TestChain, uuid: string, name: string): Measure {
  const holder = keyOf(name)
  const number = countHoldsOf(recordOf(chain, uuid), holder)
  return { kind: 'liftHold', uuid, holder, number, reason: 'Its holder has left', from: firstHeightOf(chain) }
}

/** Returns the measure that removes one of an election's `filesOf`. `pieces` are indexes, by default all. */
export function aFileRemoval(chain: TestChain, uuid: string, index = 0, pieces?: readonly number[]): Measure {
  const file = filesOf(companionOf(recordOf(chain, uuid)).appearance)[index] ?? assert.fail('no such file')
  return {
    kind: 'removeFile',
    uuid,
    file: fileId(file),
    pieces: (pieces ?? [...file.pieces.keys()]).map((place) => fromHex(file.pieces[place]!)!),
    reason: 'A court has ordered it',
    from: firstHeightOf(chain),
  }
}

/** Lets two validators decide on a measure, and adds the blocks up to its height. Use a short `noticeBlocks`. */
export function enact(chain: TestChain, measure: Measure): void {
  const motion = aMotionFor(chain, 'validator 1', measure)
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  while (chain.state.head.height < measure.from) extend(chain, [])
}

export function transactionsOf({ blocks }: TestChain): readonly Transaction[] {
  return blocks.flatMap(({ transactions }) => transactions).map((bytes) => unwrap(decodeTransaction(bytes)))
}

/** Whether the chain's state has disposed of a transaction. */
export function isGone({ state }: TestChain, transaction: Transaction): boolean {
  return isTransactionDisposed(state, transaction, transactionId(transaction))
}

/** Returns the kinds of the chain's transactions that are disposed of, sorted. */
export function listDisposedKinds(chain: TestChain): readonly string[] {
  return [...new Set(transactionsOf(chain).flatMap((one) => (isGone(chain, one) ? one.kind : [])))].sort()
}
