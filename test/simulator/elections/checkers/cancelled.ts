/** A cancelled election stays abandoned. No honest trustee decrypts it, before or after the cancellation. */
import type { CreateChecker } from '../types.ts'
import { byMinutes } from './proceedings.ts'

export const cancelled: CreateChecker = byMinutes((minutes) => {
  let isCounted = false
  const fault = (): string | undefined =>
    isCounted && minutes.isCancelled ? 'it is cancelled, and a trustee has worked on its count' : undefined
  return {
    record: ({ phase }) =>
      minutes.isCancelled && phase !== 'abandoned' ? `it is cancelled, and in phase ${phase}` : fault(),
    count: () => {
      isCounted = true
      return fault()
    },
  }
})
