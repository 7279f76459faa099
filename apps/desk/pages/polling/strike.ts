/**
 * The page that signs the strikes of all voters who wait on the page `paper.ts`, and with `again=yes` the
 * unfinished ones.
 *
 * The page and its form run the same function. It plans the strikes from the desk's ticks, and passes the plan to
 * `signingPage`. That function shows the plan with its hash. When the form comes back with the hash of the same plan,
 * it unlocks the registrar's key and calls the view's `sign`, which sends the strikes and records them as sent.
 */

import { isNumbers } from '../../../../core/election/index.ts'
import { type ElectionRecord, registrarsOf, undecidedStrikes } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, userText } from '../../../office/base/index.ts'
import { requestDeadline, signaturesOf } from '../../../office/network/index.ts'
import type { DeskElection } from '../../model/load-election.ts'
import {
  planStrikesOfTicks,
  signStrikesOfTicks,
  type TicksPlan,
  untickUnchecked,
} from '../../model/paper/strike.ts'
import { paperFileOf } from '../../store/paper.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { facts, heading, list, paragraph } from '../frame/components.ts'
import { drawMessage } from '../frame/errors.ts'
import { hiddenFields, postForm } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { answerButtons } from '../frame/patterns.ts'
import { type SigningView, signingPage } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, linkTo, type PageResponse } from '../page.ts'
import { drawCheckedName } from './search.ts'

export const strikePage: DeskPage = electionPage({
  path: 'strike',
  show: showOrSignStrikes,
  submit: showOrSignStrikes,
  waitsFor: ['paper'],
})

async function showOrSignStrikes(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const t = texts.paper
  const isAgain = (form?.text('again') ?? request.query.again) === 'yes'
  const fields = { election: election.uuid, ...(isAgain && { again: 'yes' }) }
  const next = linkTo('paper', election.uuid)

  const trust = form?.text('trust') ?? ''
  if (trust === 'no') await untickUnchecked(election)
  const plan = await planStrikesOfTicks(request, election, isAgain)
  if (plan === undefined) return { goTo: next }

  const { ticks, unchecked, records } = plan
  const { unclear } = await paperFileOf(election.folder).read()
  const names = ticks.map((voter) => drawCheckedName(texts, voter, unchecked.has(voter)))
  const common = { title: t.strikeTitle, back: [next, t.title] as const }
  if (plan.needsTrust && trust !== 'yes')
    return { ...common, body: [list(names, 'numbers'), askForTrust(texts, fields)] }

  // The network does not say who has named whom, so only the first signer knows who must follow.
  const isFirst =
    records.every((record) => undecidedStrikes(record) === 0) && !ticks.some(({ source }) => source)
  const first = records[0]!
  const count = first.draft.registrarThreshold
  const deadline = requestDeadline('strikes', records)
  const format = formatOf(texts)
  const signers = userText(format.names(registrarsOf(first).map(election.snapshot.nameOf)))

  const view: SigningView<TicksPlan> = {
    ...common,
    plan,
    summary: [
      paragraph(t.strikeStory),
      list(names, 'numbers'),
      records.map((record) => warnOfRankings(texts, record)).find(Boolean),
      !isFirst &&
        facts([
          [t.signers({ count }), signers],
          deadline !== undefined && [texts.signing.deadline, format.time(deadline)],
        ]),
    ],
    more: unclear.length > 0 && paragraph(t.unclearLeft({ count: unclear.length })),
    signatures: isFirst ? signaturesOf(first, [], deadline) : undefined,
    canBeUndone: plan.canBeUndone,
    button: t.strike({ count: ticks.length }),
    path: 'strike',
    fields: { ...fields, ...(trust === 'yes' && { trust }) },
    sign: (approved, session) => signStrikesOfTicks(election, approved, session),
    next,
  }
  return signingPage(request, view, form)
}

/** Says that rankings and grades on paper become public, if the election has any. */
export function warnOfRankings(texts: Texts, record: ElectionRecord): Html | undefined {
  return record.draft.questions.some(isNumbers) ? paragraph(texts.paperTotals.published) : undefined
}

/** Asks whether the clerk relies on the names that this desk cannot check. */
function askForTrust(texts: Texts, fields: Readonly<Record<string, string>>): Html {
  const t = texts.paper
  return postForm('strike', [
    hiddenFields(fields),
    drawMessage(texts, (words) => words.uncheckedNames),
    heading(t.trustQuestion),
    answerButtons('trust', [
      [t.noTrust, 'no'],
      [t.trust, 'yes'],
    ]),
  ])
}
