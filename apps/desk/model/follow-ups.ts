/** Keeps track of what clerks must do after an act: hand out a spare letter, or tell the voters. */
import { requestsOf } from '../../office/requests/requests.ts'
import { followUpsFile } from '../store/follow-ups.ts'
import type { Desk } from './desk.ts'
import type { Published } from './members.ts'
import { spareLettersOf } from './spares.ts'
import { groupOf } from './tasks/requests.ts'
import { type DeskFiles, requestsIn, type Situation } from './tasks/task.ts'

export async function readFollowUps(
  { folder, now }: Desk,
  election: Published,
): Promise<Pick<DeskFiles, 'followedUp' | 'spareLetters'>> {
  const followedUp: Record<string, readonly string[]> = {}
  let needsNames = false
  for (const { record } of election.members) {
    const { done } = await followUpsFile(folder, record.draft.uuid).read()
    followedUp[record.draft.uuid] = done
    needsNames ||= requestsOf([record], now).some(
      (one) => one.follows === 'spare-letter' && !done.includes(one.id),
    )
  }
  // A damaged register must not hide the task. The page of the spare codes reports the fault.
  const spareLetters = needsNames ? await spareLettersOf(election).catch(() => undefined) : undefined
  return { followedUp, spareLetters }
}

/** Marks a follow-up as done at this desk. Ignores an act that is not made yet. */
export async function finishFollowUp({ folder }: Desk, situation: Situation, group: string): Promise<void> {
  const made = requestsIn(situation).filter((one) => one.missing === 0 && groupOf(one, situation) === group)
  for (const { id, record } of made)
    await followUpsFile(folder, record.draft.uuid).change((file) => ({ ...file, done: [...file.done, id] }))
}
