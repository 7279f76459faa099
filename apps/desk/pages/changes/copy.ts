/** Offers a corrected copy of a cancelled election, or a new beginning. */

import { withdrawnName } from '../../../../client/changes/index.ts'
import { equalBytes } from '../../../../core/base/index.ts'
import {
  administratorOf,
  applies,
  type ElectionRecord,
  isVoided,
  membershipOf,
  provisionsOf,
  statusOf,
  withdrawalsOf,
} from '../../../../core/ledger/index.ts'
import type { Html } from '../../../office/html.ts'
import { lineHtml } from '../../../office/output/report/custody.ts'
import { electoratesWith } from '../../../office/plans/changes/scope.ts'
import { copyOf, originalOf, whyUncorrectable } from '../../../office/reading/drafts/copy.ts'
import { decisionsOf } from '../../model/ending.ts'
import { ownRecord } from '../../model/members.ts'
import type { DeskElection } from '../../model/situation.ts'
import { surroundingsOf } from '../../model/surroundings.ts'
import { hasDigits } from '../../model/tasks/digits.ts'
import type { Situation } from '../../model/tasks/task.ts'
import { copyVoters } from '../../model/voters/copy-voters.ts'
import { ElectionFolder, electionsIn } from '../../store/election.ts'
import { draftLinks } from '../draft/links.ts'
import { pollDraftOf, type Source, sourceOf } from '../draft/source.ts'
import { electionPage } from '../elections/election-page.ts'
import { newId, OFFICERS } from '../elections/new.ts'
import { actions, linkButton, paragraph, stack } from '../frame/components.ts'
import { button, checkbox, electionForm, hidden, postForm } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { linkTo, type Page, type PageRequest } from '../page.ts'
import { changeWords } from './parts.ts'

const NETWORKS_TRUSTEES = { trustees: undefined, trusteeThreshold: undefined, mandatoryTrustees: undefined }

export const copyPage: Page = electionPage({
  path: 'copy',
  show: (_, { uuid }) => ({ goTo: linkTo('election', { election: uuid }) }),
  submit: async (request, election, form) => {
    const copyInto = await correctionOf(request, election)
    if (copyInto === undefined) return undefined
    const copy = new ElectionFolder(request.folder, form.text('copy'))
    if (!(await copy.hasDraft())) {
      const content = await copyInto(copy)
      const paper = membershipOf(election.members[0]!.record)
      await copyVoters(new ElectionFolder(request.folder, paper?.id ?? election.uuid), copy, paper)
      const trustees = form.text('trustees') === 'yes' && NETWORKS_TRUSTEES
      await copy.draft.change(() => ({ ...content, ...trustees, uuid: copy.uuid }))
    }
    return { goTo: linkTo('draft', { election: copy.uuid }) }
  },
})

/** Returns what makes a copy; undefined if this clerk cannot publish one, or the form cannot show it. */
async function correctionOf(
  request: PageRequest,
  election: DeskElection,
): Promise<Source['copyInto'] | undefined> {
  const { uuid, situation } = election
  const { administrator } = situation
  const record = ownRecord(election)
  if (!record?.safeguards || whyUncorrectable(record) !== undefined) return undefined
  if (administrator === undefined || !equalBytes(administrator, administratorOf(record))) return undefined
  // Only from protocol version 5 on does the copy of an electorate take its place in the poll.
  const { client } = await request.network!.connection()
  if (!applies('endings', record) && (await electoratesWith(client, uuid))) return undefined
  const copy = copyOf(record, (await surroundingsOf(request)).genesis)
  // The desk's own draft also says how voters get access, but leaves the officers to the network's defaults.
  const officers = Object.fromEntries(OFFICERS.map((key) => [key, copy[key]]))
  // The copy's first registrar holds the maker's seat now, whichever key the desk's own draft names.
  const maker = provisionsOf(record).maker && { maker: true, printer: undefined }
  const source = await sourceOf(request, uuid)
  return (
    source &&
    (async (folder) => ({
      ...(await source.copyInto(folder)),
      ...officers,
      ...maker,
      corrects: originalOf(record),
    }))
  )
}

/** Draws the ways on from an election that is cancelled, abandoned or failed. */
export async function copyHtml(
  request: PageRequest,
  election: DeskElection,
  record: ElectionRecord,
): Promise<Html> {
  const { plans: t, elections } = request.texts
  const { uuid, situation } = election
  const successor = record.course?.successor
  if (successor !== undefined)
    return paragraph(linkButton(linkTo('election', { election: successor }), t.toCopy))
  const mayCopy = (await correctionOf(request, election)) !== undefined
  const letters = mayCopy && lettersOfCopyHtml(request.texts, situation, record)
  const version = (await decisionsOf(request.network!))?.version ?? 0
  const mayLackTrustee = applies('pollCopies', version) && statusOf(record) !== 'cancelled'
  const begun = mayCopy && (await unpublishedCopyOf(request, record))
  const from = (statusOf(record) === 'cancelled' && (await pollDraftOf(request, uuid))) || uuid
  const words = await changeWords(request.texts, record)
  const withdrawn = withdrawalsOf(record).map((one) => words.name(withdrawnName(one, record.draft)))
  return stack([
    (mayCopy || situation.files.hasDraft) &&
      withdrawn.map((name) => paragraph(lineHtml(t.copyWithdrawn({ name })))),
    letters,
    mayCopy &&
      electionForm('copy', uuid, [
        begun ? hidden('copy', begun) : newId('copy'),
        !begun && mayLackTrustee && checkbox('trustees', request.texts.successor.otherTrustees, false),
        actions(
          button(statusOf(record) === 'failed' || isVoided(record) ? request.texts.ending.again : t.copy),
        ),
      ]),
    !situation.files.hasDraft && draftLinks(request.texts, uuid, record),
    situation.files.hasDraft && [
      letters && !hasDigits(situation) && paragraph(t.againStory),
      postForm('new', [
        newId(),
        hidden('from', from),
        hidden('voters', 'yes'),
        button(elections.again, undefined, mayCopy ? 'secondary' : undefined),
      ]),
    ],
  ])
}

/** Says whether the letters stay valid in a copy. The desk keeps only the codes of an accepted roll. */
export function lettersOfCopyHtml(
  texts: LocalTexts,
  situation: Situation,
  { roll }: ElectionRecord,
): Html | false {
  const { copyStory } = hasDigits(situation) ? texts.digits : texts.plans
  return !situation.files.logsIn && roll !== undefined && paragraph(copyStory)
}

/** Finds the correction that the clerk has begun, so that the button leads back to it. */
async function unpublishedCopyOf(
  { folder, network }: PageRequest,
  record: ElectionRecord,
): Promise<string | undefined> {
  for (const uuid of await electionsIn(folder)) {
    const draft = await new ElectionFolder(folder, uuid).draft.read().catch(() => undefined)
    if (draft?.corrects === originalOf(record) && !(await network!.election(uuid)).value) return uuid
  }
  return undefined
}
