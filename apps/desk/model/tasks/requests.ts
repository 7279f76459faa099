import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { MadeChange } from '../../../../core/ledger/types.ts'
import { findHeldUpPapers } from '../../../office/acts/release/short-papers.ts'
import { beginsCorrection } from '../../../office/acts/requests/announcement.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { requestId } from '../../../office/network/queries/request-status.ts'
import type { SignatureRequest } from '../../../office/network/queries/requests.ts'
import {
  doneIf,
  type ElectionSnapshot,
  isRegistrar,
  requestsIn,
  signing,
  type TaskStatus,
  todo,
} from './task.ts'

/** Returns one task for each change or follow-up, even if it concerns several ballot papers. */
export function requestTasks(snapshot: ElectionSnapshot): readonly TaskStatus[] {
  const tasks = new Map<string, TaskStatus>()
  for (const request of requestsIn(snapshot)) {
    const task = taskOf(request, snapshot)
    const key = `${task?.id} ${groupOf(request, snapshot)}`
    if (task !== undefined && tasks.get(key)?.state !== 'todo') tasks.set(key, task)
  }

  const lags = isRegistrar(snapshot) && snapshot.files.lagging?.[0] !== undefined
  return compact([...tasks.values(), lags && todo('finish-change')])
}

/** Returns an id that the requests of one task share. One spare letter has a request on each ballot paper. */
export function groupOf(request: SignatureRequest, snapshot: ElectionSnapshot): string {
  const { id, waiting } = request
  if (waiting?.whole !== undefined) return toHex(waiting.whole.id)
  return snapshot.files.spareLetters?.get(id)?.requests[0] ?? firstAlike(request, snapshot.members) ?? id
}

/** Finds a made change of a voter on the first paper that has it. Its parts share their block and their reason. */
function firstAlike({ member, asked }: SignatureRequest, papers: readonly Member[]): string | undefined {
  const made = member.changes.find(({ request }) => request === asked)
  if (made === undefined || !('spare' in made.request.change || 'credential' in made.request.change))
    return undefined

  const markOf = ({ time, request }: MadeChange): string =>
    [time, request.change.kind, request.expiresAt, request.reason].join()
  const alikeIn = (paper: Member) => paper.changes.filter((change) => markOf(change) === markOf(made))
  const index = alikeIn(member).indexOf(made)
  const first = papers.map((paper) => alikeIn(paper)[index]).find(Boolean)
  return first && requestId(first.request)
}

/** Whether a waiting request cancels exactly the ballot papers that hold up the others, and announces no copy. */
export function leavesOutPapers(
  { member, asked, waiting }: SignatureRequest,
  group: GroupModel | undefined,
): boolean {
  if (waiting === undefined || asked?.change.kind !== 'cancel' || beginsCorrection(asked)) return false
  const short = uuidsOf(findHeldUpPapers(group)?.short ?? [])
  return short.includes(member.uuid) && waiting.whole?.elections === short.length
}

function taskOf(request: SignatureRequest, snapshot: ElectionSnapshot): TaskStatus | undefined {
  const { kind, id, member, missing, follows } = request
  const { files } = snapshot
  if (leavesOutPapers(request, snapshot.joint)) return signing('count-others', [request], snapshot)
  if (missing > 0)
    return kind === 'change' || kind === 'unstrike' ? signing('requests', [request], snapshot) : undefined
  if (follows === undefined || (!isRegistrar(snapshot) && !files.hasDraft)) return undefined
  if (files.spareLetters?.get(id)?.state === 'void') return undefined
  if (kind === 'roll' && files.unnoticed?.includes(member.uuid)) return undefined
  return { ...doneIf(follows, files.followedUp?.[member.uuid]?.includes(id)), request }
}
