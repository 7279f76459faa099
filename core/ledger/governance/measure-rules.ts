/**
 * Checks that a measure is valid. The rules assume that all earlier decisions apply, even those not yet in
 * force. M6 is the exception.
 *
 * - M1: An upgrade leads to the version after the present one. Until a decided upgrade is in force, another
 *   decision may move it to another height.
 * - M2: One validator seat changes at a time. The next change can be decided only after the previous one has
 *   taken effect or lapsed. So two successive validator sets differ in at most one seat. If the network
 *   tolerates f >= 1 faulty validators, a quorum therefore never has more than f new, untried members.
 * - M3: Every office must keep at least one holder. The office of trustee is the exception, because drafts
 *   can name their own trustees. Two holders of one office never share a key or a name.
 * - M4: A key that was convicted of equivocation never belongs to a validator again.
 * - M5: Parameters stay within the limits of a genesis file.
 * - M6: From protocol version 6 on, a change of offices is checked against the offices at its own height. It
 *   *overtakes* the decided changes of later heights: those that then break M2 or M3 are dropped.
 * - M7: A change of offices takes effect within `maxOfficeLeadBlocks`, or together with a decided one, so that it can
 *   undo an older distant admission. Mempools apply this rule in every protocol version.
 * - M8: A rotation needs protocol version 7. It replaces a trustee's key, and keeps the trustee's name.
 * - M9: Removing a file and lifting a hold need protocol version 7, a public reason, and that file or hold.
 *
 * Validators that run different releases of Node.js must reach the same result, so the rules must not depend
 * on the JavaScript engine. For example, they must not use \p{...} in regular expressions.
 *
 * Remaining risks (docs/security/risks.md):
 * - Before protocol version 6, a decided change of offices cannot be overtaken. Until its height, its key
 *   cannot be removed, and a change of validators blocks all others.
 */
import { equalBytes, toHex } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { isStrictPublicKey } from '../../crypto/signatures.ts'
import { PASSED } from '../checks.ts'
import { isPeerMultiaddr, parametersFault } from '../genesis.ts'
import * as limits from '../limits.ts'
import { applies } from '../protocol-version.ts'
import {
  type Amended,
  type Amendment,
  changesValidators,
  genesisAt,
  holdersOf,
  withMeasure,
} from '../state/amendments.ts'
import type { Governance } from '../state/governance-ssz.ts'
import {
  type Amending,
  encodeMeasure,
  type FileRemoval,
  type HoldLifting,
  type Measure,
  type OfficeChange,
} from '../state/measure.ts'
import { computeDecidedGenesis } from '../state/offices.ts'
import { isKeyAmongParties, nextHeightOf, nextVersionContextOf, type State } from '../state/state.ts'
import type { Checked } from '../transactions/transaction.ts'
import type { Genesis, GenesisValidator } from '../types.ts'
import { findElectionMeasureError } from './election-measures.ts'
import { convictionOf } from './evidence.ts'
import { maxLifetimeAmendments } from './lifetime.ts'

type Offices = Extract<Amending, { kind: 'offices' }>
type IsConvicted = (key: Uint8Array) => boolean

/** Refuses a motion because of its measure. */
export const refuseMeasure = (detail: string): Checked => refuse('measure-invalid', detail)

export function noticeBlocks({ parameters }: Pick<Genesis, 'parameters'>): number {
  return parameters.noticeBlocks ?? limits.NOTICE_BLOCKS
}

/** Returns the maximum number of blocks between the motion for a change of offices and its effect [M7]. */
export function maxOfficeLeadBlocks(genesis: Pick<Genesis, 'parameters'>): number {
  const notice = noticeBlocks(genesis)
  const blocksInMaxTime = Math.floor(limits.MAX_OFFICES_AHEAD_MS / genesis.parameters.heartbeatMs)
  return notice + Math.max(blocksInMaxTime, limits.APPROVAL_NOTICES * notice)
}

/** Checks that a change of offices is not too far ahead of the block at `height` [M7]. */
export function checkOfficeLead(network: Amended, { kind, from }: Measure, height: number): Checked {
  const last = height + maxOfficeLeadBlocks(genesisAt(network, height))
  const joinsDecidedChange = network.inside.amendments.some(
    ({ measure }) => measure.kind === kind && measure.from === from,
  )
  return kind !== 'offices' || from <= last || joinsDecidedChange
    ? PASSED
    : refuseMeasure(`height ${from} is too far away for a change of offices: ${last} is the last possible`)
}

/**
 * Returns the decided changes of offices that a valid measure drops, if the rule `overtaking` applies [M6].
 */
export function findOvertakenAmendments(network: Amended, measure: Measure): readonly Amendment[] {
  if (measure.kind !== 'offices') return []

  const dropped: Amendment[] = []
  let genesis = withMeasure(genesisAt(network, measure.from), measure)
  for (const amendment of network.inside.amendments) {
    const { measure: later, isAccepted } = amendment
    if (later.kind !== 'offices' || later.from <= measure.from) continue
    const isRival = changesValidators(measure) && changesValidators(later)
    if (isRival || findOfficesMeasureError(genesis, later, () => false) !== undefined) dropped.push(amendment)
    else if (isAccepted) genesis = withMeasure(genesis, later)
  }
  return dropped
}

export function isSame(first: Measure, second: Measure): boolean {
  return equalBytes(encodeMeasure(first), encodeMeasure(second))
}

/**
 * Checks whether the next block may decide this measure. Does not check the height at which the measure takes
 * effect.
 */
export function checkMeasureContent(state: State, measure: Exclude<Measure, { kind: 'addresses' }>): Checked {
  if (measure.kind === 'upgrade') return checkUpgradeMeasure(state.inside.governance, measure)

  if (state.inside.amendments.length >= maxLifetimeAmendments(state))
    return refuseMeasure(
      `the genesis file was amended ${maxLifetimeAmendments(state)} times, the most that its protocol version allows`,
    )
  if (encodeMeasure(measure).length > limits.MAX_MEASURE_BYTES)
    return refuseMeasure(`a measure has at most ${limits.MAX_MEASURE_BYTES} bytes: name fewer addresses`)

  if (measure.kind === 'offices') return checkOfficesMeasure(state, measure)
  if (measure.kind !== 'parameters') return checkDisposalMeasure(state, measure)

  const error = parametersFault(withMeasure(computeDecidedGenesis(state), measure).parameters)
  return error === undefined ? PASSED : refuseMeasure(error)
}

function checkDisposalMeasure(state: State, measure: FileRemoval | HoldLifting): Checked {
  if (!applies('disposals', nextVersionContextOf(state)))
    return refuse('wrong-version', 'removing a file or lifting a hold needs protocol version 7')
  const error = findElectionMeasureError(state, measure)
  return error === undefined ? PASSED : refuseMeasure(error)
}

function checkUpgradeMeasure(
  { version: present, upgrade }: Governance,
  { version, from }: Extract<Measure, { kind: 'upgrade' }>,
): Checked {
  if (version !== present + 1)
    return refuseMeasure(`version ${version} does not follow the present one, ${present}`)
  return upgrade?.version === version && upgrade.from === from
    ? refuseMeasure(`decided already, at height ${upgrade.decided}`)
    : PASSED
}

function checkOfficesMeasure(state: State, measure: Offices): Checked {
  const { changes } = measure
  if (changes.length === 0) return refuseMeasure('it changes nothing')
  if (changes.filter(({ office }) => office === 'validator').length > 1)
    return refuseMeasure('one seat of a validator changes at a time')

  if (changes.some(({ isRotation }) => isRotation) && !applies('rotations', nextVersionContextOf(state)))
    return refuse('wrong-version', "the rotation of a trustee's key needs protocol version 7")

  const nextHeight = nextHeightOf(state)
  const until = applies('overtaking', nextVersionContextOf(state)) ? measure.from : Number.POSITIVE_INFINITY
  const underway = state.inside.amendments.find(
    ({ measure: other }) => changesValidators(other) && other.from > nextHeight && other.from <= until,
  )
  if (changesValidators(measure) && underway !== undefined)
    return refuseMeasure(
      `one seat of a validator changes at a time, and height ${underway.measure.from} already brings such a change`,
    )

  const error = findOfficesMeasureError(
    genesisAt(state, until),
    measure,
    (key) => convictionOf(state, key) !== undefined,
  )
  return error === undefined ? PASSED : refuseMeasure(error)
}

function findOfficesMeasureError(
  decided: Genesis,
  measure: Offices,
  isConvicted: IsConvicted,
): string | undefined {
  let genesis = decided
  for (const change of measure.changes) {
    const error = findOfficeChangeError(genesis, change, isConvicted)
    if (error !== undefined) return error
    genesis = withMeasure(genesis, { ...measure, changes: [change] })
  }
  return undefined
}

function findOfficeChangeError(
  decided: Genesis,
  { office, leaving, joining, isRotation }: OfficeChange,
  isConvicted: IsConvicted,
): string | undefined {
  const holders = holdersOf(decided, office)
  if (leaving === undefined && joining === undefined) return 'a change in which nobody leaves or joins'
  if (leaving !== undefined && !isKeyAmongParties(holders, leaving))
    return `no ${office} has the key ${toHex(leaving)}`
  const namesake = holders.find(({ name }) => name === joining?.name)
  if (isRotation && !(leaving && namesake && equalBytes(namesake.publicKey, leaving)))
    return "a rotation replaces a trustee's key, and keeps its name"
  if (joining === undefined)
    return holders.length === 1 && office !== 'trustee' ? `the last ${office} cannot leave` : undefined

  const max = office === 'validator' ? limits.MAX_VALIDATORS : limits.MAX_PARTIES
  if (leaving === undefined && holders.length >= max) return `there are ${max} ${office}s, and can be no more`

  const others = holders.filter(({ publicKey }) => leaving === undefined || !equalBytes(publicKey, leaving))
  if (isKeyAmongParties(holders, joining.publicKey))
    return `some ${office} has the key ${toHex(joining.publicKey)} already`
  if (others.some(({ name }) => name === joining.name))
    return `some ${office} is called "${joining.name}" already`
  if (office === 'validator' && isConvicted(joining.publicKey))
    return 'the key was convicted of contradicting itself'
  return findNewHolderError(office === 'validator', joining)
}

/** Control characters, invisible characters, and characters that change the direction of a text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern searches for them
const UNREADABLE = /[\u0000-\u001f\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff0-\uffff]/

/**
 * Whether a name is free of control characters, invisible characters and characters that change the text
 * direction.
 */
export function isReadableName(name: string): boolean {
  return !UNREADABLE.test(name)
}

function findNewHolderError(
  isValidator: boolean,
  { name, publicKey, addresses }: GenesisValidator,
): string | undefined {
  if (name.length === 0 || name.length > limits.MAX_NAME_LENGTH || !isReadableName(name))
    return `a name has 1 to ${limits.MAX_NAME_LENGTH} characters that can be read`
  if (!isStrictPublicKey(publicKey)) return `${toHex(publicKey)} is no key`
  if (!isValidator) return addresses.length === 0 ? undefined : 'only validators have addresses'
  return addresses.every(isPeerMultiaddr) ? undefined : 'an address is not a multiaddr with a peer id'
}
