/** Builds election groups from records, for tests of plans that need no client. */

import { type GroupModel, modelOf } from '../../client/group/model.ts'
import type { ElectionGroup } from '../../client/queries/group.ts'
import type { CertifiedElection } from '../../client/types.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'

/** Returns the model of a group in which all members are selected. Its reads have only their records, and a finished ceremony. */
export function aGroup(
  records: readonly ElectionRecord[],
  kind: ElectionGroup['kind'] = 'papers',
): GroupModel {
  const selected = records.map((record) => ({ record, ceremony: { step: 'done' } }) as CertifiedElection)
  const members = selected.map((read, number) => ({
    number,
    name: read.record.draft.name,
    read,
    corrected: [],
  }))
  const { uuid: id = '', name = '' } = records[0]?.draft ?? {}
  return modelOf<ElectionGroup>({
    id,
    name,
    kind: records.length === 1 ? 'election' : kind,
    members,
    missing: [],
    selected,
  })
}
