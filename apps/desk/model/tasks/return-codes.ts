/** What the tasks need to know about return codes, which clerks and voters call check numbers. */

import type { CertifiedMember, MemberWithCeremony } from '../../../../client/group/member.ts'
import { offerOf } from '../../../office/acts/offer.ts'
import {
  checkReturnKey,
  findFixedMaker,
  isFixedMaker,
  needsReturnKey,
} from '../../../office/acts/roll/checks.ts'
import type { GroupSelection } from '../../../office/network/queries/selection.ts'
import type { ElectionSnapshot } from './task.ts'

/** Whether the published election has return codes. */
export function hasDigits({ slowest }: GroupSelection): boolean {
  return slowest?.terms.returnCodes === true
}

/** Whether this clerk is the one registrar who makes the codes of an election with return codes. */
export function printsDigits({ slowest, registrar }: ElectionSnapshot): boolean {
  return slowest?.terms.returnCodes === true && isFixedMaker(slowest, registrar)
}

/** Returns the election, or its ballot papers, if they still need the key of their return codes. */
export function withoutReturnKey({ single, members }: ElectionSnapshot): readonly MemberWithCeremony[] {
  // A corrected ballot paper has codes and tasks of its own.
  return members.filter((member) => (single || !member.corrects) && needsReturnKey(member))
}

/** Whether only the key of the return codes is missing, so that the printer can send it now. */
export function isReturnKeyDue(snapshot: ElectionSnapshot): boolean {
  const selected = withoutReturnKey(snapshot) as readonly CertifiedMember[]
  const registrar = selected[0] && findFixedMaker(selected[0])
  return registrar !== undefined && offerOf(() => checkReturnKey({ selected }, { registrar })).ok
}
