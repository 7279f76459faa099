/**
 * From protocol version 5 on, a poll or series is one election. The counts of its closed members begin in one
 * block. The electorates of a poll, and their copies, have the same withdrawals and the same declaration.
 */
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker } from '../types.ts'
import { electionIn } from './chain.ts'
import { textOf } from './minutes.ts'
import { byMinutes } from './proceedings.ts'

export const together: CreateElectionChecker = byMinutes(
  (minutes, proceedings) => ({
    record: (record, final) => {
      const members = proceedings.membersWith(minutes)
      if (!members.includes(minutes) || record.phase === 'abandoned') return undefined
      const others = members
        .flatMap(({ contest }) => electionIn(final, contest.draft.uuid)?.record ?? [])
        .filter(({ phase }) => phase !== 'abandoned')
      const closed = others.find(({ course }) => course?.heldUntil !== undefined)
      if (closed !== undefined && record.ending?.count?.begunAt === final.time)
        return `its count has begun without that of ${closed.draft.uuid}`
      const odd = others.find((other) => commonTo(other) !== commonTo(record))
      return odd && minutes.contest.part === 'electorate'
        ? `${odd.draft.uuid} has other withdrawals or another declaration`
        : undefined
    },
  }),
  'hasEndings',
)

function commonTo({ changes, ending }: ElectionRecord): string {
  const own = (changes?.made ?? []).map(({ request }) => request.change)
  const withdrawals = [...(ending?.withdrawals ?? []), ...own.filter((change) => change.kind === 'withdraw')]
  return textOf([withdrawals.map(({ answer }) => answer), ending?.declaration?.lots])
}
