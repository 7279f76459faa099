/** Builds the Belenios election that a draft and its key define. */

import { equalBytes } from '../../base/bytes.ts'
import { present } from '../../base/present.ts'
import type { Point } from '../../crypto/group.ts'
import { decodePoint } from '../../crypto/points.ts'
import { createAnyElection } from '../../election/formats/election-json.ts'
import type { AnyElection } from '../../election/question-types.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'

export function createElectionWithKey(draft: ElectionDraft, publicKey: Point): AnyElection {
  return createAnyElection(
    present({
      description: draft.description,
      name: draft.name,
      publicKey,
      questions: draft.questions,
      uuid: draft.uuid,
      administrator: draft.administratorName,
      credentialAuthority: draft.credentialAuthorityName,
    }),
  )
}

/**
 * Caches Belenios elections. The draft serves as the key, because all versions of an election's record share
 * the same draft object.
 */
const electionsByDraft = new WeakMap<ElectionDraft, AnyElection>()

/**
 * Returns the Belenios election of a record. Returns undefined before the phase `frozen`, or if the record is
 * inconsistent.
 */
export function electionOf(record: ElectionRecord): AnyElection | undefined {
  const { draft, electionKey, electionHash } = record
  if (electionHash === undefined || electionKey === undefined) return undefined
  const cached = electionsByDraft.get(draft)
  if (cached !== undefined && equalBytes(cached.hash, electionHash)) return cached
  const key = decodePoint(electionKey)
  if (!key.ok || key.value.is0()) return undefined
  const election = createElectionWithKey(draft, key.value)
  if (!equalBytes(election.hash, electionHash)) return undefined

  electionsByDraft.set(draft, election)
  return election
}
