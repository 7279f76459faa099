/**
 * Encodes and decodes the compact form of ballots with answers of any type. A ballot with only homomorphic
 * answers is encoded by `ballot-ssz.ts`. Any other ballot is encoded as its JSON. The first byte tells the
 * two forms apart. The larger size of JSON is acceptable, because such ballots are rare, and a ranking takes
 * only 700 bytes.
 */

import { fromUtf8, utf8 } from '../../base/bytes.ts'
import { type CodedError, type Result, refuse } from '../../base/result.ts'
import { MAX_BALLOT_BYTES } from '../limits.ts'
import { type AnyBallot, isHomomorphicBallot } from '../question-types.ts'
import { anyBallotJson, parseAnyBallot } from './ballot-json.ts'
import { decodeBallot, encodeBallot } from './ballot-ssz.ts'

/**
 * The first byte of a JSON object, "{". A ballot's SSZ form never starts with this byte, because it starts
 * with the length of its fixed part (136).
 */
const BRACE = 0x7b

export function encodeAnyBallot(ballot: AnyBallot): Uint8Array {
  return isHomomorphicBallot(ballot) ? encodeBallot(ballot) : utf8(anyBallotJson(ballot))
}

/** Whether these bytes have the JSON form, which ballots with lists, rankings or grades use. */
export function isJsonBallot(bytes: Uint8Array): boolean {
  return bytes[0] === BRACE
}

/**
 * Decodes a ballot, and refuses any encoding except the one that `encodeAnyBallot` writes. Points and proofs
 * are not verified. Never throws. The bytes must not change afterwards.
 */
export function decodeAnyBallot(bytes: Uint8Array): Result<AnyBallot, CodedError<'ballot-malformed'>> {
  if (!isJsonBallot(bytes)) return decodeBallot(bytes)
  if (bytes.length > MAX_BALLOT_BYTES)
    return refuse('ballot-malformed', `${bytes.length} bytes, at most ${MAX_BALLOT_BYTES}`)
  const json = fromUtf8(bytes)
  if (json === undefined) return refuse('ballot-malformed', 'not UTF-8')
  const ballot = parseAnyBallot(json)
  return ballot.ok && isHomomorphicBallot(ballot.value)
    ? refuse('ballot-malformed', 'a ballot without lists and numbers has another compact form')
    : ballot
}
