/** The tasks of a disposal. None exists until a registrar asks for one. */

import { mayHold } from '../../../office/acts/disposal/hold.ts'
import {
  done,
  type ElectionSnapshot,
  jointMembers,
  requestsIn,
  signing,
  type TaskRule,
  todo,
} from './task.ts'

/** Returns the offices in which this desk's keys can hold the vote. */
export function listHolderOffices(snapshot: ElectionSnapshot): readonly ('registrar' | 'administrator')[] {
  return (['registrar', 'administrator'] as const).filter((office) => {
    const key = office === 'registrar' && snapshot.isRemoved ? undefined : snapshot[office]
    return key !== undefined && jointMembers(snapshot).some((member) => mayHold(member, office, key))
  })
}

/** A scheduled disposal stays in sight of every officer, because each of them can stop it. */
export const disposal: TaskRule = (snapshot) => {
  const members = jointMembers(snapshot)
  if (listHolderOffices(snapshot).length === 0) return undefined
  if (members.some(({ isDisposed }) => isDisposed)) return done('disposal')
  if (members.some(({ isDisposalScheduled }) => isDisposalScheduled)) return todo('disposal-due')
  const requests = requestsIn(snapshot, 'dispose')
  return requests.length > 0 ? signing('disposal', requests, snapshot) : undefined
}
