/** A trustee's partial decryption of the tally. The last one that is needed gives the result. */

import { assert } from '../../base/assert.ts'
import { toHex } from '../../base/bytes.ts'
import { ok, refuse, unwrap } from '../../base/result.ts'
import { payloadHash } from '../../election/archive/events.ts'
import { decodePartialDecryption } from '../../election/formats/decryption-ssz.ts'
import { anyDecryptionJson } from '../../election/formats/tally-json.ts'
import { verifyCheckedFactors } from '../../election/proofs/factor-proof.ts'
import { verifyPartialDecryption } from '../../election/tally/partial-decryption.ts'
import { formatPlaceWithinBallot } from '../ballots/ballot.ts'
import { PASSED } from '../checks.ts'
import { finishTally, NO_FACTOR_PROOF } from '../mixing/mixing.ts'
import { noteEmptyResult } from '../mixing/sealing.ts'
import { acceptDecryption } from '../mixing/turns.ts'
import { applies } from '../protocol-version.ts'
import {
  areDecryptionsComplete,
  computeVerificationKey,
  findTrusteeOwnerNumber,
  neededOwners,
  trusteePlace,
} from '../record/trustees.ts'
import { type ElectionState, requireElectionListsLoaded } from '../state/election-state.ts'
import {
  type ApplyContext,
  type ApplyResult,
  capCost,
  computeDecryptionCheckCost,
  findShareHolder,
  type KindRules,
  type StateContext,
} from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'

export const PARTIAL_DECRYPTION: KindRules<'partialDecryption'> = {
  since: 1,
  phases: ['decrypting'],
  usesRecordedPhase: true,
  explainPhase: (_, { record }, { trustee }) =>
    trusteePlace(record.draft, trustee) === undefined
      ? refuse('unknown-trustee', `the election has no trustee with the key ${toHex(trustee)}`)
      : PASSED,
  check: checkDecryption,
  proofs: { verify: verifyDecryption, isLasting: false },
  apply: applyPartialDecryption,
  cost: ({ decryption }) => capCost(computeDecryptionCheckCost(decryption)),
}

function checkDecryption(
  election: ElectionState,
  { trustee, factorProof }: TransactionOf<'partialDecryption'>,
): Checked {
  const { record, ceremony } = election
  const { draft, decryptions, mixing } = record
  if (mixing !== undefined && trusteePlace(draft, trustee) !== undefined)
    return refuse('decryption-invalid', 'decryptions of mixed ballots are published in parts')

  const holder = findShareHolder(election, trustee)
  if (!holder.ok) return holder
  const { owner, name } = holder.value
  if (decryptions.some((given) => given.owner === owner))
    return refuse('decryption-exists', `${name} has published its decryption already`)
  if (applies('factorProofs', record) && factorProof === undefined)
    return refuse('decryption-invalid', `of ${name}: ${NO_FACTOR_PROOF}`)

  return neededOwners(record, ceremony).includes(owner)
    ? PASSED
    : refuse(
        'decryption-exists',
        `${draft.trusteeThreshold} partial decryptions are there; no more are needed`,
      )
}

/**
 * What a transaction's proofs were last found valid for. The mempool and the block each verify a decryption,
 * usually against the same objects, which never change.
 */
const verifiedFor = new WeakMap<TransactionOf<'partialDecryption'>, readonly object[]>()

function verifyDecryption(transaction: TransactionOf<'partialDecryption'>, { find }: StateContext): Checked {
  const entry = find(transaction.uuid)
  const found = entry && requireElectionListsLoaded(entry)
  if (found?.election === undefined || found.tally === undefined)
    return refuse('wrong-phase', 'the election has no tally yet')

  const { record, ceremony } = found
  const holder = findShareHolder(found, transaction.trustee)
  if (!holder.ok)
    return refuse('unknown-trustee', `the election has no trustee ${toHex(transaction.trustee)}`)
  const { owner, name: author } = holder.value

  const key = computeVerificationKey(record.draft, ceremony, owner)
  const statement = [found.election, found.tally, key]
  if (verifiedFor.get(transaction)?.every((part, i) => part === statement[i])) return PASSED

  const decoded = decodePartialDecryption(transaction.decryption)
  if (!decoded.ok) return refuse('decryption-invalid', `of ${author}: ${decoded.error.detail}`)
  const verified = verifyPartialDecryption(found.election, found.tally, key, decoded.value)
  if (!verified.ok) {
    const { code, detail, place } = verified.error
    return refuse('decryption-invalid', `of ${author}: ${code}: ${detail}${formatPlaceWithinBallot(place)}`)
  }

  const { factorProof } = transaction
  const { factors } = decoded.value
  if (factorProof && !verifyCheckedFactors(found.election, found.tally, key, factors, factorProof))
    return refuse('decryption-invalid', `of ${author}: the proof of its factors does not verify`)

  verifiedFor.set(transaction, statement)
  return PASSED
}

function applyPartialDecryption(
  election: ElectionState,
  { trustee, decryption, factorProof }: TransactionOf<'partialDecryption'>,
  { time }: ApplyContext,
): ApplyResult {
  const owner = findTrusteeOwnerNumber(election.record, election.ceremony, trustee)
  const decoded = decodePartialDecryption(decryption)
  assert(owner !== undefined && decoded.ok, 'a checked decryption is well-formed and from a trustee')

  const file = payloadHash(anyDecryptionJson(election.record.draft.questions, decoded.value))
  const next = acceptDecryption(election, { owner, decryption, file, factorProof })
  if (!areDecryptionsComplete(next.record, next.ceremony)) return ok(next)

  assert(next.tally !== undefined, 'an election is decrypted after its tally')
  const partials = next.record.decryptions.map((given) => unwrap(decodePartialDecryption(given.decryption)))
  return ok(noteEmptyResult(finishTally(next, next.tally, partials), time))
}
