/**
 * Runs the real ledger: a mempool that checks transactions, blocks, the clock, the trustee and the
 * validators.
 */
import { strict as assert } from 'node:assert'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { checkTransactionInContext } from '../../../../core/ledger/kinds/check.ts'
import { MAX_TOTALS_MS } from '../../../../core/ledger/limits.ts'
import {
  createElectionFinder,
  electionRecord,
  nextBlockRulesOf,
  type State,
} from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../../core/ledger/transactions/transaction-ssz.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { aChange, aMotionFor, anApproval } from '../../../support/ledger/governance-builders.ts'
import { aDecryption } from '../../../support/ledger/ledger-builders.ts'
import { buildBlock } from '../../../support/ledger/plain-transactions.ts'
import * as account from './model.ts'
import {
  ELECTORATES,
  HOUR_MS,
  hourOf,
  type OrderPoll,
  RELEASE_HOURS,
  type TestBallotName,
  type TestElectorate,
  TRUSTEE,
} from './poll.ts'

/** A transaction with its meaning for the model. */
export interface SentTransaction {
  readonly transaction: Transaction
  readonly signature?: account.ModelSignature
  readonly ballot?: TestBallotName
}

export interface OrderWorld {
  readonly poll: OrderPoll
  readonly state: State
  readonly model: account.OrderModel
  /** The signatures that wait. Set while the network stands still. */
  readonly pool?: readonly SentTransaction[]
  /** The signatures that blocks have taken in the last step. */
  readonly taken: readonly account.ModelSignature[]
}

export function recordIn({ poll, state }: OrderWorld, electorate: TestElectorate): ElectionRecord {
  return electionRecord(state, poll.uuids[electorate])!
}

const signaturesIn = (all: readonly SentTransaction[]): readonly account.ModelSignature[] =>
  all.flatMap(({ signature }) => signature ?? [])

/** Checks a transaction like `checkTransaction`, but without its author's signature. */
export function isAccepted({ state }: OrderWorld, { transaction }: SentTransaction): boolean {
  const at = {
    state,
    find: createElectionFinder(state),
    time: state.head.time + 1,
    versionRules: nextBlockRulesOf(state),
  }
  return checkTransactionInContext(transaction, { ...at, isPool: true }).ok
}

function withBlock(
  world: OrderWorld,
  offered: readonly SentTransaction[],
  time = world.state.head.time + 1,
): OrderWorld {
  const inputs = { isVerified: () => true, ballots: world.poll.chain.ballots }
  const candidates = offered.map(({ transaction }) => transaction)
  const { execution, rejected } = buildBlock(world.state, candidates, time, inputs)
  const taken = offered.filter(
    ({ transaction }) => !rejected.some(({ id }) => equalBytes(id, transactionId(transaction))),
  )
  let model = signaturesIn(taken).reduce(account.withSignature, world.model)
  for (const { ballot } of taken) if (ballot !== undefined) model = account.withBallot(model, ballot)
  return { poll: world.poll, state: execution.state, model, taken: [...world.taken, ...signaturesIn(taken)] }
}

/** Adds empty blocks until they change nothing, because a count begins in the block after its cause. */
function settled(world: OrderWorld): OrderWorld {
  const records = ELECTORATES.map((one) => recordIn(world, one))
  if (records.every(({ phase, course }) => phase !== 'sorting' && course?.heldUntil === undefined))
    return world
  const next = withBlock(world, [])
  return ELECTORATES.every((one, i) => recordIn(next, one) === records[i]) ? world : settled(next)
}

/**
 * Gives one act's transactions to the mempool. If the network runs, each gets a block of its own. Returns
 * undefined if the mempool takes none.
 */
export function afterSending(before: OrderWorld, all: readonly SentTransaction[]): OrderWorld | undefined {
  const waiting = signaturesIn(before.pool ?? [])
  const isNew = ({ signature: own }: SentTransaction): boolean =>
    !waiting.some((one) => one.id === own?.id && one.signer === own.signer)
  const accepted = all.filter((one) => isNew(one) && isAccepted(before, one))
  if (accepted.length === 0) return undefined
  // After the result, a cancellation only voids it.
  const model = ELECTORATES.every((one) => recordIn(before, one).result)
    ? before.model
    : account.withMempool(before.model, [...waiting, ...signaturesIn(accepted)])
  const world = { ...before, model, taken: [] }
  if (before.pool !== undefined) return { ...world, pool: [...before.pool, ...accepted] }
  return settled(accepted.reduce((last: OrderWorld, one) => withBlock(last, [one]), world))
}

/** Returns the time of the next closing or deadline; undefined if there is none. */
function nextDeadline(world: OrderWorld): number | undefined {
  const times = ELECTORATES.flatMap((electorate) => {
    const { phase, draft, course, ending } = recordIn(world, electorate)
    if (phase === 'open') return [course?.closesAt ?? draft.closesAt, course?.heldUntil, ending?.calmAt]
    const isProvisional = phase === 'tallied' && ending?.declaration === undefined
    return isProvisional && ending?.count ? [ending.count.begunAt + MAX_TOTALS_MS] : []
  }).filter((time): time is number => time !== undefined && time > world.state.head.time)
  const hour = Math.min(...times.map(hourOf))
  return times.length === 0 ? undefined : Math.max(...times.filter((time) => hourOf(time) === hour))
}

/** Adds a block an hour or more later. Of a longer gap, only one hour counts as running time. */
function afterGap(world: OrderWorld, time: number, pool: readonly SentTransaction[] = []): OrderWorld {
  const { model, state } = world
  const waited = hourOf(state.head.time) < account.lastClosingOf(model) ? 0 : model.waited + 1
  const standing = model.standing.filter(({ id, request }) => id === 'strike' || time < request.expiresAt)
  return withBlock({ ...world, model: { ...model, waited, standing } }, pool, time)
}

export function isBeforeCount(world: OrderWorld): boolean {
  return ELECTORATES.some((electorate) => recordIn(world, electorate).phase === 'open')
}

/** Lets the network run until the next closing or deadline; undefined if there is none. */
export function afterDeadline(before: OrderWorld): OrderWorld | undefined {
  const deadline = nextDeadline(before)
  if (deadline === undefined) return undefined
  let world: OrderWorld = { ...before, taken: [] }
  // After the count, blocks change nothing, so those of half a year are left out.
  while (isBeforeCount(world) && hourOf(world.state.head.time) + 1 < hourOf(deadline))
    world = afterGap(world, world.state.head.time + HOUR_MS)
  return settled(afterGap(world, deadline))
}

/**
 * Stops the network; undefined if nothing is ahead. The ledger counts the first heartbeat of a standstill as
 * running time, so none begins in the last heartbeat before the deadline of a closed poll.
 */
export function stopped(world: OrderWorld): OrderWorld | undefined {
  const hasTime = isBeforeCount(world) && world.model.waited + 1 < RELEASE_HOURS
  return hasTime && nextDeadline(world) !== undefined ? { ...world, pool: [], taken: [] } : undefined
}

/** Makes the first block after a standstill, an hour after the closing or deadline that it has missed. */
export function resumed(world: OrderWorld): OrderWorld {
  return settled(afterGap({ ...world, taken: [] }, nextDeadline(world)! + HOUR_MS, world.pool))
}

/** Lets the trustee decrypt all that it may; undefined if there is nothing. */
export function afterDecryption(world: OrderWorld): OrderWorld | undefined {
  const { poll, state } = world
  const due = ELECTORATES.map((one) => recordIn(world, one)).filter(({ phase }) => phase === 'decrypting')
  if (due.length === 0) return undefined
  const decryptions = due.map(({ draft: { uuid }, tally }) => {
    const key = `${uuid} ${toHex(tally!)}`
    const transaction = poll.decryptions.get(key) ?? aDecryption({ ...poll.chain, state }, uuid, TRUSTEE)
    poll.decryptions.set(key, transaction)
    return { transaction }
  })
  const next = withBlock({ ...world, model: account.withResult(world.model), taken: [] }, decryptions)
  assert.ok(ELECTORATES.every((one) => recordIn(next, one).phase !== 'decrypting'))
  return settled(next)
}

/** Lets the validators replace a registrar by the next newcomer, and waits until that is in force. */
export function afterRemoval(before: OrderWorld, leaving: number): OrderWorld {
  const { state, model } = before
  const joining = `registrar ${account.FIRST_NEWCOMER + model.removed.length}`
  const changes = [aChange('registrar', { leaving: `registrar ${leaving}`, joining })]
  const place = { networkId: state.networkId, state }
  const motion = aMotionFor(place, 'validator 1', { kind: 'offices', changes, from: state.head.height + 3 })
  const decision = [motion, anApproval(place, 'validator 2', motion)].map((transaction) => ({ transaction }))
  const world = { ...before, model: { ...model, removed: [...model.removed, leaving] }, taken: [] }
  const decided = withBlock(world, decision)
  assert.equal(decided.state.inside.amendments.length, model.removed.length + 1)
  return settled(withBlock(decided, []))
}
