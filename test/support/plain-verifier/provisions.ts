/** Reads the provisions of a draft ("The companion"). */
import type { PlainRecord } from './record.ts'

interface Provisions {
  readonly oneBallot?: true
  readonly returnCodes?: true
  readonly closing?: { readonly reopenMs: number; readonly leastVoters: number }
  readonly paper?: boolean
  readonly release?: true
  readonly releaseMs?: number
  readonly leastBallots?: number
  readonly maker?: true
  readonly reconcile?: true
}

export function provisionsOf({ annex }: PlainRecord): Provisions {
  return JSON.parse(annex?.[0]?.companion[0]?.text ?? '{}').provisions ?? {}
}
