/**
 * Executes blocks. First, elections are opened, closed or abandoned according to the block's time. Then the
 * transactions run in order. One invalid transaction makes the whole block invalid, so each validator checks
 * for itself that everything on the chain is valid (T09).
 */

import {
  assert,
  changed,
  equalBytes,
  ok,
  present,
  type Result,
  refuse,
  toHex,
  utf8,
} from '../../base/index.ts'
import { type AnyBallot, addBallots, ballotId, type WeightedBallot } from '../../election/index.ts'
import { withGrace } from '../ceremony/ceremony-grace.ts'
import { encodeCeremony } from '../ceremony/ceremony-ssz.ts'
import { type CeremonyMoment, countedMs } from '../ceremony/ceremony-time.ts'
import { succeededBy } from '../changes/copy.ts'
import { currentCredential, provisionsOf } from '../changes/course.ts'
import { siblingsIn } from '../changes/hold.ts'
import { MIN_STANDSTILL_MS } from '../changes/limits.ts'
import { applyChange, applyDraftWithdrawal } from '../changes/requests.ts'
import { applyPiece, firstPieces } from '../elections/pieces.ts'
import { newSafeguards, safeguarded } from '../elections/safeguards.ts'
import { sorted, sortedBallots } from '../elections/sorting.ts'
import { applyAcceptance } from '../governance/acceptance.ts'
import { genesisAt } from '../governance/amendments.ts'
import { convict } from '../governance/evidence.ts'
import { applyApproval, applyMotion, beginGovernance, nextRules } from '../governance/governance.ts'
import { MAX_BLOCK_SORTED } from '../limits.ts'
import { applyMixingPart } from '../mixing/mixing.ts'
import { applyFinding, applyMixingPiece } from '../mixing/review.ts'
import { applyRollStrike } from '../paper/paper.ts'
import { applyPaperTotals } from '../paper/paper-totals.ts'
import { placeOf, voterOf } from '../roll/roll.ts'
import {
  boardPosition,
  countingBallot,
  type ElectionState,
  type Find,
  newElection,
  sealed,
  type TallyChanges,
  withRecord,
} from '../state/election-state.ts'
import {
  type ChangeLog,
  ceremonyKey,
  changeLog,
  companionKey,
  headCodec,
  headKey,
  recordKey,
} from '../state/image.ts'
import { encodeRecord } from '../state/record.ts'
import { findElection, type State, stateRoot, withElection, withKeysAt } from '../state/state.ts'
import { elementAt } from '../state/vector.ts'
import { applyTicketDecryption, applyTicketShuffle } from '../tickets/ticket-batches.ts'
import { applyTicketStrike, awaitsTickets } from '../tickets/tickets.ts'
import {
  applyBallots,
  applyCeremonyStep,
  applyDecryption,
  applyReturnKey,
  applyRollChunk,
  applyRollSignature,
  type CastBallot,
} from '../transactions/apply.ts'
import { recentBallotsOf, withRecent } from '../transactions/ballot-rate.ts'
import { checkFurtherBallot, checkIn, checkRoom } from '../transactions/check.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { Checked, Rejection, Transaction } from '../transactions/transaction.ts'
import { dependsOnState, verifyIn } from '../transactions/verify.ts'
import type { Block, BlockHeader, BlockRejection, Change, ExecutionInputs } from '../types.ts'
import { blockId, checkArrangement, checkHeader } from './block.ts'
import { atTime } from './clock.ts'
import { restsUntil } from './rest.ts'
import { type WholeBlock, withDecoded } from './whole-block.ts'

export interface Execution {
  readonly state: State
  readonly changes: readonly Change[]
}

/**
 * One election's ballots in a block. `counts` maps a voter's position on the roll to the number of ballots
 * that the voter has in this block.
 */
interface Cast {
  readonly ballots: CastBallot[]
  readonly counts: Map<number, number>
}

/** The working data of a block's execution. It is changed in place, and discarded afterwards. */
export interface Workspace {
  readonly moment: CeremonyMoment
  readonly inputs: ExecutionInputs
  /** Whether the rules of protocol version 4 apply to this block. */
  readonly hasSafeguards: boolean
  /**
   * The state before the block, updated with the elections, convictions and governance changes that this
   * block has added so far.
   */
  state: State
  /** The elections that this block has changed, by index. These versions supersede the ones in `state`. */
  readonly touched: Map<number, ElectionState>
  /**
   * This block's ballots by election, in the block's order. Ballots come last in a block, and are appended to
   * the board together at the end of the block.
   */
  readonly cast: Map<number, Cast>
  /**
   * Pending changes to the tallies, by election. They are applied together at the end of the block, which is
   * cheaper than applying them one by one.
   */
  readonly counted: Map<number, WeightedBallot[]>
  readonly log: ChangeLog
}

/** Begins the execution of a block at `time` and makes all changes that depend on time alone. */
export function openWorkspace(state: State, time: number, inputs: ExecutionInputs): Workspace {
  const log = changeLog()
  const { parameters } = genesisAt(state, state.head.height + 1)
  const { hasSafeguards = false, hasLeastSteps, maxBlockMixed } = nextRules(state) ?? {}
  const moment = { time, maxBlockMixed, ...(hasLeastSteps && { bounds: parameters }) }
  const workspace: Workspace = {
    moment,
    inputs,
    hasSafeguards,
    // This block's state root commits to the keys of the validators, administrators and registrars for the
    // next block. This block's height is `head.height + 1`, so the next block's is `head.height + 2`.
    state: withKeysAt(beginGovernance(state, log), state.head.height + 2),
    touched: new Map(),
    cast: new Map(),
    counted: new Map(),
    log,
  }
  const awakeFrom = restsUntil(state) ?? state.head.time
  const stalledMs = Math.max(0, time - awakeFrom - countedMs(parameters))
  const hasStoodStill = hasSafeguards && stalledMs >= MIN_STANDSTILL_MS
  const now = {
    ...moment,
    stalledMs,
    ...(hasStoodStill && { standstill: { from: awakeFrom, to: time } }),
  }
  const find: Find = (uuid) => findElection(state, uuid)
  const others = { find, siblingsOf: siblingsIn(find) }
  let room = MAX_BLOCK_SORTED
  for (const index of state.inside.live) {
    const before = elementAt(state.inside.elections, index)
    let after = atTime(hasSafeguards ? safeguarded(before) : before, now, others, log)
    if (after.record.phase === 'sorting' && !awaitsTickets(after.record) && room > 0) {
      const begun = sortedBallots(after.record)
      after = sorted(after, room, moment)
      room -= sortedBallots(after.record) - begun
    }
    if (after !== before) workspace.touched.set(index, after)
  }
  return workspace
}

function finder(workspace: Workspace): Find {
  return (uuid) => {
    const election = findElection(workspace.state, uuid)
    return election === undefined ? undefined : (workspace.touched.get(election.index) ?? election)
  }
}

/** Checks, verifies and applies one transaction. A refused transaction does not change the workspace. */
export function admit(workspace: Workspace, { transaction, id, hash, accelerator }: Decoded): Checked {
  const find = finder(workspace)
  const checked = checkIn(workspace.state, find, transaction, workspace.moment.time, workspace.hasSafeguards)
  if (!checked.ok) return checked
  const isVerified = !dependsOnState(transaction.kind) && workspace.inputs.isVerified(id)
  const verified = isVerified ? checked : verifyIn(workspace.state, find, transaction)
  if (!verified.ok) return verified
  if (transaction.kind === 'ballot')
    return cast(workspace, find, { ballot: transaction.ballot, hash, id, accelerator })
  assert(workspace.cast.size === 0, "a block's ballots come last")
  return apply(workspace, find, transaction, hash)
}

function apply(
  workspace: Workspace,
  find: Find,
  transaction: Exclude<Transaction, { kind: 'ballot' }>,
  id: Uint8Array,
): Checked {
  const { state, log, moment, hasSafeguards } = workspace
  const { kind } = transaction
  const become = (next: State): Checked => {
    workspace.state = next
    return ok(undefined)
  }
  if (kind === 'draft') {
    const index = state.inside.elections.length
    const { draft, administrator, companion } = transaction
    const drafted = newElection(index, draft, administrator, moment)
    const safeguards = hasSafeguards ? newSafeguards(draft, moment.time) : undefined
    const course = provisionsOf(transaction).opensByHand && ({ awaitsOpening: true } as const)
    const pieces = firstPieces(state, find, transaction)
    const election = sealed(withRecord(drafted, present({ safeguards, companion, pieces, course })))
    if (companion !== undefined) log.put(companionKey(index), utf8(companion))
    workspace.touched.set(index, election)
    log.put(ceremonyKey(index), encodeCeremony(election.ceremony))
    return become(withElection(state, election))
  }
  if (kind === 'evidence') return become(convict(state, transaction, id, log))
  if (kind === 'motion') return become(applyMotion(state, transaction, id, log))
  if (kind === 'approval') return become(applyApproval(state, transaction, log))
  if (kind === 'acceptance') return become(applyAcceptance(state, transaction, log))
  const found = find(transaction.uuid)
  assert(found !== undefined, 'a checked transaction belongs to an election')
  const election = hasSafeguards ? safeguarded(found) : found
  const tally = tallyOf(workspace, election)
  const block = { time: moment.time, tally, log }
  const applied = ((): Result<ElectionState, Rejection> => {
    if (kind === 'rollChunk') return applyRollChunk(election, transaction, log)
    if (kind === 'rollSignature') return applyRollSignature(election, transaction, log)
    if (kind === 'returnKey') return ok(applyReturnKey(election, transaction))
    if (kind === 'change') return ok(applyChange(election, transaction, block))
    if (kind === 'draftWithdrawal') return ok(applyDraftWithdrawal(election, transaction, block))
    if (kind === 'filePiece') return ok(applyPiece(election, transaction.index, id))
    if (kind === 'rollStrike') return applyRollStrike(election, transaction, tally, log)
    if (kind === 'ticketStrike') return ok(applyTicketStrike(election, transaction, id, find, log))
    if (kind === 'ticketShuffle') return ok(applyTicketShuffle(election, transaction, id, find))
    if (kind === 'ticketDecryption') return ok(applyTicketDecryption(election, transaction, find, tally, log))
    if (kind === 'paperTotals') return ok(applyPaperTotals(election, transaction))
    if (kind === 'partialDecryption') return applyDecryption(election, transaction)
    if (kind === 'mixingPart') return ok(applyMixingPart(election, transaction, moment, log))
    if (kind === 'mixingPiece') return ok(applyMixingPiece(election, transaction))
    if (kind === 'finding') return ok(applyFinding(election, transaction, workspace))
    const stepped = applyCeremonyStep(election, transaction, { id, moment, log })
    return stepped.ok ? ok(withGrace(stepped.value, find, moment)) : stepped
  })()
  if (!applied.ok) return applied
  workspace.touched.set(election.index, applied.value)
  const original = kind === 'rollSignature' ? succeededBy(applied.value, find) : undefined
  if (original !== undefined) workspace.touched.set(original.index, original)
  return ok(undefined)
}

/**
 * Accepts a ballot, but defers appending it to the board until the end of the block. That is possible because
 * checking the block's remaining ballots needs only counts of the ballots accepted so far.
 */
function cast(workspace: Workspace, find: Find, one: CastBallot): Checked {
  const election = find(one.ballot.uuid)
  const place = election?.roll && voterOf(election.roll, one.ballot)
  assert(election !== undefined && place !== undefined, "a checked ballot's credential is on a roll")
  const block: Cast = workspace.cast.get(election.index) ?? { ballots: [], counts: new Map() }
  const room = checkRoom(election.ballots.length + block.ballots.length)
  if (!room.ok) return room
  const own = block.counts.get(place) ?? 0
  if (own > 0 && workspace.hasSafeguards) {
    const recent = own + recentBallotsOf(election.recent, place, workspace.moment.time)
    const rate = checkFurtherBallot(election.record, recent)
    if (!rate.ok) return rate
  }
  block.ballots.push(one)
  block.counts.set(place, own + 1)
  workspace.cast.set(election.index, block)
  workspace.touched.set(election.index, election)
  return room
}

/** Appends one election's ballots from this block to that election's board. */
function withCast(workspace: Workspace, election: ElectionState, { ballots, counts }: Cast): ElectionState {
  const recent = withRecent(election.recent, counts, election.ballots.length, workspace.moment.time)
  return applyBallots(changed(election, { recent }), ballots, tallyOf(workspace, election), workspace.log)
}

function tallyOf({ inputs, counted }: Workspace, { index }: ElectionState): TallyChanges {
  const changes = counted.get(index) ?? []
  counted.set(index, changes)
  return {
    add: (ballot, weight, accelerator) => void changes.push({ ballot, weight, accelerator }),
    withdraw: (id, weight) => {
      const ballot = inputs.ballots.get(toHex(id))
      assert(ballot !== undefined, 'the ballots that neededBallots named are among the inputs')
      assert(equalBytes(ballotId(ballot), id), 'a ballot among the inputs is the one it is filed as')
      changes.push({ ballot, weight: -weight })
    },
  }
}

/**
 * Applies the block's pending ballots and tally changes, and returns the state with the updated records. The
 * state's head is still the parent block.
 */
export function closeWorkspace(workspace: Workspace): State {
  let { state } = workspace
  for (const [index, election] of [...workspace.touched].sort(([a], [b]) => a - b)) {
    const block = workspace.cast.get(index)
    const voted = block === undefined ? election : withCast(workspace, election, block)
    const done = sealed(tallied(voted, workspace.counted.get(index) ?? []))
    const before = elementAt(state.inside.elections, index).ceremony
    state = withElection(state, done)
    const { companion: _, ...stored } = done.record
    workspace.log.put(recordKey(index), encodeRecord(stored))
    if (done.ceremony !== before) workspace.log.put(ceremonyKey(index), encodeCeremony(done.ceremony))
  }
  return state
}

function tallied(election: ElectionState, ballots: readonly WeightedBallot[]): ElectionState {
  if (ballots.length === 0) return election
  assert(election.tally !== undefined, 'an open election has a tally')
  return { ...election, tally: addBallots(election.tally, ballots) }
}

/** Completes the execution. Returns the state with this block as its head, and all changes to be stored. */
export function finished(workspace: Workspace, state: State, header: BlockHeader): Execution {
  const head = { height: header.height, id: blockId(header), time: header.time }
  const elections = state.inside.elections.length
  workspace.log.put(headKey(), headCodec.encode({ ...head, stateRoot: header.stateRoot, elections }))
  return { state: changed(state, { head }), changes: workspace.log.all() }
}

/** Executes a block like {@link executeWholeBlock}, after decoding its transactions. */
export function executeBlock(
  state: State,
  block: Block,
  inputs: ExecutionInputs,
): Result<Execution, BlockRejection> {
  const whole = withDecoded(block)
  return whole.ok ? executeWholeBlock(state, whole.value, inputs) : whole
}

export function executeWholeBlock(
  state: State,
  { header, transactions }: WholeBlock,
  inputs: ExecutionInputs,
): Result<Execution, BlockRejection> {
  const checked = checkHeader(state, header)
  if (!checked.ok) return checked
  const arranged = checkArrangement(state, transactions)
  if (!arranged.ok) return arranged
  const workspace = openWorkspace(state, header.time, inputs)
  for (const [i, decoded] of transactions.entries()) {
    const admitted = admit(workspace, decoded)
    if (!admitted.ok) {
      const { code, detail } = admitted.error
      return refuse(
        'rejected-transaction',
        `transaction ${i} (${decoded.transaction.kind} ${decoded.id}): ${code}: ${detail}`,
      )
    }
  }
  const next = closeWorkspace(workspace)
  if (!equalBytes(stateRoot(next), header.stateRoot))
    return refuse('wrong-state-root', `execution gives ${toHex(stateRoot(next))}`)
  return ok(finished(workspace, next, header))
}

/**
 * Returns the ids of the ballots that these transactions would remove from the tally. A ballot is removed
 * when a newer ballot replaces it, or when its credential is struck off or revoked. The caller must load
 * these ballots before executing the block.
 */
export function neededBallots(state: State, transactions: readonly Transaction[]): readonly Uint8Array[] {
  const needed = new Map<string, Uint8Array>()
  const need = (election: ElectionState, place: number | undefined, ballot?: AnyBallot): void => {
    const id = place === undefined ? undefined : countingBallot(election, place)
    if (id === undefined) return
    // A ballot that is already on the board will be refused, so it needs nothing loaded. Without this check,
    // a proposer could make validators read many ballots from disk needlessly.
    if (ballot === undefined || boardPosition(election, ballotId(ballot)) === undefined)
      needed.set(toHex(id), id)
  }
  for (const transaction of transactions) {
    if (transaction.kind !== 'ballot' && !('uuid' in transaction)) continue
    const isBallot = transaction.kind === 'ballot'
    const election = findElection(state, isBallot ? transaction.ballot.uuid : transaction.uuid)
    if (election?.roll === undefined) continue
    if (isBallot) need(election, voterOf(election.roll, transaction.ballot), transaction.ballot)
    else
      for (const credential of endedCredentials(election, transaction))
        need(election, placeOf(election.roll, credential))
  }
  return [...needed.values()]
}

/** Returns the credentials whose ballots would no longer count after this transaction. */
function endedCredentials({ record }: ElectionState, transaction: Transaction): readonly Uint8Array[] {
  if ('credentials' in transaction)
    return transaction.credentials.flatMap((credential) => currentCredential(record, credential) ?? [])
  const change = transaction.kind === 'change' ? transaction.request.change : undefined
  return change !== undefined && 'credential' in change ? [change.credential] : []
}
