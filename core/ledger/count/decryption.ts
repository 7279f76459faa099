/** A trustee's partial decryption of the tally. The last one that is needed gives the result. */

import { assert, ok, refuse, toHex, unwrap } from '../../base/index.ts'
import {
  decodePartialDecryption,
  nextEvent,
  ownedDecryptionJson,
  payloadHash,
  verifyCheckedFactors,
  verifyPartialDecryption,
} from '../../election/index.ts'
import { anyDecryptionJson } from '../../election/internal.ts'
import { formatPlaceWithinBallot } from '../ballots/ballot.ts'
import { decryptTallyAndEndElection, NO_FACTOR_PROOF } from '../mixing/mixing.ts'
import { applies } from '../protocol-version.ts'
import {
  areDecryptionsComplete,
  computeVerificationKey,
  describeTrustee,
  neededOwners,
  ownerOf,
  trusteePlace,
} from '../record/trustees.ts'
import {
  type ElectionState,
  requireElectionListsLoaded,
  withElectionRecordFields,
} from '../state/election-state.ts'
import { withFactorProof } from '../state/update.ts'
import {
  type ApplyResult,
  capCostAtBlockLimit,
  computeDecryptionCheckCost,
  type KindRules,
  type StateContext,
} from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'

export const PARTIAL_DECRYPTION: KindRules<'partialDecryption'> = {
  since: 1,
  phases: ['decrypting'],
  usesRecordedPhase: true,
  explainPhase: (_, { record }, { trustee }) =>
    trusteePlace(record.draft, trustee) === undefined ? refuseUnknownTrustee(trustee) : ok(undefined),
  check: checkDecryption,
  proofs: { verify: verifyDecryption, isLasting: false },
  apply: applyPartialDecryption,
  cost: ({ decryption }) => capCostAtBlockLimit(computeDecryptionCheckCost(decryption)),
}

function refuseUnknownTrustee(trustee: Uint8Array): Checked {
  return refuse('unknown-trustee', `the election has no trustee with the key ${toHex(trustee)}`)
}

function checkDecryption(
  { record, ceremony }: ElectionState,
  { trustee, factorProof }: TransactionOf<'partialDecryption'>,
): Checked {
  const { draft, decryptions, mixing } = record
  const trusteeIndex = trusteePlace(draft, trustee)
  if (trusteeIndex === undefined) return refuseUnknownTrustee(trustee)
  if (mixing !== undefined)
    return refuse('decryption-invalid', 'decryptions of mixed ballots are published in parts')

  const owner = ownerOf(draft, ceremony, trusteeIndex)
  if (owner === undefined)
    return refuse(
      'trustee-excluded',
      `${describeTrustee(draft, trusteeIndex)} was left out of the ceremony and has no share`,
    )

  if (decryptions.some((given) => given.owner === owner))
    return refuse(
      'decryption-exists',
      `${describeTrustee(draft, trusteeIndex)} has published its decryption already`,
    )
  if (applies('factorProofs', record) && factorProof === undefined)
    return refuse('decryption-invalid', `of ${describeTrustee(draft, trusteeIndex)}: ${NO_FACTOR_PROOF}`)
  return neededOwners(record, ceremony).includes(owner)
    ? ok(undefined)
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
  const trusteeIndex = trusteePlace(record.draft, transaction.trustee)
  const owner = trusteeIndex === undefined ? undefined : ownerOf(record.draft, ceremony, trusteeIndex)
  if (trusteeIndex === undefined || owner === undefined)
    return refuse('unknown-trustee', `the election has no trustee ${toHex(transaction.trustee)}`)

  const key = computeVerificationKey(record.draft, ceremony, owner)
  const statement = [found.election, found.tally, key]
  if (verifiedFor.get(transaction)?.every((part, i) => part === statement[i])) return ok(undefined)

  const author = describeTrustee(record.draft, trusteeIndex)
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
  return ok(undefined)
}

function applyPartialDecryption(
  election: ElectionState,
  { trustee, decryption, factorProof }: TransactionOf<'partialDecryption'>,
): ApplyResult {
  const { draft } = election.record
  const trusteeIndex = trusteePlace(draft, trustee)
  const owner = trusteeIndex === undefined ? undefined : ownerOf(draft, election.ceremony, trusteeIndex)
  const decoded = decodePartialDecryption(decryption)
  assert(owner !== undefined && decoded.ok, 'a checked decryption is well-formed and from a trustee')

  const payload = payloadHash(
    ownedDecryptionJson(owner, payloadHash(anyDecryptionJson(draft.questions, decoded.value))),
  )
  const decryptions = [...election.record.decryptions, { owner, decryption }]
  const board = nextEvent(election.record.board, 'PartialDecryption', payload).head
  const next = withElectionRecordFields(withFactorProof(election, owner, factorProof), { decryptions, board })
  if (!areDecryptionsComplete(next.record, next.ceremony)) return ok(next)

  assert(next.tally !== undefined, 'an election is decrypted after its tally')
  const partials = decryptions.map((given) => unwrap(decodePartialDecryption(given.decryption)))
  return ok(decryptTallyAndEndElection(next, next.tally, partials))
}
