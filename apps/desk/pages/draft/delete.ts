/** The page that deletes an unpublished draft with all its files. It first shows what will be lost. */

import { userText } from '../../../office/base/format/html.ts'
import { folderOf } from '../../model/desk.ts'
import { deleteDraft, isSent } from '../../model/draft-editing.ts'
import { loadSentGroups } from '../../model/groups.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { electionPage } from '../elections/election-page.ts'
import { actions, countedLines, facts, paragraph } from '../frame/components.ts'
import { button, electionForm } from '../frame/fields.ts'
import { messageScreen } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, linkTo } from '../page.ts'
import { sideButton } from '../parts.ts'
import { findPollDraft } from './source.ts'

const QUESTIONS_SHOWN = 10

export const deleteDraftPage: DeskPage = electionPage({
  path: 'delete-draft',
  readsAnew: true,
  show,
  submit: async (request, election) => {
    if (!(await isDeletable(request, election))) return undefined
    await deleteDraft(request.folder, election.folder, await loadSentGroups(election.folder))
    return { goTo: 'elections' }
  },
})

/** Whether the draft is certainly unpublished. The folder of a published election has its voting codes. */
async function isDeletable(request: DeskPageRequest, election: DeskElection): Promise<boolean> {
  const { now, work, network } = request
  const { uuid, folder, progress, snapshot } = election
  if (isSent(election, await folder.draft.read(), now) || snapshot.files.roll) return false
  if (work.isRunningAt(linkTo('publish', uuid))) return false

  // The folders of groups and of ballot papers are made for sending, and do not record the attempt.
  const wasSent =
    progress.isPublishing || (progress.publisher ?? (await findPollDraft(request, uuid))) !== undefined
  for (const id of [...(wasSent ? [uuid] : []), ...(await loadSentGroups(folder))]) {
    if (folderOf(request, id).roll()) return false
    const { value, problem } = await network!.group(id)
    // `isSent` has judged a record with the draft's own id, which another administrator may have taken.
    if (problem || value?.selected.some((member) => member.uuid !== uuid)) return false
  }
  return true
}

async function show(request: DeskPageRequest, election: DeskElection): Promise<DeskScreen> {
  const { texts } = request
  const t = texts.editor.delete
  if (!(await isDeletable(request, election))) return messageScreen(t.title, t.refused)

  const { uuid, name, folder, progress } = election
  const questions = (await folder.draft.read()).questions.map(({ question }) => userText(question))
  return {
    title: t.title,
    body: [
      facts([
        [texts.draft.name, userText(name || texts.elections.unnamed)],
        [t.questions, countedLines(questions, QUESTIONS_SHOWN)],
        [t.lists, (await FILE_GROUPS.lists.find(folder.path)).length],
        !!progress.voters && [texts.voters.count, progress.voters.voters],
      ]),
      paragraph(t.story),
      electionForm('delete-draft', uuid, [actions(button(t.confirm), sideButton('election', uuid, t.keep))]),
    ],
  }
}
