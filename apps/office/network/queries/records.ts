/** Picks the records of elections out of what holds them. */
import type { ElectionRecord } from '../../../../core/ledger/index.ts'

export function recordsIn(holders: readonly { readonly record: ElectionRecord }[] = []): ElectionRecord[] {
  return holders.map(({ record }) => record)
}

export function uuidsOf(records: readonly Pick<ElectionRecord, 'draft'>[]): string[] {
  return records.map(({ draft }) => draft.uuid)
}
