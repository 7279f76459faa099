/**
 * Executes blocks. First, elections are opened, closed or abandoned according to the block's time. Then the
 * transactions run in order. One invalid transaction makes the whole block invalid, so each validator checks
 * for itself that everything on the chain is valid (T09).
 */

import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { copyWith } from '../../base/copy-with.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { ballotId } from '../../election/ballots/tracker.ts'
import { addBallots, type WeightedBallot } from '../../election/tally/encrypted-tally.ts'
import { applyBallots } from '../ballots/ballot.ts'
import { PASSED } from '../checks.ts'
import { advanceDisposals } from '../disposal/disposal.ts'
import { applyDisposalMeasures } from '../disposal/measures.ts'
import { addSafeguardsIfMissing } from '../drafts/safeguards.ts'
import { advanceGovernance } from '../governance/governance.ts'
import { checkTransactionInContext, verifyTransactionInContext } from '../kinds/check.ts'
import { dependsOnState, electionUuidOf, rulesOfKind } from '../kinds/kinds.ts'
import { encodeCeremony } from '../record/ceremony-ssz.ts'
import { encodeRecord } from '../record/record.ts'
import { hasEnded } from '../record/status.ts'
import { isOnlyTurnoutChanged, turnoutCodec, turnoutFieldsOf } from '../record/turnout.ts'
import {
  type ElectionEntry,
  type FindElection,
  hasElectionListsLoaded,
  requireElectionListsLoaded,
  requireLiveElection,
  type TallyChanges,
  updateRoots,
} from '../state/election-state.ts'
import {
  type ChangeLog,
  createChangeLog,
  encodeCeremonyDbKey,
  encodeElectionRecordDbKey,
  encodeHeadDbKey,
  encodeTurnoutDbKey,
  headCodec,
} from '../state/image.ts'
import {
  createElectionFinder,
  findElectionEntry,
  nextBlockRulesOf,
  type State,
  stateRoot,
  withChangedElections,
  withOfficerRoots,
} from '../state/state.ts'
import { addVotersRoots } from '../state/voters-root.ts'
import type { Decoded } from '../transactions/decoded.ts'
import { type ApplyContext, isRecordOnlyKind } from '../transactions/kind.ts'
import type { Checked, Transaction } from '../transactions/transaction.ts'
import { computeMerkleListRoots } from '../trees/list-tree.ts'
import { elementAt } from '../trees/vector.ts'
import type { Block, BlockHeader, BlockRejection, Change, ExecutionInputs } from '../types.ts'
import { blockId, checkHeader } from './block.ts'
import { checkArrangement } from './capacity.ts'
import { advanceElections, computeMoment } from './clock.ts'
import { decodeTransactions, type WholeBlock } from './whole-block.ts'

export interface Execution {
  readonly state: State
  readonly changes: readonly Change[]
}

/** The working data of a block's execution. It is changed in place, and discarded afterwards. */
export interface BlockWorkspace extends ApplyContext {
  readonly inputs: ExecutionInputs
  /** The state before the block, with the block's drafts, convictions and decisions so far. */
  state: State
  /** The elections that this block has changed, by index. These versions supersede the ones in `state`. */
  readonly touched: Map<number, ElectionEntry>
  /** The changes to the tallies, by election. They are applied together at the end, which is cheaper. */
  readonly counted: Map<number, WeightedBallot[]>
}

/** Begins the execution of a block at `time` and makes all changes that depend on time alone. */
export function openBlockWorkspace(state: State, time: number, inputs: ExecutionInputs): BlockWorkspace {
  const log = createChangeLog()
  const moment = computeMoment(state, time)
  // This block's state root commits to the keys of the validators, administrators and registrars for the
  // next block. This block's height is `head.height + 1`, so the next block's is `head.height + 2`.
  const governed = withOfficerRoots(advanceGovernance(state, log), state.head.height + 2)
  const touched: BlockWorkspace['touched'] = advanceElections(state, moment, log)
  addVotersRoots(state, touched)

  const workspace: BlockWorkspace = {
    state: governed,
    versionRules: nextBlockRulesOf(state),
    time,
    moment,
    inputs,
    log,
    touched,
    cast: new Map(),
    counted: new Map(),
    find: (uuid) => {
      const election = findElectionEntry(workspace.state, uuid)
      return election && (touched.get(election.index) ?? election)
    },
    touch: (election) => void touched.set(election.index, election),
    tallyOf: (election) => createTallyChangeCollector(workspace, election),
  }
  advanceDisposals(workspace)
  applyDisposalMeasures(workspace)
  return workspace
}

/** Checks, verifies and applies one transaction. A refused transaction does not change the workspace. */
export function executeTransaction(workspace: BlockWorkspace, decoded: Decoded): Checked {
  const { transaction, id } = decoded
  const checked = checkTransactionInContext(transaction, workspace)
  if (!checked.ok) return checked

  const isVerified = !dependsOnState(transaction.kind) && workspace.inputs.isVerified(id)
  const verified = isVerified ? checked : verifyTransactionInContext(transaction, workspace)
  if (!verified.ok) return verified

  assert(transaction.kind === 'ballot' || workspace.cast.size === 0, "a block's ballots come last")
  return applyTransaction(workspace, decoded)
}

function applyTransaction(workspace: BlockWorkspace, decoded: Decoded): Checked {
  const { transaction } = decoded
  const kind = rulesOfKind(transaction.kind)
  if (kind.phases === 'none') {
    workspace.state = kind.apply(workspace.state, transaction, workspace, decoded)
    return PASSED
  }

  const election = workspace.find(electionUuidOf(transaction))
  assert(election !== undefined, 'a checked transaction belongs to an election')
  const current = addSafeguardsIfMissing(election, workspace)
  const applied = isRecordOnlyKind(kind)
    ? kind.apply(current, transaction, workspace, decoded)
    : kind.apply(requireLiveElection(current), transaction, workspace, decoded)
  if (!applied.ok) return applied

  workspace.touch(applied.value)
  return PASSED
}

function createTallyChangeCollector(
  { inputs, counted }: BlockWorkspace,
  { index }: ElectionEntry,
): TallyChanges {
  const changes = getOrInsert(counted, index, () => [])

  const addStoredBallot = (id: Uint8Array, weight: bigint): void => {
    const ballot = inputs.ballots.get(toHex(id))
    assert(ballot !== undefined, 'the ballots that neededBallots named are among the inputs')
    assert(equalBytes(ballotId(ballot), id), 'a ballot among the inputs is the one it is filed as')
    changes.push({ ballot, weight })
  }
  return {
    add: (ballot, weight, accelerator) => void changes.push({ ballot, weight, accelerator }),
    withdraw: (id, weight) => addStoredBallot(id, -weight),
    restore: addStoredBallot,
  }
}

/**
 * Applies the block's pending ballots and tally changes, and returns the state with the updated records. The
 * state's head is still the parent block.
 */
export function closeBlockWorkspace(workspace: BlockWorkspace): State {
  const { state, touched, cast, counted, log } = workspace
  const changed = [...touched.values()]
    .sort((a, b) => a.index - b.index)
    .map((election) => {
      const ballots = cast.get(election.index)
      const withNewBallots =
        ballots === undefined
          ? election
          : applyBallots(requireElectionListsLoaded(election), ballots, workspace)
      return applyTallyChanges(withNewBallots, counted.get(election.index) ?? [])
    })

  const loaded = changed.filter(hasElectionListsLoaded)
  computeMerkleListRoots(loaded.map(({ ballots }) => ballots))
  computeMerkleListRoots(loaded.map(({ counting }) => counting))
  computeMerkleListRoots(
    loaded.filter(({ record }) => record.mixing).map(({ numbersHashes }) => numbersHashes),
  )
  computeMerkleListRoots(loaded.filter(({ record }) => record.votersRoot).map(({ voters }) => voters))
  const updated = changed.map(updateRoots)

  for (const election of updated)
    logElectionChange(elementAt(state.inside.elections, election.index), election, log)
  return withChangedElections(state, updated)
}

/** Stores the new version of an election. If only its turnout has changed, it stores only that. */
function logElectionChange(
  before: ElectionEntry,
  { index, record, ceremony }: ElectionEntry,
  log: ChangeLog,
): void {
  if (ceremony !== before.ceremony) log.put(encodeCeremonyDbKey(index), encodeCeremony(ceremony))

  const wasOpen = before.record.phase === 'open'
  if (isOnlyTurnoutChanged(before.record, record)) {
    log.put(encodeTurnoutDbKey(index), turnoutCodec.encode(turnoutFieldsOf(record)))
    return
  }

  const { companion: _, ...stored } = record
  log.put(encodeElectionRecordDbKey(index), encodeRecord(stored))
  if (wasOpen && before.record.ballots > 0) log.remove(encodeTurnoutDbKey(index))
}

function applyTallyChanges(entry: ElectionEntry, ballots: readonly WeightedBallot[]): ElectionEntry {
  if (ballots.length === 0) return entry

  const election = requireElectionListsLoaded(entry)
  assert(election.tally !== undefined, 'an open election has a tally')
  return copyWith(election, { tally: addBallots(election.tally, ballots) })
}

/** Completes the execution. Returns the state with this block as its head, and all changes to be stored. */
export function finishBlockExecution(
  workspace: BlockWorkspace,
  state: State,
  header: BlockHeader,
): Execution {
  const head = { height: header.height, id: blockId(header), time: header.time }
  const elections = state.inside.elections.length
  workspace.log.put(encodeHeadDbKey(), headCodec.encode({ ...head, stateRoot: header.stateRoot, elections }))
  return { state: copyWith(state, { head }), changes: workspace.log.all() }
}

/** Executes a block like {@link executeWholeBlock}, after decoding its transactions. */
export function executeBlock(
  state: State,
  block: Block,
  inputs: ExecutionInputs,
): Result<Execution, BlockRejection> {
  const whole = decodeTransactions(block)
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

  const workspace = openBlockWorkspace(state, header.time, inputs)
  for (let i = 0; i < transactions.length; i++) {
    const decoded = transactions[i]!
    const executed = executeTransaction(workspace, decoded)
    if (!executed.ok) {
      const { code, detail } = executed.error
      return refuse(
        'rejected-transaction',
        `transaction ${i} (${decoded.transaction.kind} ${decoded.id}): ${code}: ${detail}`,
      )
    }
  }

  const next = closeBlockWorkspace(workspace)
  if (!equalBytes(stateRoot(next), header.stateRoot))
    return refuse('wrong-state-root', `execution gives ${toHex(stateRoot(next))}`)
  return ok(finishBlockExecution(workspace, next, header))
}

/**
 * Returns the ids of the ballots that these transactions would remove from the tally, or put back. The caller
 * must load these ballots before executing the block.
 */
export function neededBallots(state: State, transactions: readonly Transaction[]): readonly Uint8Array[] {
  const find = createElectionFinder(state)
  const needed = transactions.flatMap((transaction) => listNeededBallots(transaction, find))
  return [...new Map(needed.map((id) => [toHex(id), id])).values()]
}

function listNeededBallots(transaction: Transaction, find: FindElection): readonly Uint8Array[] {
  const kind = rulesOfKind(transaction.kind)
  if (kind.withdraws === undefined) return []
  if (kind.phases === 'none') return kind.withdraws(find, transaction)

  const election = find(electionUuidOf(transaction))
  if (election === undefined || hasEnded(election.record)) return []
  return kind.withdraws(requireLiveElection(election), transaction)
}
