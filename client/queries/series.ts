// OLD-91: use `client.group(id)` or `readGroup`.
import type { ElectionSeries } from '../../core/election/rules/index.ts'
import { isSeriesId } from '../../core/ledger/index.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import { type ElectionGroup, type GroupSource, readGroup } from './group.ts'

export type CertifiedSeries = ElectionGroup & { readonly series: ElectionSeries }

export async function readSeries(election: GroupSource['election'], id: string): Promise<CertifiedSeries> {
  const source = { election, networkId: new Uint8Array(), position: async () => undefined }
  const group = isSeriesId(id) ? await unlessUnknown(readGroup(source, id)) : undefined
  if (group?.series !== undefined) return { ...group, series: group.series }
  throw new PsephosError('unknown-election', `there is no series ${id.slice(0, 64)}`)
}
