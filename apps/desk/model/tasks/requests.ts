/** The tasks of signing a change, and the follow-ups of acts that are made. */

import { companionOf } from '../../../../core/ledger/index.ts'
import { requestsOf, type SignatureRequest, unfinishedMove } from '../../../office/reading/chain/requests.ts'
import { recordsOf } from '../members.ts'
import { done, isRegistrar, requestsIn, type Situation, signing, type TaskStatus, todo } from './task.ts'

/** Returns one task for each change or follow-up, even if it concerns several ballot papers. */
export function requestTasks(situation: Situation): readonly TaskStatus[] {
  const tasks = new Map<string, TaskStatus>()
  for (const request of requestsIn(situation)) {
    const task = taskOf(request, situation)
    const key = `${task?.id} ${groupOf(request, situation)}`
    if (task !== undefined && tasks.get(key)?.state !== 'todo') tasks.set(key, task)
  }
  const request = isRegistrar(situation) && unfinishedMove(recordsOf(situation), situation.now)
  return [...tasks.values(), ...(request ? [{ ...todo('finish-move'), request }] : [])]
}

/** Returns an id that the requests of one task share. One spare letter has a request on each ballot paper. */
export function groupOf({ id }: SignatureRequest, { files }: Situation): string {
  return files.spareLetters?.get(id)?.requests[0] ?? id
}

function taskOf(request: SignatureRequest, situation: Situation): TaskStatus | undefined {
  const { kind, id, record, missing, follows } = request
  const { files, upcoming = [], now } = situation
  if (missing > 0)
    return kind === 'change' || kind === 'unstrike' ? signing('requests', [request], situation) : undefined
  if (follows === undefined || (!isRegistrar(situation) && !files.hasDraft)) return undefined
  if (files.spareLetters?.get(id)?.state === 'void') return undefined
  // While registrars sign a corrected copy, voters need no message. The accepted copy brings its own.
  const copies = upcoming.filter((one) => companionOf(one).corrects === record.draft.uuid)
  if (follows === 'tell-voters' && requestsOf(copies, now).some((one) => one.signed.length > 0))
    return undefined
  return { ...(files.followedUp?.[record.draft.uuid]?.includes(id) ? done(follows) : todo(follows)), request }
}
