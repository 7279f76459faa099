/**
 * The closing stays within the draft's range, and registrars get their time to reopen after a standstill. No
 * count begins while another electorate or ballot paper can get ballots.
 */
import type { PlanChange } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker } from '../types.ts'
import type { Minutes } from './minutes.ts'
import { byMinutes } from './proceedings.ts'

export const closing: CreateElectionChecker = byMinutes((minutes, proceedings) => {
  let isCounted = false
  return {
    transaction: ({ kind }) =>
      kind === 'ballot' && !minutes.isVotingAt(minutes.time)
        ? 'it has taken a ballot while closed'
        : undefined,
    change: (change) => changeFault(minutes, change),
    record: ({ phase, course, draft }) => {
      const { time, closing, reopenUntil } = minutes
      if ((course?.closesAt ?? draft.closesAt) !== closing) return 'the record has another closing'
      if (!['sorting', 'decrypting', 'tallied'].includes(phase)) return undefined
      // From protocol version 5 on, a release ends this wait, and `release` judges that.
      if (!isCounted && !minutes.hasEnding && time < reopenUntil)
        return 'the count has begun while registrars may still reopen it'
      isCounted = true
      const voting = proceedings
        .membersWith(minutes)
        .find((one) => !one.contest.original && one.isVotingAt(time))
      return voting && `the count has begun, and ${voting.contest.draft.uuid} still takes ballots`
    },
  }
})

function changeFault(minutes: Minutes, change: PlanChange): string | undefined {
  const { provisions, contest, counting, time } = minutes
  const isForClosed = minutes.hasEnding
    ? change.kind !== 'close' && change.kind !== 'open' && !(minutes.isReconciled && 'spare' in change)
    : ['cancel', 'move', 'close'].includes(change.kind)
  if (time >= minutes.closing && !isForClosed) return `"${change.kind}" was made after the voting had ended`
  if (change.kind !== 'cancel' && minutes.hasCountBegun) return `"${change.kind}" was made during the count`
  const to = minutes.closingAfter(change)
  if (to === minutes.closing || provisions.closing === undefined) return undefined
  const { earliest, latest, leastVoters } = provisions.closing
  if (to < earliest || to > latest || to <= time) return 'the closing has moved out of its range'
  const isEarly = to < Math.min(minutes.closing, contest.draft.closesAt)
  return isEarly && counting.length < leastVoters
    ? `it closes early with ${counting.length} ballots`
    : undefined
}
