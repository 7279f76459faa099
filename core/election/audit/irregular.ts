/**
 * Judges the decrypted rankings and grades that no honest device would have written. Without proofs of the
 * decryption, a trustee may have put each of them in the place of a true ballot. So they are uncertain ballots:
 * the other ballots must elect the same winners, whatever these ones said.
 */

import { toHex } from '../../base/bytes.ts'
import { getOrInsert } from '../../base/collections.ts'
import { POINT_BYTES } from '../../crypto/group.ts'
import { countBallots } from '../counting/count.ts'
import { testMargin } from '../counting/margins.ts'
import type { NumbersBallot } from '../counting/types.ts'
import { isEncodedNumbers } from '../numbers/encode-points.ts'
import { decodeNumbers } from '../numbers/points.ts'
import { statedMethod } from '../numbers/stated-method.ts'
import { type AnyElection, isNumbers, type NumbersQuestion } from '../question-types.ts'
import { splitDescription } from '../rules/companion.ts'
import type { AuditChecklist } from './checklist.ts'

/** Counts the irregular ballots in the decrypted points, and fails A16 if they could change a verdict. */
export function auditIrregular(
  { questions, description }: AnyElection,
  points: readonly Uint8Array[],
  checklist: AuditChecklist,
): number {
  // With a companion, the verdict can depend on more than the archive. Such an election always has proofs.
  const hasCompanion = splitDescription(description).hash !== undefined

  let total = 0
  for (const [i, question] of questions.entries()) {
    if (!isNumbers(question)) continue
    const regular = readRegular(points[i]!, question.answers.length)
    const irregular = points[i]!.length / POINT_BYTES - regular.length
    total += irregular
    if (irregular > 0 && (hasCompanion || !keepsWinners(question, regular, irregular)))
      checklist.fail(
        'A16',
        `question ${i + 1}: ${describeIrregular(irregular)}. They could change the verdict, so there is none. ` +
          'Only the proofs of the decryptions (.proofs) can show that no trustee has forged them',
      )
  }

  const stands = total === 0 ? '' : '; whatever these ballots said, the winners stay the same'
  checklist.note('A16', `${describeIrregular(total)}${stands}`)
  return total
}

function describeIrregular(count: number): string {
  return `decrypted rankings or grades that no honest device would have written: ${count}`
}

function readRegular(points: Uint8Array, answers: number): readonly NumbersBallot[] {
  const known = new Map<string, boolean>()
  const ballots: NumbersBallot[] = []
  for (let at = 0; at < points.length; at += POINT_BYTES) {
    const point = points.subarray(at, at + POINT_BYTES)
    const isRegular = getOrInsert(known, toHex(point), () => isEncodedNumbers(point, answers))
    if (isRegular) ballots.push(decodeNumbers(point, answers))
  }
  return ballots
}

/** Whether no further ballots of this number can change the winners. False if the method is unknown. */
function keepsWinners(question: NumbersQuestion, ballots: readonly NumbersBallot[], tooFew: number): boolean {
  const stated = statedMethod(question)
  if (stated === undefined) return false
  const outcome = countBallots(stated.method, ballots, stated.settings)
  return testMargin({ ...stated, outcome }, ballots, { tooMany: 0, tooFew }) === 'firm'
}
