/** What is wrong with a ballot that has answers to questions of any type. */
import type { Refusal } from '../../base/index.ts'
import type { BallotRefusalCode } from '../types.ts'

export type BallotProblem = Refusal<BallotRefusalCode>

export const NO_POINT: BallotProblem = {
  code: 'point-malformed',
  detail: 'a ciphertext has no valid points',
}
