/** Offers a corrected copy of a cancelled election, or a new beginning. */

import { withdrawnName } from '../../../../client/changes/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'
import { type ElectionRecord, statusOf, withdrawalsOf } from '../../../../core/ledger/index.ts'
import { copyOf, originalOf, whyUncorrectable } from '../../../office/drafts/copy.ts'
import type { Html } from '../../../office/html.ts'
import { lineHtml } from '../../../office/report/custody.ts'
import type { DeskElection } from '../../model/situation.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import { inheritVoters } from '../../model/voters/copy-voters.ts'
import { ElectionFolder } from '../../store/election.ts'
import { draftLinks } from '../draft/links.ts'
import { pollDraftOf, type Source, sourceOf } from '../draft/source.ts'
import { surroundingsOf } from '../draft/surroundings.ts'
import { electionPage } from '../elections/election-page.ts'
import { newId, OFFICERS } from '../elections/new.ts'
import { actions, linkButton, panel, paragraph, stack } from '../frame/components.ts'
import { button, electionForm, hidden, postForm } from '../frame/fields.ts'
import { linkTo, type Page, type PageRequest } from '../page.ts'
import { changeWords } from './parts.ts'
import { scopeOf } from './scope.ts'

export const copyPage: Page = electionPage({
  path: 'copy',
  show: (_, { uuid }) => ({ goTo: linkTo('election', { election: uuid }) }),
  submit: async (request, election, form) => {
    const copyInto = await correctionOf(request, election)
    if (copyInto === undefined) return undefined
    const copy = new ElectionFolder(request.folder, form.text('copy'))
    if (!(await copy.hasDraft())) {
      const content = await copyInto(copy)
      await inheritVoters(request.folder, election.reading.value!.record, copy)
      await copy.draft.change(() => ({ ...content, uuid: copy.uuid }))
    }
    return { goTo: linkTo('draft', { election: copy.uuid }) }
  },
})

/** Returns what makes a copy; undefined if this clerk cannot publish one, or the form cannot show it. */
async function correctionOf(
  request: PageRequest,
  election: DeskElection,
): Promise<Source['copyInto'] | undefined> {
  const { uuid, papers, reading, situation } = election
  const { administrator } = situation
  const record = reading.value?.record
  if (!record?.safeguards || papers !== undefined || whyUncorrectable(record) !== undefined) return undefined
  if (administrator === undefined || !equalBytes(administrator, record.administrator)) return undefined
  if ((await scopeOf(request, election)).isPoll) return undefined
  const copy = copyOf(record, (await surroundingsOf(request)).genesis)
  // The desk's own draft also says how voters get access, but leaves the officers to the network's defaults.
  const officers = Object.fromEntries(OFFICERS.map((key) => [key, copy[key]]))
  const source = await sourceOf(request, uuid)
  return (
    source &&
    (async (folder) => ({ ...(await source.copyInto(folder)), ...officers, corrects: originalOf(record) }))
  )
}

/** Draws the ways on from an election that is cancelled or abandoned. */
export async function copyHtml(
  request: PageRequest,
  election: DeskElection,
  record: ElectionRecord,
): Promise<Html> {
  const { plans: t, elections, digits } = request.texts
  const { uuid, situation } = election
  const successor = record.course?.successor
  if (successor !== undefined)
    return paragraph(linkButton(linkTo('election', { election: successor }), t.toCopy))
  const mayCopy = (await correctionOf(request, election)) !== undefined
  // The desk keeps only the codes of an accepted roll.
  const hasCodes = mayCopy && !situation.files.logsIn && record.roll !== undefined
  const from = (statusOf(record) === 'cancelled' && (await pollDraftOf(request, uuid))) || uuid
  const words = await changeWords(request.texts, record)
  const withdrawn = withdrawalsOf(record).map((one) => words.name(withdrawnName(one, record.draft)))
  return stack([
    (mayCopy || situation.files.hasDraft) &&
      withdrawn.map((name) => panel(lineHtml(t.copyWithdrawn({ name })))),
    hasCodes && paragraph(hasDigits(situation) ? digits.copyStory : t.copyStory),
    mayCopy && electionForm('copy', uuid, [newId('copy'), actions(button(t.copy))]),
    !situation.files.hasDraft && draftLinks(request.texts, uuid, record),
    situation.files.hasDraft && [
      hasCodes && !hasDigits(situation) && paragraph(t.againStory),
      postForm('new', [
        newId(),
        hidden('from', from),
        hidden('voters', 'yes'),
        button(elections.again, undefined, mayCopy ? 'secondary' : undefined),
      ]),
    ],
  ])
}
