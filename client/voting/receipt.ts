/**
 * Creates and verifies receipts. A receipt is a file that proves that a voter's ballot is on an election's
 * board in this network. It can be verified offline with the genesis file. It contains no secret and none of
 * the voter's answers. It does link a public credential to a tracker, but so does the board.
 *
 * A receipt is one line of canonical JSON. Its keys are, in this order: psephos ("receipt"), version (2),
 * network, election, tracker, credential, and the keys listed in certified-part.ts. Hashes and public keys
 * are hexadecimal, except the tracker, which is base64 as in Belenios. In a practice network, the first value
 * is "practice-receipt".
 *
 * The verifier checks every byte of a receipt. A receipt itself contains no whitespace, so the verifier
 * ignores any spaces and line breaks that copying has added.
 */

import { equalBytes, toHex } from '../../core/base/bytes.ts'
import { ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { tracker } from '../../core/election/ballots/tracker.ts'
import { decodeJson, literalShape, objectShape, textShape } from '../../core/election/formats/json.ts'
import { base64HashShape, hashShape } from '../../core/election/formats/json-values.ts'
import { MAX_UUID_LENGTH } from '../../core/ledger/limits.ts'
import { hasEndedWithoutResult } from '../../core/ledger/record/status.ts'
import { checkpointHeadOrGenesis } from '../light/checkpoint.ts'
import type { HeaderProof } from '../light/verify-sequential.ts'
import { RECEIPT_CHARACTERS_MAX } from '../limits.ts'
import { withoutBlanks } from '../queries/ballot-name.ts'
import type { ProvedBallot } from '../queries/certified-reads.ts'
import type { TrustRoot, VerifiedReceipt } from '../types.ts'
import {
  CERTIFIED_PART,
  type CertifiedPartRejection,
  certifiedPart,
  verifyCertifiedPart,
} from './certified-part.ts'

const FIELDS = {
  version: literalShape(2),
  network: hashShape,
  election: textShape(MAX_UUID_LENGTH),
  tracker: base64HashShape,
  credential: hashShape,
  ...CERTIFIED_PART,
}

function kindIn({ genesis }: TrustRoot): string {
  return genesis.practice ? 'practice-receipt' : 'receipt'
}

const receiptShape = (trust: TrustRoot) => objectShape({ psephos: literalShape(kindIn(trust)), ...FIELDS })

/**
 * Creates a receipt from a peer's verified response about a ballot and its credential. Returns undefined if
 * that response does not prove that the ballot is on the board.
 */
export function createReceipt(
  uuid: string,
  proved: Pick<ProvedBallot, 'head' | 'proof'>,
  headerProof: HeaderProof,
  trust: TrustRoot,
): string | undefined {
  const { onBoard, counting } = proved.proof
  if (onBoard === undefined || counting === undefined) return undefined

  const json = receiptShape(trust).write({
    psephos: kindIn(trust),
    version: 2,
    network: trust.networkId,
    election: uuid,
    tracker: onBoard.ballotId,
    credential: counting.entry.credential,
    ...certifiedPart(proved, headerProof, trust),
  })
  return `${json}\n`
}

/** Verifies a receipt offline, against a genesis file and any checkpoint. */
export function verifyReceipt(
  json: string,
  trust: TrustRoot,
): Result<VerifiedReceipt, CertifiedPartRejection<'receipt-malformed'>> {
  // Skip removing whitespace from an overlong text; `decodeJson` refuses it.
  const text = json.length > RECEIPT_CHARACTERS_MAX + 1 ? json : withoutBlanks(json)
  const file = decodeJson(receiptShape(trust), text, RECEIPT_CHARACTERS_MAX)
  if (!file.ok) return refusePart('receipt-malformed', 'this is not a complete receipt', file)

  const { network, election: uuid, tracker: ballotId, credential } = file.value
  if (!equalBytes(network, trust.networkId))
    return refuse('wrong-network', `the receipt is of network ${toHex(network)}, the genesis file of another`)

  const verified = verifyCertifiedPart(file.value, { uuid, ballotId, credential }, trust, 'receipt-malformed')
  if (!verified.ok) return verified
  const { election, onBoard, counting } = verified.value.standing
  if (onBoard === undefined || counting === undefined)
    return refuse('bad-proof', 'it does not prove that the ballot is on the board')

  const { height, time } = verified.value.header
  const { weight } = counting.entry
  const counts =
    !hasEndedWithoutResult(election) &&
    !election.reconciliation?.sealed &&
    equalBytes(counting.ballotId, ballotId)
  const age = height < checkpointHeadOrGenesis(trust).height && { isOld: true as const }
  return ok({ election: uuid, tracker: tracker(ballotId), credential, weight, height, time, counts, ...age })
}
