/**
 * Brings a validator's wish to the chain, so that the same wish of many validators is one decision.
 *
 * Validators that send a wish at the same moment name different heights, so rival motions reach the chain. Each
 * validator approves the *leader*: the first open motion that fits its wish. The ledger appends motions, so a
 * later rival never displaces the leader, and a command can end once the leader has its approval.
 *
 * All motions name the number of decisions that the operator has seen. So a wish is never decided twice.
 */
import { setTimeout as wait } from 'node:timers/promises'
import { isSameChange } from '../../../client/governance/intent.ts'
import { equalBytes } from '../../../core/base/bytes.ts'
import { quorum } from '../../../core/base/quorum.ts'
import { motionStep } from '../../../core/ledger/governance/governance.ts'
import { findOvertakenAmendments, isSame } from '../../../core/ledger/governance/measure-rules.ts'
import type { OpenMotion } from '../../../core/ledger/state/governance-ssz.ts'
import { canTakeEffectEarly, type Measure } from '../../../core/ledger/state/measure.ts'
import { signTransaction } from '../../../core/ledger/transactions/sign.ts'
import { atStep } from '../../../core/ledger/transactions/steps.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import { isFailure, OfficeError } from '../../office/base/error.ts'
import { POLL_INTERVAL_MS } from '../../office/base/limits.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import type { SigningKey } from '../../office/network/session.ts'
import { pollUntil, send } from '../../office/network/transactions.ts'
import { type GovernanceState, readGovernanceState } from './decisions.ts'

export interface Wish {
  /** The measure to propose, with the height that was chosen at the state's height. */
  readonly measure: Measure
  /**
   * The heights that fit. `exact` is only the measure's. `latest` is any that is no further ahead. `usual` also
   * needs half of the measure's lead, so that another validator cannot hurry the change. `open` is `exact`, and
   * proposes nothing.
   */
  readonly timing: 'exact' | 'latest' | 'usual' | 'open'
}

export interface Outcome {
  /** The measure that is decided, or that waits for further approvals. */
  readonly measure: Measure
  readonly decided: boolean
  /** The motion's id. Undefined if others have decided the measure before this command saw their motion. */
  readonly motion: Uint8Array | undefined
  readonly state: GovernanceState
}

/** The refusals of peers that have seen another block than the command has. */
const RACES = ['motion-exists', 'unknown-motion', 'already-approved', 'stale-motion', 'wrong-step']

/** Returns the open motion that a validator with this wish approves. `seen` is the state of its preview. */
export function findLeader(wish: Wish, seen: GovernanceState, now = seen): OpenMotion | undefined {
  const lead = wish.measure.from - seen.read.height
  const fitting = now.read.governance.motions.filter(
    ({ measure, height }) =>
      fits(measure, wish, seen, now) && (wish.timing !== 'usual' || measure.from - height >= lead / 2),
  )
  const isEarly = canTakeEffectEarly(wish.measure)
  return fitting.find(({ measure }) => canTakeEffectEarly(measure) === isEarly) ?? fitting[0]
}

function fits(measure: Measure, wish: Wish, seen: GovernanceState, now: GovernanceState): boolean {
  if (isExact(wish)) return isSame(measure, wish.measure)
  return isSameChange(measure, wish.measure) && measure.from <= redate(wish, seen, now).from
}

export function hasApproved({ read }: GovernanceState, { approvals }: OpenMotion, key: SigningKey): boolean {
  return approvals.some((index) => read.keys[index] && equalBytes(read.keys[index], key.publicKey))
}

function isExact({ timing }: Wish): boolean {
  return timing === 'exact' || timing === 'open'
}

/** Keeps the lead of a wish, although the chain has grown while the operator read the preview. */
function redate(wish: Wish, seen: GovernanceState, now: GovernanceState): Measure {
  const { measure } = wish
  return isExact(wish) ? measure : { ...measure, from: measure.from + now.read.height - seen.read.height }
}

/**
 * Proposes or approves, until the wish is decided or its leader has this validator's approval. The operator must
 * have agreed to the leader in `seen`, or else to the wish's measure.
 */
export async function pursue(
  connection: NetworkConnection,
  validator: SigningKey,
  seen: GovernanceState,
  wish: Wish,
  { timeout }: { readonly timeout: number },
): Promise<Outcome> {
  let state = seen
  const refresh = async (): Promise<GovernanceState> => {
    const next = await readGovernanceState(connection)
    if (next.read.height > state.read.height) state = next
    return state
  }
  /** Returns a text that changes whenever the command must sign something else. */
  const describeSituation = (now: GovernanceState): string =>
    `${now.read.governance.decisions} ${findLeader(wish, seen, now)?.id ?? motionStep(now.read, now.read.height + 1)}`
  const until = performance.now() + timeout * 1000
  let motion: Uint8Array | undefined
  let proposed: Uint8Array | undefined
  let sent: string | undefined

  for (;;) {
    const decided = findDecided(wish, seen, await refresh())
    if (decided !== undefined) return { measure: decided, decided: true, motion, state }

    // The own motion counts even if it took so long to become final that its lead no longer fits.
    const own = state.read.governance.motions.find(({ id }) => proposed && equalBytes(id, proposed))
    const leader = requireLeaderOrRoom(wish, seen, state) ?? own
    motion = leader?.id ?? motion
    if (leader !== undefined && hasApproved(state, leader, validator))
      return { measure: leader.measure, decided: false, motion, state }
    if (performance.now() >= until)
      throw new OfficeError(
        'not-final-in-time',
        `not final within ${timeout} s, but it may still become final; see psephos governance list`,
      )

    const situation = describeSituation(state)
    if (sent === situation) {
      await wait(POLL_INTERVAL_MS)
      continue
    }

    const { read } = state
    const signer = { validator: validator.publicKey }
    const unsigned = leader
      ? ({ kind: 'approval', ...signer, motion: leader.id } as const)
      : atStep(
          {
            kind: 'motion',
            ...signer,
            decisions: read.governance.decisions,
            measure: redate(wish, seen, state),
          } as const,
          motionStep(read, read.height + 1),
        )
    const transaction = signTransaction(connection.trust.networkId, unsigned, validator.privateKey)
    const needsNoApproval = wish.measure.kind === 'addresses' || quorum(read.keys.length) === 1
    if (leader === undefined) proposed = transactionId(transaction)
    if (needsNoApproval) motion ??= proposed
    try {
      await send(connection, [transaction])
      sent = situation
    } catch (error) {
      const hasMoved = (now: GovernanceState): boolean => describeSituation(now) !== situation
      if (!isFailure(error) || !(hasMoved(await pollUntil(refresh, hasMoved)) || RACES.includes(error.code)))
        throw error
    }
  }
}

/** Returns the leader, or undefined if the wish is to be proposed. Fails if the preview no longer holds. */
function requireLeaderOrRoom(
  wish: Wish,
  seen: GovernanceState,
  now: GovernanceState,
): OpenMotion | undefined {
  const leader = findLeader(wish, seen, now)
  const countDropped = (measure: Measure): number => findOvertakenAmendments(seen.network, measure).length
  const shown = findLeader(wish, seen)?.measure ?? wish.measure
  const again = 'see psephos governance list, and propose it again if it is still needed'

  if (now.read.governance.decisions > seen.read.governance.decisions)
    throw new OfficeError('stale-motion', `the validators decided another motion first; ${again}`)
  if (leader === undefined && wish.timing === 'open')
    throw new OfficeError('unknown-motion', `the motion has ended without a decision; ${again}`)
  if (leader !== undefined && countDropped(leader.measure) > countDropped(shown))
    throw new OfficeError('motion-exists', `another motion for this would drop a decision; ${again}`)
  return leader
}

/** Returns the measure that has fulfilled the wish since `seen`. The ledger sets some heights itself. */
function findDecided(wish: Wish, seen: GovernanceState, now: GovernanceState): Measure | undefined {
  const { amendments, governance } = now.read
  const { measure: wished } = wish
  // An upgrade that is in force has lost its height.
  const isUpgraded = governance.version > seen.read.governance.version
  if (isUpgraded && wished.kind === 'upgrade' && wished.version === governance.version) return wished

  const { upgrade } = governance
  const upgrades = upgrade
    ? [{ decided: upgrade.decided, measure: { kind: 'upgrade', ...upgrade } as const }]
    : []
  const isMoved = wished.kind === 'addresses' || canTakeEffectEarly(wished)
  return [...amendments, ...upgrades].find(
    ({ measure, decided }) =>
      decided > seen.read.height &&
      (isMoved ? isSameChange(measure, wished) : fits(measure, wish, seen, now)),
  )?.measure
}
