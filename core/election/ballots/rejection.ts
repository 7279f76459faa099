/** Builds the errors that say why a ballot is refused. */
import { MALFORMED_POINT, type PointValidity } from '../../crypto/point-validity.ts'
import type { BallotRefusal, BallotRefusalCode, Place } from '../types.ts'

/** Refuses a ballot, and names the place of its fault. */
export function refuseBallot(
  code: BallotRefusalCode,
  detail: string,
  place: Place = {},
): { readonly ok: false; readonly error: BallotRefusal } {
  const location = formatPlace(place)
  return { ok: false, error: { code, detail: location === '' ? detail : `${location}: ${detail}`, place } }
}

/** Names a place in a ballot, such as "question 1, choice 2, individual". */
export function formatPlace({
  question,
  choice,
  proof,
}: Omit<Place, 'proof'> & { readonly proof?: string | undefined }): string {
  const words = [
    question !== undefined && `question ${question + 1}`,
    choice !== undefined && `choice ${choice + 1}`,
    proof,
  ]
  return words.filter(Boolean).join(', ')
}

/**
 * Describes a fault in an answer with lists, rankings or grades, or an answer of the wrong type. Only
 * `detail` names the question. `place` stays empty for compatibility with released versions, which return
 * these refusals without a place.
 */
export function describeAnswerFault(
  question: number,
  code: BallotRefusalCode,
  detail: string,
): BallotRefusal {
  return { code, detail: `question ${question + 1}: ${detail}`, place: {} }
}

/** Describes an invalid point in an answer with lists, rankings or grades. */
export function describePointFault(question: number): BallotRefusal {
  return describeAnswerFault(question, 'point-malformed', 'a ciphertext has no valid points')
}

export function pointCode(validity: PointValidity): BallotRefusalCode {
  return validity === MALFORMED_POINT ? 'point-malformed' : 'point-outside-subgroup'
}
