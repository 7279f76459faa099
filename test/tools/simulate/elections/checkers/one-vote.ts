/** No order of replacing, striking and voting gives a person a second vote, or a heavier one. */
import type { PlanChange } from '../../../../../core/ledger/types.ts'
import type { CreateElectionChecker } from '../types.ts'
import { hex } from './chain.ts'
import type { Minutes } from './minutes.ts'
import { byMinutes } from './proceedings.ts'

export const oneVote: CreateElectionChecker = byMinutes((minutes) => ({
  transaction: (transaction) => {
    if (transaction.kind !== 'ballot') return undefined
    const { credential } = transaction.ballot
    const fault = minutes.faultOf(credential)
    if (fault !== undefined) return `the board has a ballot with ${fault}`
    const { name, ballot } = minutes.holders.get(hex(credential))!
    return minutes.provisions.oneBallot && ballot && `${name} has voted again, although the draft forbids it`
  },
  change: (change) => changeFault(minutes, change),
  record: ({ voted, votedWeight }) => {
    const counting = minutes.inTally
    const weight = counting.reduce((sum, voter) => sum + voter.weight, 0n)
    return voted === counting.length && votedWeight === weight
      ? undefined
      : `${voted} ballots of weight ${votedWeight} count, and ${counting.length} of weight ${weight} should`
  },
}))

function changeFault(minutes: Minutes, change: PlanChange): string | undefined {
  const fault = 'credential' in change ? minutes.faultOf(change.credential) : undefined
  if (fault !== undefined) return `"${change.kind}" was made for ${fault}`
  if (!('spare' in change)) return undefined
  if (minutes.holders.has(hex(change.spare))) return 'a code was given out twice'
  if (change.kind === 'add')
    return [...minutes.holders.values()].some(({ name }) => name === hex(change.person))
      ? 'a person was added twice'
      : undefined
  return minutes.weightOf(change.spare) === minutes.weightOf(change.credential)
    ? undefined
    : 'a voter has got a code of another weight'
}
