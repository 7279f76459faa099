/**
 * Lets the validators make joint decisions on the chain. One validator proposes a change (a {@link Measure})
 * by making a *motion*, which also counts as its approval. When a quorum has approved the motion, the measure
 * is decided. The measure names the height at which it takes effect. The rules:
 *
 * - G1: Only validators make and approve motions. Validators convicted of equivocation may not, because their
 *   keys may have been stolen. They still count towards the total from which the quorum is computed.
 * - G2: A measure takes effect at least `noticeBlocks` after the block that decides it, so that operators can
 *   react. A motion is dropped when it can no longer be decided early enough for that. A motion is also
 *   dropped if its protocol version is already in force.
 * - G3: A motion states the number of decisions made before it, and each decision ends all open motions. So
 *   approvals given before a decision do not count after it, two contradictory motions are never both
 *   decided, and neither a motion nor its approvals can be replayed. Motions can also end without a decision,
 *   when an amendment takes effect. To prevent their replay too, from protocol version 4 on a motion also
 *   states the number of amendments in force (its *step*; see steps.ts).
 * - G4: A validator has at most two open motions, so it cannot crowd out the motions of other validators.
 * - G5: A measure must be valid on top of the decisions that it does not overtake (measure-rules.ts).
 * - G6: A change of the validator set ends all open motions, because approvals are stored as indexes into the
 *   old set.
 * - G7: With `isLatest`, a change of offices names only its latest height. When it is decided and its new
 *   validator, if any, has accepted, it moves forward to the end of the notice. It never overtakes an
 *   accepted change of one of its offices (acceptance.ts).
 *
 * A motion that publishes a validator's addresses needs no approval. It follows G1, states the numbers of G3,
 * and otherwise has rules of its own (addresses.ts).
 *
 * Signatures contain the network id (T15). Validators can decide only the kinds of change that `Measure`
 * lists.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { quorum } from '../../base/quorum.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import { MAX_AHEAD_BLOCKS, MAX_MOTIONS_PER_VALIDATOR } from '../limits.ts'
import { applies, type Release, rulesOf } from '../protocol-version.ts'
import { type Amendment, genesisAt, setEnds, validatorsAt } from '../state/amendments.ts'
import {
  decidedProtocolVersionAt,
  encodeGovernance,
  type Governance,
  type OpenMotion,
} from '../state/governance-ssz.ts'
import { type ChangeLog, encodeGovernanceDbKey } from '../state/image.ts'
import { canTakeEffectEarly, type Measure } from '../state/measure.ts'
import {
  governance,
  nextHeightOf,
  nextValidatorsOf,
  nextVersionContextOf,
  protocolVersionAt,
  type State,
  withStateInternals,
} from '../state/state.ts'
import type { Decoded } from '../transactions/decoded.ts'
import type { ApplyContext, CheckContext, KindRules } from '../transactions/kind.ts'
import { checkTransactionStepNumber } from '../transactions/steps.ts'
import type { Checked, Rejection, TransactionOf } from '../transactions/transaction.ts'
import type { Genesis } from '../types.ts'
import { addAmendment, dropLapsedAmendments } from './acceptance.ts'
import { applyAddressPublication, checkAddressPublication } from './addresses.ts'
import { convictionOf } from './evidence.ts'
import {
  checkMeasureContent,
  checkOfficeLead,
  findOvertakenAmendments,
  isSame,
  noticeBlocks,
  refuseMeasure,
} from './measure-rules.ts'

export const MOTION: KindRules<'motion'> = {
  since: 1,
  phases: 'none',
  check: checkMotion,
  proofs: 'none',
  apply: applyMotion,
  cost: 'none',
}

export const APPROVAL: KindRules<'approval'> = {
  since: 1,
  phases: 'none',
  check: checkApproval,
  proofs: 'none',
  apply: applyApproval,
  cost: 'none',
}

/** Returns the last height at which this measure can still be decided. */
export function lastChance(genesis: Pick<Genesis, 'parameters'>, { from }: Measure): number {
  return from - noticeBlocks(genesis)
}

/** Checks that the next block may contain this motion, by rules [G1] to [G5]. */
function checkMotion(state: State, motion: TransactionOf<'motion'>, at: CheckContext): Checked {
  const isNewForm = motion.measure.kind === 'addresses' || canTakeEffectEarly(motion.measure)
  if (isNewForm && !applies('membership', nextVersionContextOf(state)))
    return refuse('wrong-version', 'new addresses and measures with a latest height need protocol version 5')

  const index = requireUnconvictedValidator(state, motion.validator)
  if (!index.ok) return index

  const { decisions, motions } = governance(state)
  if (motion.decisions !== decisions)
    return refuse('stale-motion', `made for decision ${motion.decisions + 1}, the next is ${decisions + 1}`)
  const step = checkTransactionStepNumber(
    motion,
    motionStep(state.inside, nextHeightOf(state), state.release),
  )
  if (!step.ok) return step

  if (motion.measure.kind === 'addresses')
    return checkAddressPublication(state, motion.validator, motion.measure)
  const measure = checkGovernanceMeasure(state, motion.measure)
  if (!measure.ok) return measure
  const near = checkMeasureLead(motion.measure, at)
  if (!near.ok) return near

  const same = motions.find((open) => isSame(open.measure, motion.measure))
  if (same !== undefined)
    return refuse('motion-exists', `motion ${toHex(same.id)} says the same: approve it instead`)
  const ownMotions = motions.filter(({ approvals }) => approvals[0] === index.value).length
  return ownMotions < MAX_MOTIONS_PER_VALIDATOR
    ? PASSED
    : refuse(
        'too-many-motions',
        `${ownMotions} motions of this validator are open: wait until they are decided or over`,
      )
}

/**
 * Returns the step (sequence number) that a motion in the block at `height` must name [G3]. The step is the
 * number of amendments in force without published addresses, or 0 before protocol version 4.
 */
export function motionStep(
  decided: { readonly governance: Governance; readonly amendments: readonly Amendment[] },
  height: number,
  release?: Release,
): number {
  const version = decidedProtocolVersionAt(decided.governance, height)
  const block = release === undefined ? version : { versionRules: rulesOf(release, version) }
  if (!applies('steps', block)) return 0
  return decided.amendments.filter(
    ({ measure, isAccepted }) => isAccepted && measure.from <= height && measure.kind !== 'addresses',
  ).length
}

/** Checks that the next block may contain this approval [G1]. */
function checkApproval(
  state: State,
  { validator, motion }: TransactionOf<'approval'>,
  at: CheckContext,
): Checked {
  const index = requireUnconvictedValidator(state, validator)
  if (!index.ok) return index

  const open = governance(state).motions.find(({ id }) => equalBytes(id, motion))
  if (open === undefined)
    return refuse('unknown-motion', `no motion ${toHex(motion)} is open: decided, over, or never made`)
  if (open.approvals.includes(index.value))
    return refuse('already-approved', 'this validator has approved this motion already')

  const near = checkMeasureLead(open.measure, at)
  if (!near.ok || open.measure.kind !== 'offices' || !applies('overtaking', at)) return near
  // A change that the motion was to overtake may have moved before it [G7].
  return checkMeasureContent(state, open.measure)
}

function checkMeasureLead(measure: Measure, at: CheckContext): Checked {
  const { state, isPool } = at
  return isPool || applies('overtaking', at) ? checkOfficeLead(state, measure, nextHeightOf(state)) : PASSED
}

function requireUnconvictedValidator(state: State, key: Uint8Array): Result<number, Rejection> {
  const index = nextValidatorsOf(state).findIndex((other) => equalBytes(other, key))
  if (index < 0) return refuse('unknown-validator', `no validator has the key ${toHex(key)}`)
  return convictionOf(state, key) === undefined
    ? ok(index)
    : refuse('convicted', 'this validator has contradicted itself, and decides on nothing any more')
}

/** Checks that the next block may contain a motion for this measure [G2] [G5]. */
function checkGovernanceMeasure(state: State, measure: Exclude<Measure, { kind: 'addresses' }>): Checked {
  const height = nextHeightOf(state)
  const genesis = genesisAt(state, height)
  const { from } = measure

  if (lastChance(genesis, measure) < height)
    return refuseMeasure(
      `height ${from} is too early: ${height + noticeBlocks(genesis)} is the first possible`,
    )
  if (from > height + MAX_AHEAD_BLOCKS)
    return refuseMeasure(`height ${from} is too far away: ${height + MAX_AHEAD_BLOCKS} is the last possible`)
  return checkMeasureContent(state, measure)
}

/** At the start of a block, activates an upgrade that is due and drops expired motions. */
export function advanceGovernance(before: State, log: ChangeLog): State {
  const state = dropLapsedAmendments(before, log)
  const { upgrade, ...rest } = governance(state)
  const height = nextHeightOf(state)
  const version = protocolVersionAt(state, height)

  const isNewSet = setEnds(state, height - 1, height - 1, 1).length > 0
  const genesis = genesisAt(state, height)
  const motions = rest.motions.filter(({ measure }) => {
    const isOver = measure.kind === 'upgrade' && measure.version !== version + 1
    return !isNewSet && !isOver && lastChance(genesis, measure) >= height
  })
  if (version === rest.version && motions.length === rest.motions.length) return state

  const next = { ...rest, version, motions }
  const isWaiting = upgrade !== undefined && upgrade.version !== version
  return storeGovernance(state, isWaiting ? { ...next, upgrade } : next, log)
}

function applyMotion(
  state: State,
  { validator, measure }: TransactionOf<'motion'>,
  { log }: ApplyContext,
  decoded: Decoded,
): State {
  if (measure.kind === 'addresses') return applyAddressPublication(state, measure, log)

  const before = governance(state)
  const motion: OpenMotion = { id: decoded.hash, height: nextHeightOf(state), measure, approvals: [] }
  return recordApproval(state, { ...before, motions: [...before.motions, motion] }, motion, validator, log)
}

function applyApproval(
  state: State,
  { validator, motion: id }: TransactionOf<'approval'>,
  { log }: ApplyContext,
): State {
  const before = governance(state)
  const motion = before.motions.find((open) => equalBytes(open.id, id))
  assert(motion !== undefined, 'a checked approval names an open motion')
  return recordApproval(state, before, motion, validator, log)
}

/** Counts an approval, and decides the measure if this approval completes a quorum [G3]. */
function recordApproval(
  state: State,
  before: Governance,
  motion: OpenMotion,
  validator: Uint8Array,
  log: ChangeLog,
): State {
  const height = nextHeightOf(state)
  const validators = validatorsAt(state, height)
  const approvals = [...motion.approvals, validators.findIndex((key) => equalBytes(key, validator))]
  const counting = approvals.filter((index) => convictionOf(state, validators[index]!) === undefined)
  if (counting.length < quorum(validators.length)) {
    const motions = before.motions.map((open) => (open === motion ? { ...motion, approvals } : open))
    return storeGovernance(state, { ...before, motions }, log)
  }

  const { measure } = motion
  const decided = { ...before, decisions: before.decisions + 1, motions: [] }
  const dropped = applies('overtaking', nextVersionContextOf(state))
    ? findOvertakenAmendments(state, measure)
    : []
  if (measure.kind !== 'upgrade')
    return addAmendment(storeGovernance(state, decided, log), measure, log, dropped)
  const { version, from } = measure
  return storeGovernance(state, { ...decided, upgrade: { version, from, decided: height } }, log)
}

function storeGovernance(state: State, next: Governance, log: ChangeLog): State {
  log.put(encodeGovernanceDbKey(), encodeGovernance(next))
  return withStateInternals(state, { governance: next })
}
