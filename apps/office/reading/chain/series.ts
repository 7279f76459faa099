// OLD-91: use `client.group(id)` and `allRecords`.
import { allRecords, type Client, type ElectionGroup } from '../../../../client/index.ts'
import type { ElectionRecord } from '../../../../core/ledger/index.ts'

export async function wholeSeries(
  client: Client,
  id: string,
): Promise<(ElectionGroup & { readonly records: readonly ElectionRecord[] }) | undefined> {
  const group = await client.group(id)
  return group.series && { ...group, records: allRecords(group) }
}
