/**
 * A cancelled election stays abandoned. No honest trustee decrypts it, before or after the cancellation. Only
 * in protocol version 6 can registrars void a result, and only one with uncertain ballots.
 */
import type { CreateElectionChecker } from '../types.ts'
import { byMinutes } from './proceedings.ts'

export const cancelled: CreateElectionChecker = byMinutes((minutes, proceedings) => {
  let isCounted = false
  let canBeVoided = false
  const fault = (): string | undefined =>
    isCounted && minutes.isCancelled && !(canBeVoided && minutes.hasResult)
      ? 'it is cancelled, and a trustee has worked on its count'
      : undefined
  return {
    change: () => {
      const all = minutes.contest.part === 'electorate' ? proceedings.membersWith(minutes) : [minutes]
      canBeVoided = minutes.isReconciled && all.some(({ isUncertain }) => isUncertain)
      return undefined
    },
    record: ({ phase }) =>
      minutes.isCancelled && phase !== 'abandoned' ? `it is cancelled, and in phase ${phase}` : fault(),
    count: () => {
      isCounted = true
      return fault()
    },
  }
})
