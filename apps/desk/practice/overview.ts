/** The first page of the practice. For each election, it leads from the clerk's own ballot to the result. */
import { letterLink } from '../../../client/index.ts'
import {
  type ElectionRecord,
  faultOfChange,
  hasResult,
  isRoster,
  isUnderWay,
  isVoid,
  statusOf,
  takesBallots,
} from '../../../core/ledger/index.ts'
import { requestChanges } from '../../office/changes/requests.ts'
import { orFail } from '../../office/error.ts'
import { foreign, type Html } from '../../office/html.ts'
import { withOffice } from '../../office/offices.ts'
import type { Prompter } from '../../office/prompter.ts'
import { ElectionFolder, electionsIn } from '../folder/election.ts'
import {
  actions,
  block,
  type Content,
  heading,
  link,
  linkButton,
  list,
  NEW_TAB,
  paragraph,
  remark,
  section,
  subheading,
} from '../frame/components.ts'
import { button, electionForm, form } from '../frame/fields.ts'
import { workingScreen, workReport } from '../frame/working.ts'
import { signingOptions } from '../keys/offices.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { linkTo, type Page, type Screen, type Visit } from '../page.ts'
import { turnoutOf } from '../polling/turnout.ts'
import { NEIGHBOURS_MAX } from './limits.ts'
import { codeHolders, neighboursVote } from './neighbours.ts'
import { holdSample } from './sample.ts'

export const OVERVIEW = 'overview'

export const overviewPage: Page = {
  path: OVERVIEW,
  show: async (visit) => workingScreen(visit, OVERVIEW) ?? screenOf(visit),
  take: async (visit, sent) => {
    const { work, folder } = visit
    const [does, uuid] = [sent.text('does'), sent.text('election')]
    if (does === 'sample') await beginSample(visit)
    if (does === 'neighbours')
      await work.begin(OVERVIEW, () => neighboursVote(visit, new ElectionFolder(folder, uuid)))
    if (does === 'close') await work.begin(OVERVIEW, (prompter) => closeAndCount(visit, uuid, prompter))
    return { goTo: OVERVIEW }
  },
}

/** Starts the work on a new sample election, whose progress this page shows. */
export function beginSample(visit: Visit): Promise<void> {
  return visit.work.begin(OVERVIEW, (prompter) => holdSample(visit, prompter))
}

async function screenOf(visit: Visit): Promise<Screen> {
  const { texts, folder, network } = visit
  const t = texts.practice
  const readings = await Promise.all((await electionsIn(folder)).map((uuid) => network!.election(uuid)))
  const records = readings
    .flatMap(({ value }) => value?.record ?? [])
    .filter((one) => !isVoid(one))
    .sort((one, other) => other.draft.opensAt - one.draft.opensAt)
  const version = records.map(statusOf).join()
  return {
    title: t.title,
    body: [
      workReport(visit, OVERVIEW),
      block(
        { id: 'elections', 'data-follows': OVERVIEW, 'data-version': version },
        await Promise.all(records.map((record) => electionSection(visit, record))),
      ),
      heading(t.more),
      list([
        link('new', t.own),
        link('sample-voters', t.voters),
        link('../try', t.afresh),
        link('../elections', t.leave),
      ]),
      form(OVERVIEW, actions(button(t.another, 'sample', 'secondary'))),
    ],
  }
}

/** Draws one election: how many people have voted, and the clerk's next step. */
export async function electionSection(visit: Visit, record: ElectionRecord): Promise<Html> {
  const t = visit.texts.practice
  const { draft } = record
  const { electronic, paper } = turnoutOf(record)
  const election = draft.uuid
  const [page = ''] = (await visit.folder.settings.read()).page
  return section({}, [
    heading(foreign(draft.name)),
    // Only the motions of a meeting take ballots.
    !isRoster(record) &&
      paragraph(t.voted({ count: electronic + paper }), { id: `voted-${election}`, 'data-live': true }),
    takesBallots(record) && (await votingStep(visit, record, page)),
    isUnderWay(record) && closingStep(visit, record),
    hasResult(record) && paragraph(linkButton(linkTo('result', { election }), t.result)),
    list([
      link(linkTo('election', { election }), t.tasks),
      link(`${page}results.html#${election}`, t.observe, NEW_TAB),
    ]),
  ])
}

async function votingStep(
  { texts, folder: desk }: Visit,
  { draft, voted }: ElectionRecord,
  page: string,
): Promise<Content> {
  const t = texts.practice
  const { uuid } = draft
  const folder = new ElectionFolder(desk, uuid)
  const [own, ...neighbours] = await codeHolders(folder)
  if (own === undefined) return undefined
  const { letters } = await folder.journal.read()
  return [
    subheading(t.first),
    paragraph(t.voteStory({ name: own.name })),
    actions(
      linkButton(letterLink(page, uuid, own.credential), t.vote, 'primary', NEW_TAB),
      letters &&
        linkButton(linkTo('letters-file', { election: uuid, letter: 0 }), t.letter, 'secondary', NEW_TAB),
      voted < Math.min(neighbours.length, NEIGHBOURS_MAX) &&
        electionForm(OVERVIEW, uuid, button(t.neighbours, 'neighbours', 'secondary')),
    ),
  ]
}

function closingStep({ texts: { practice: t }, now }: Visit, record: ElectionRecord): Content {
  if (faultOfChange(record, { kind: 'close' }, now) !== undefined) return remark(t.cannotClose)
  return electionForm(OVERVIEW, record.draft.uuid, [
    subheading(t.second),
    paragraph(t.closeStory),
    actions(button(t.close, 'close', 'secondary')),
  ])
}

async function closeAndCount(visit: Visit, uuid: string, prompter: Prompter): Promise<void> {
  await withOffice('registrar', signingOptions(visit, 'registrar'), prompter, async (connection, key) => {
    const { client } = connection
    const { record } = orFail(await client.election(uuid))
    const wish = { record, change: { kind: 'close' } } as const
    if (isUnderWay(record))
      await requestChanges(connection, [wish], visit.texts.practice.title, key, FINALITY_TIMEOUT_S)
    orFail(await client.waitFor(uuid, hasResult, FINALITY_TIMEOUT_S * 1000))
  })
  visit.network!.forget(uuid)
}
