import { sha256Hex } from '../../../../../core/crypto/hash.ts'
import { isUuid } from '../../../../../core/election/setup/election.ts'
import type { Trick } from './trick.ts'

const markAt = (place: number): string => sha256Hex(`psephos mark of point ${place}`)

/**
 * The first point of a choice whose mark in `core/election/batch-verification/batch-plan.ts` is also a uuid.
 */
const PLACE = Array.from({ length: 500 }, (_, i) => i + 2).find((place) => isUuid(markAt(place)))!
const ANSWERS = Array.from({ length: PLACE >> 1 }, (_, i) => `Candidate ${i + 1}`)

export const markAsUuid: Trick = {
  describe: 'gives the election a uuid that equals a placeholder of the batch verifier',
  roles: ['administrator'],
  needs: { kind: ['plain'], trustees: ['two mandatory'] },
  weight: 0.3,
  draft: {
    uuid: markAt(PLACE),
    questions: [{ question: 'Who?', answers: ANSWERS, blank: false, min: 1, max: 1 }],
  },
  play: ({ tried }) => {
    tried()
    return {}
  },
}
