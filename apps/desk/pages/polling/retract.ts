/** The page on which a registrar takes back the signature under a strike that still lacks others. */

import type { Texts } from '../../../locales/compiled/desk.ts'
import { checkStrike } from '../../../office/acts/strike/standing.ts'
import { planKeys, STRIKE_RETRACTION, type StrikePlan } from '../../../office/acts/strike/strike.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadRegisterElections } from '../../model/paper/boxes.ts'
import { fetchUnfinished } from '../../model/paper/late.ts'
import { isStrikeable, paperVoterOf } from '../../model/paper/strike.ts'
import { tickOf, unsigned } from '../../model/paper/ticks.ts'
import { changePaperFile } from '../../store/paper.ts'
import { actPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { choices, electionForm } from '../frame/fields.ts'
import { translate } from '../frame/message.ts'
import { linkLine, messageScreen, submitRow } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { buttonParagraph } from '../parts.ts'
import { drawCheckedName } from './search.ts'

const PATH = 'retract-strike'

export const retractStrikePage: DeskPage = actPage(PATH, showRetraction, ['paper'])

/** Offers to sign lapsed strikes again, or to take one back. */
export function drawLapsed({ unstrike: t, tag }: Texts, uuid: string): PageContent {
  return [
    paragraph(t.lapsed),
    buttonParagraph(linkTo('strike', uuid, { again: 'yes' }), t.again),
    paragraph(t.byOthers),
    linkLine(PATH, uuid, translate(say.strike.retraction.title, tag)),
  ]
}

async function showRetraction(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { uuid } = election
  const t = texts.unstrike
  const next = linkTo('paper', uuid)
  const back = [next, texts.paper.title] as const
  const frame = { title: translate(say.strike.retraction.title, texts.tag), back }
  const voters = isStrikeable(election.snapshot) ? await fetchUnfinished(request, election) : []
  if (voters.length === 0) return messageScreen(frame, t.none)

  const voter = voters.find((tick) => tickOf(tick) === form?.text('voter'))
  if (voter === undefined) {
    const errors = form ? { voter: t.who } : {}
    const options = voters.map((tick) => ({ value: tickOf(tick), text: drawCheckedName(texts, tick) }))
    const fields = [choices({ name: 'voter', legend: t.who, options }, errors), submitRow(texts.continue)]
    return { ...frame, errors, body: electionForm(PATH, uuid, fields) }
  }

  // The signature may be gone already, as after an interrupted retraction. The desk must then still forget its line.
  const client = await request.network!.client()
  const keys = await planKeys(
    client,
    await loadRegisterElections(election),
    [paperVoterOf(voter)],
    checkStrike,
  )
  const plan: StrikePlan = { ...keys, act: 'strike-retraction' }
  const onSigned = () => changePaperFile(election, (before) => unsigned(before, [voter]))
  const fields = { election: uuid, voter: tickOf(voter) }
  return signAct(request, { act: STRIKE_RETRACTION, onSigned, plan, path: PATH, fields, next, back }, form)
}
