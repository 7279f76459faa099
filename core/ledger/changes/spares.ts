/**
 * Gives out spare credentials and revokes others. Belenios' roll never changes, so it includes the spares
 * from the start, and registrars sign their indexes with it. The ledger refuses the ballots of a spare until
 * it is given out. In the archive, an unused spare or a revoked credential is a voter who abstained.
 *
 * Remaining risks (docs/security/risks.md):
 * - Registrars can revoke a ballot even after its return codes matched.
 * - The time of a change can show whose credential it concerns.
 * - One registrar's requests can tie up spares, and voters who complain falsely can use them up.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { sumBigInts } from '../../base/collections.ts'
import { refuse } from '../../base/result.ts'
import { sha256 } from '../../crypto/hash.ts'
import { includesKey, PASSED } from '../checks.ts'
import { excludeCredentialFromTally, withoutWaitingStrike } from '../paper/paper.ts'
import { eligibleOf, isUnusedSpare, provisionsOf } from '../record/course.ts'
import { MAKER_SEAT } from '../record/maker.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import { type ElectionState, isStruckOff } from '../state/election-state.ts'
import { findIndexOnRoll, type StoredRoll, voterWeightAt } from '../state/roll.ts'
import { planChangesOrEmpty, withElectionCourseFields, withPlanChanges } from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { Checked } from '../transactions/transaction.ts'
import { ZERO_ROOT } from '../trees/merkle.ts'
import type { ElectionRecord, VoterChange } from '../types.ts'

type Spares = readonly number[] | undefined

/** Hashes the spares and the fingerprint that a signature names. Only a maker's roll has a fingerprint. */
function hashSpares(spares: Spares = [], fingerprint?: Uint8Array): Uint8Array {
  if (fingerprint !== undefined) return sha256(`${spares.join()}|${toHex(fingerprint)}`)
  return spares.length === 0 ? ZERO_ROOT : sha256(spares.join())
}

function hasSeatSigned(record: ElectionRecord, seat: number, hash: Uint8Array): boolean {
  const signed = planChangesOrEmpty(record).signedSpares[seat]
  return signed !== undefined && equalBytes(signed, hash)
}

/** Whether a registrar's last signature under a roll named these spares and this fingerprint. */
export function hasSignedSpares(
  record: ElectionRecord,
  registrar: Uint8Array,
  spares: Spares,
  fingerprint?: Uint8Array,
): boolean {
  return hasSeatSigned(record, registrarSeatOf(record, registrar), hashSpares(spares, fingerprint))
}

/** Whether the last signature of the maker's seat named these. It is final once the roll is accepted. */
export function hasMakerSignedRegister(
  record: ElectionRecord,
  spares: Spares,
  fingerprint: Uint8Array,
): boolean {
  return hasSeatSigned(record, MAKER_SEAT, hashSpares(spares, fingerprint))
}

/** Whether a registrar has signed the accepted or pending roll with this hash and these spares. */
export function hasSignedRoll(
  record: ElectionRecord,
  registrar: Uint8Array,
  hash: Uint8Array,
  spares: Spares,
): boolean {
  const rolls = record.roll === undefined ? record.rolls : [record.roll]
  const signers = rolls.flatMap((roll) => (equalBytes(roll.hash, hash) ? roll.signers : []))
  return includesKey(signers, registrar) && hasSignedSpares(record, registrar, spares)
}

/** Checks the spares that a signature under this roll names. */
export function checkSpareRollIndexes(
  record: ElectionRecord,
  { voters }: StoredRoll,
  spares: Spares = [],
): Checked {
  const max = provisionsOf(record).spares ?? 0
  if (spares.length > max)
    return refuse('roll-invalid', `${spares.length} spare codes, but the draft allows ${max}`)
  if (spares.some((rollIndex, i) => rollIndex >= voters || rollIndex <= (spares[i - 1] ?? -1)))
    return refuse('roll-invalid', 'the spare codes are not ascending places on the roll')
  return spares.length < voters ? PASSED : refuse('roll-invalid', 'the roll has only spare codes')
}

export function withSignedSpares(
  election: ElectionState,
  registrar: Uint8Array,
  spares: Spares,
  fingerprint: Uint8Array | undefined,
): ElectionState {
  if (hasSignedSpares(election.record, registrar, spares, fingerprint)) return election

  const seat = registrarSeatOf(election.record, registrar)
  return withPlanChanges(election, ({ signedSpares }) => ({
    signedSpares: signedSpares.with(seat, hashSpares(spares, fingerprint)),
  }))
}

/** Lists the spares of an accepted roll as unused, and subtracts them from the eligible voters. */
export function markSparesUnused(
  election: ElectionState,
  roll: StoredRoll,
  spares: Spares = [],
): ElectionState {
  if (spares.length === 0) return election

  const weight = sumBigInts(spares, (rollIndex) => voterWeightAt(roll, rollIndex))
  const aside = withPlanChanges(election, () => ({ unusedSpares: spares }))
  return addToEligibleTotals(aside, -spares.length, -weight)
}

/** Describes why the credentials of a change do not fit the roll; undefined if they do. */
export function findChangedCredentialsError(
  election: ElectionState,
  change: VoterChange,
): string | undefined {
  const { record } = election
  const { roll, voter, spare } = findSparePair(election, change)
  if ('spare' in change && (spare === undefined || !isUnusedSpare(record, spare)))
    return 'the new code is not an unused spare of this roll'
  if (change.kind === 'add') return undefined

  if (voter === undefined || isUnusedSpare(record, voter)) return 'no voter on the roll has this credential'
  if (isStruckOff(election, voter)) return 'this voter has voted on paper'
  const hasSameWeight = spare === undefined || voterWeightAt(roll, spare) === voterWeightAt(roll, voter)
  return hasSameWeight ? undefined : 'the spare code has another weight than the voter'
}

/** Returns the weight of the voter in a checked change. */
export function weightOfChangedVoter(election: ElectionState, change: VoterChange): bigint {
  const { roll, voter, spare } = findSparePair(election, change)
  const rollIndex = voter ?? spare
  assert(rollIndex !== undefined, 'a checked change names a credential on the roll')
  return voterWeightAt(roll, rollIndex)
}

export function applyVoterChange(
  before: ElectionState,
  change: VoterChange,
  { tallyOf, log }: ApplyContext,
): ElectionState {
  const election = change.kind === 'remove' ? withoutWaitingStrike(before, change.credential, log) : before
  const tally = tallyOf(election)
  const { voter, spare } = findSparePair(election, change)
  const weight = weightOfChangedVoter(election, change)

  const revoked =
    voter === undefined
      ? election
      : addToEligibleTotals(excludeCredentialFromTally(election, voter, tally), -1, -weight)
  if (spare === undefined) return revoked

  return withPlanChanges(addToEligibleTotals(revoked, 1, weight), ({ unusedSpares }) => ({
    unusedSpares: unusedSpares.filter((rollIndex) => rollIndex !== spare),
  }))
}

interface RollIndexes {
  readonly roll: StoredRoll
  readonly voter: number | undefined
  readonly spare: number | undefined
}

function findSparePair({ roll }: ElectionState, change: VoterChange): RollIndexes {
  assert(roll !== undefined, 'voters change only after the roll is accepted')
  return {
    roll,
    voter: 'credential' in change ? findIndexOnRoll(roll, change.credential) : undefined,
    spare: 'spare' in change ? findIndexOnRoll(roll, change.spare) : undefined,
  }
}

function addToEligibleTotals(election: ElectionState, people: number, weight: bigint): ElectionState {
  const eligible = eligibleOf(election.record)
  assert(eligible !== undefined, 'an election with spares or changed voters has a roll')
  const { voters, totalWeight } = eligible
  return withElectionCourseFields(election, {
    eligible: { voters: voters + people, totalWeight: totalWeight + weight },
  })
}
