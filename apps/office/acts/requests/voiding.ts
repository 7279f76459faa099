/**
 * Decides whether registrars may void a result. The ledger asks only for an uncertain ballot, because it
 * knows no verdicts. Registrars have seen the figures by then, so plans also ask for a withheld verdict.
 */
import { haveSameQuestions } from '../../../../client/queries/same-questions.ts'
import { canResultBeVoided } from '../../../../core/ledger/paper/uncertain.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { isVerdictUncertain } from '../../network/queries/uncertain-verdict.ts'
import { rejectionError } from './requests.ts'

/** Returns the elections whose verdict depends on uncertain ballots. Give all electorates of a poll. */
export function voidableAmong(records: readonly ElectionRecord[]): readonly ElectionRecord[] {
  const isPoll = records.some(({ ending }) => ending?.electorates !== undefined)
  return (isPoll ? [records] : records.map((record) => [record]))
    .filter((contest) =>
      contest.every((record) => canResultBeVoided(record) || hasEndedWithoutResult(record)),
    )
    .filter(
      (contest) =>
        contest.some(canResultBeVoided) && haveSameQuestions(contest) && isVerdictUncertain(contest),
    )
    .flatMap((contest) => contest.filter(canResultBeVoided))
}

/** Fails if cancelling `cancelled` would void a verdict that stands. `poll` has all their electorates. */
export function requireVoidable(cancelled: readonly ElectionRecord[], poll: readonly ElectionRecord[]): void {
  const counted = cancelled.filter(canResultBeVoided)
  const voidable = counted.length > 0 ? voidableAmong(poll) : []
  const standing = counted.find((record) => !voidable.includes(record))
  if (standing !== undefined)
    throw rejectionError(
      standing,
      'the ballots are counted, and no verdict is withheld for uncertain ballots',
    )
}
