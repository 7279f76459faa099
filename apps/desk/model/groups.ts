/**
 * Handles the draft of a poll. In a poll, several groups of voters answer the same questions, and each group
 * has its own election, roll and result. These elections get their ids when the poll is published. From then
 * on, each group has its own folder next to the draft's folder, and `groups.json` lists the ids.
 */

import type { PublicationPlan } from '../../office/acts/draft/plan.ts'
import { loadProofreader, saveProofreader } from '../store/checks.ts'
import type { DraftContent } from '../store/draft.ts'
import { ElectionFolder } from '../store/election.ts'
import type { DeskFolder } from '../store/folder.ts'
import { groupsFile } from '../store/groups.ts'
import { copyLetters } from '../store/letters.ts'
import { readOutline } from './listing.ts'
import type { NetworkCache } from './network-cache.ts'

/**
 * Returns the id of the poll that was published from a draft, or undefined if any of the poll's elections is
 * not on the network. Another administrator cannot publish a poll with this id, because the id is a hash that
 * includes the administrator's key.
 */
export async function fetchPublishedPoll(
  folder: ElectionFolder,
  network: NetworkCache,
): Promise<string | undefined> {
  const { poll } = await groupsFile(folder).read()
  return poll ? (await readOutline(network, poll)).value?.id : undefined
}

/**
 * Returns the ids that were sent to the network: one for each group's election, then the poll's own. The
 * array is empty if nothing was sent.
 */
export async function loadSentGroups(folder: ElectionFolder): Promise<readonly string[]> {
  const { poll, elections } = await groupsFile(folder).read()
  return poll ? [...elections, poll] : elections
}

/**
 * Creates the folder of each group, or the one folder of all ballot papers. Call it before sending the first
 * election, so that the folders exist even if the desk is killed while sending.
 */
export async function createGroupFolders(
  desk: DeskFolder,
  folder: ElectionFolder,
  draft: DraftContent,
  { papers, poll, content, elections }: PublicationPlan,
  publisher: string,
): Promise<void> {
  const createFolder = async (content: DraftContent): Promise<ElectionFolder> => {
    const created = new ElectionFolder(desk, content.uuid)
    await created.progress.set({ publisher })
    await created.draft.change(() => content)
    return created
  }
  if (papers) {
    await createFolder({ ...draft, uuid: papers.id })
    await groupsFile(folder).set({ poll: papers.id })
  }

  if (!poll) return
  const { electorates: _, ...common } = draft
  const proofreader = await loadProofreader(folder)
  for (const { uuid, name } of content.drafts) {
    const group = await createFolder({ ...common, uuid, name })
    await saveProofreader(group, proofreader)
    await copyLetters([folder], group)
  }

  await groupsFile(folder).set({ poll: poll.id, elections })
}
