/** The ids and trackers of ballots (specification 4.17). */
import { toBase64 } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { arithmetic } from '../../crypto/points.ts'
import { ballotPlan, isRecord } from '../batch-verification/batch-plan.ts'
import { anyBallotJson } from '../formats/ballot-json.ts'
import { type AnyBallot, type AnyElection, isHomomorphic } from '../question-types.ts'
import type { EncodedBallot } from './encoded-ballot.ts'

/** A cache of each ballot's id. Ids are needed often, and computing one hashes kilobytes of JSON. */
const ids = new WeakMap<AnyBallot, Uint8Array>()

/**
 * Whether a ballot is an `EncodedBallot`. Avoids `instanceof`, so that web pages need not load that class.
 */
export function isEncoded(ballot: AnyBallot): ballot is EncodedBallot {
  return 'choicePoints' in ballot
}

/**
 * Computes a ballot's id, the 32-byte SHA-256 of its JSON. The Belenios tracker is this id in base64. The id
 * is cached for each ballot object.
 */
export function ballotId(ballot: AnyBallot): Uint8Array {
  if (isEncoded(ballot)) return ballot.id()

  let id = ids.get(ballot)
  if (id === undefined) {
    id = sha256(anyBallotJson(ballot))
    ids.set(ballot, id)
  }
  return id
}

/**
 * Computes the id of a ballot that was decoded from `encoded`. Writing the JSON from these bytes is three
 * times as fast as writing it from the decoded ballot.
 */
export function ballotIdOf(election: AnyElection, ballot: AnyBallot, encoded: Uint8Array): Uint8Array {
  if (!isHomomorphic(election)) return ballotId(ballot)
  const plan = ballotPlan(election)
  if (ids.has(ballot) || !isRecord(plan, encoded)) return ballotId(ballot)

  const id = arithmetic().hashText(plan, encoded)
  ids.set(ballot, id)
  return id
}

export function tracker(id: Uint8Array): string {
  return toBase64(id)
}
