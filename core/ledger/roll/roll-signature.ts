/** Collects the registrars' signatures under a complete roll, and accepts the roll once it has enough. */

import { assert } from '../../base/assert.ts'
import { equalBytes, toHex } from '../../base/bytes.ts'
import { ok, refuse } from '../../base/result.ts'
import { findCopyError, makeCopySucceedOriginal } from '../changes/copy.ts'
import {
  checkSpareRollIndexes,
  hasSignedSpares,
  markSparesUnused,
  withSignedSpares,
} from '../changes/spares.ts'
import { includesKey, PASSED } from '../checks.ts'
import { ROLL_DEPTH } from '../limits.ts'
import { applies } from '../protocol-version.ts'
import { isNamedCodeMaker } from '../record/maker.ts'
import { missingPieces } from '../record/preconditions.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import { type ElectionEntry, type ElectionState, withElectionRecordFields } from '../state/election-state.ts'
import { freezeIfReady } from '../state/lifecycle.ts'
import { isRemovedFromOffice } from '../state/offices.ts'
import { findCompleteRoll } from '../state/pending-roll.ts'
import { removeStoredRollChunks, withSecrecy } from '../state/update.ts'
import {
  type ApplyContext,
  type ApplyResult,
  type CheckContext,
  computePolynomialCombiningCost,
  costByCeremony,
  type KindRules,
} from '../transactions/kind.ts'
import {
  checkTransactionStepNumber,
  computeExpectedStepNumber,
  incrementSignatureStepNumber,
} from '../transactions/steps.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import { createZeroMerkleList } from '../trees/list-tree.ts'
import { checkRegisterFingerprint } from './maker.ts'

export const ROLL_SIGNATURE: KindRules<'rollSignature'> = {
  since: 1,
  phases: ['draft'],
  explainPhase: (_, election) => checkNoRollAccepted(election),
  check: checkRollSignature,
  proofs: 'none',
  apply: applyRollSignature,
  // After the ceremony's last key, a signature can freeze the election.
  cost: costByCeremony((size) => (size.keys >= size.members ? computePolynomialCombiningCost(size) : 0)),
}

function checkNoRollAccepted({ record: { roll } }: ElectionEntry): Checked {
  return roll === undefined ? PASSED : refuse('roll-exists', 'the roll is accepted already')
}

function checkRollSignature(
  election: ElectionState,
  signature: TransactionOf<'rollSignature'>,
  at: CheckContext,
): Checked {
  const noRoll = checkNoRollAccepted(election)
  if (!noRoll.ok) return noRoll

  const { registrar, rollHash, spares, fingerprint, acceptsDisclosure } = signature
  if (acceptsDisclosure && !applies('secrecy', election.record))
    return refuse('wrong-version', 'the election was drafted before protocol version 7')
  const pending = findCompleteRoll(election.rolls, rollHash)
  if (pending?.roll === undefined)
    return refuse('roll-incomplete', `no complete roll has the hash ${toHex(rollHash)}`)
  if (missingPieces(election.record) > 0)
    return refuse('files-missing', "the administrator has not published all of the election's files")

  const checkedSpares = checkSpareRollIndexes(election.record, pending.roll, spares)
  if (!checkedSpares.ok) return checkedSpares
  const checkedFingerprint = checkRegisterFingerprint(election.record, signature, at)
  if (!checkedFingerprint.ok) return checkedFingerprint
  const error = findCopyError(election.record, at.find)
  if (error !== undefined) return refuse('roll-invalid', error)

  const isSigner = includesKey(pending.signers, registrar)
  return isSigner && hasSignedSpares(election.record, registrar, spares, fingerprint)
    ? refuse('already-signed', 'this registrar has signed this roll already')
    : checkTransactionStepNumber(signature, computeExpectedStepNumber(election.record, signature))
}

/**
 * Adds a registrar's signature to a roll. Once enough signatures name the same spares, the roll is accepted
 * and never changes again (T11, T12).
 */
function applyRollSignature(
  before: ElectionState,
  { registrar, rollHash, spares, fingerprint, acceptsDisclosure }: TransactionOf<'rollSignature'>,
  block: ApplyContext,
): ApplyResult {
  const { state, log } = block
  const seatOf = (signer: Uint8Array): number => registrarSeatOf(before.record, signer)
  const signed = withSignedSpares(withoutRollSignature(before, registrar), registrar, spares, fingerprint)
  const election = withSecrecy(signed, ({ acceptingSeats }) => {
    const others = acceptingSeats.filter((seat) => seat !== seatOf(registrar))
    return { acceptingSeats: acceptsDisclosure ? [...others, seatOf(registrar)] : others }
  })
  const pending = findCompleteRoll(election.rolls, rollHash)
  assert(pending?.roll !== undefined, 'a checked signature is under a complete roll')

  const allSigners = [...pending.signers, registrar]
  const signers = allSigners.filter(
    (signer) =>
      hasSignedSpares(election.record, signer, spares, fingerprint) &&
      !isRemovedFromOffice(state, 'registrar', signer),
  )
  if (signers.length < election.record.draft.registrarThreshold) {
    const rolls = election.rolls.map((other) =>
      other === pending ? { ...pending, signers: allSigners } : other,
    )
    return ok({ ...election, rolls })
  }

  for (const other of election.rolls) if (other !== pending) removeStoredRollChunks(election, other, log)
  const { hash, isWeighted, roll } = pending
  const { root, voters, totalWeight } = roll
  const decided = withSecrecy(election, ({ acceptingSeats }) => ({
    isAcceptedWithRoll: signers.every((signer) => acceptingSeats.includes(seatOf(signer))) || undefined, // [S2]
  }))
  const accepted = withElectionRecordFields(
    {
      ...decided,
      rolls: [],
      roll,
      counting: createZeroMerkleList(ROLL_DEPTH, voters),
      strikes: createZeroMerkleList(ROLL_DEPTH, voters),
      withdrawn: createZeroMerkleList(ROLL_DEPTH, voters),
      numbersHashes: createZeroMerkleList(ROLL_DEPTH, voters),
    },
    { roll: { registrar: pending.registrar, hash, root, isWeighted, voters, totalWeight, signers } },
  )
  return ok(freezeIfReady(markSparesUnused(makeCopySucceedOriginal(accepted, block), roll, spares)))
}

/**
 * Removes a registrar's earlier roll signature when the registrar signs again. Applies from protocol version
 * 4 on.
 *
 * This prevents the following attack. A dishonest registrar copies an honest registrar's roll and publishes
 * it first. The honest registrar signs that copy, but later corrects its own roll and deletes the old voting
 * codes. If the old signature stayed valid, the outdated copy could be accepted.
 *
 * If the registrar is the named maker, all other signatures lapse with its own [M3].
 */
export function withoutRollSignature<E extends ElectionEntry>(election: E, registrar: Uint8Array): E {
  if (!applies('strictRolls', election.record)) return election

  const isMaker = isNamedCodeMaker(election.record, registrar)
  const rolls = election.rolls.map((roll) => ({
    ...roll,
    signers: isMaker ? [] : roll.signers.filter((signer) => !equalBytes(signer, registrar)),
  }))
  return incrementSignatureStepNumber({ ...election, rolls }, registrar)
}
