/** Reads from a peer's report whether it has the whole history. It is the peer's own word, so only advice uses it. */
import * as z from 'zod'
import { MIN_LAG_OF_EMPTY } from './limits.ts'

const REPORT = z.object({
  height: z.number(),
  isCatchingUp: z.boolean(),
  history: z.object({ missingBlocks: z.number(), missingElections: z.number() }).optional(),
})

/** Whether a peer still fetches its history, or is so far below this height that it may skip blocks. */
export function lacksHistory(report: unknown, ownHeight: number): boolean {
  const { data } = REPORT.safeParse(report)
  if (data === undefined) return false
  const { missingBlocks = 0, missingElections = 0 } = data.history ?? {}
  return (
    missingBlocks + missingElections > 0 || (data.isCatchingUp && data.height + MIN_LAG_OF_EMPTY <= ownHeight)
  )
}
