/** Bridges the pages that do not read the table of offers yet. */

import type { Member } from '../../../../client/group/member.ts'
import { modelOf } from '../../../../client/group/model.ts'
import type { ElectionGroup } from '../../../../client/queries/group.ts'
import { findOffer } from '../../../office/acts/offers.ts'
import type { ChangeAct } from '../../../office/acts/requests/changes.ts'
import type { ElectionSnapshot } from '../tasks/task.ts'
export function selectSubjects(
  act: ChangeAct,
  group: ElectionGroup,
  snapshot: ElectionSnapshot,
): readonly Member[] {
  const offer = findOffer(act, modelOf(group), snapshot)
  return offer.ok ? offer.value.members : []
}
