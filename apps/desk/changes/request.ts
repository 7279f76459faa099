/** The requests that lack signatures, and the page on which a registrar signs one or retracts. */

import { type ChangeWords, changeText } from '../../../client/changes/index.ts'
import { isVoterChange } from '../../../core/ledger/index.ts'
import { registrarIndex, retractRequests, signRequests } from '../../office/changes/requests.ts'
import {
  awaitedBy,
  dormantRequests,
  lapsesAt,
  type Outcome,
  requestId,
  waitingRequests,
} from '../../office/changes/standing.ts'
import { type Html, html, listed } from '../../office/html.ts'
import { lineHtml } from '../../office/report/custody.ts'
import { electionPage } from '../elections/election-page.ts'
import type { ElectionVisit } from '../elections/situation.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  details,
  largePanel,
  linkButton,
  paragraph,
  remark,
  subheading,
} from '../frame/components.ts'
import { button, electionForm, hidden, passphraseField, readyText } from '../frame/fields.ts'
import { seenField, wasSeen } from '../frame/seen.ts'
import { isPassphrase } from '../keys/offices.ts'
import { toMeeting } from '../meeting/entries.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Visit } from '../page.ts'
import type { Situation } from '../tasks/index.ts'
import { actOf, type Scope } from './acts.ts'
import { proposalHtml } from './parts.ts'
import { beginSigning, scopeOf } from './scope.ts'

export const requestPage: Page = electionPage({
  path: 'request',
  show: answer,
  take: answer,
  readsAnew: true,
  waitsFor: ['changes'],
})

/** Returns each signed request by its id, with its state in every election that has it. */
export function requestsIn({ all }: Scope, now: number): ReadonlyMap<string, readonly Outcome[]> {
  const byId = new Map<string, readonly Outcome[]>()
  for (const one of [...waitingRequests(all, now), ...dormantRequests(all)]) {
    const id = requestId(one.request)
    byId.set(id, [...(byId.get(id) ?? []), one])
  }
  return byId
}

/** Returns the elections in which this clerk can sign a request, or retract from it. */
function openTo(
  does: 'sign' | 'retract',
  outcomes: readonly Outcome[],
  { registrar }: Situation,
): readonly Outcome[] {
  return outcomes.filter((one) => {
    const own = registrar === undefined ? -1 : registrarIndex(one.record, { publicKey: registrar })
    return (does === 'sign' ? awaitedBy(one) : one.signers).includes(own)
  })
}

/** Draws a request with its signers, and with what this clerk can do about it. */
export function requestHtml(
  { texts }: Visit,
  { uuid, name, situation }: ElectionVisit,
  words: ChangeWords,
  outcomes: readonly Outcome[],
): Html {
  const t = texts.plans
  const { askThem, awaits } = texts.elections
  const { record, request, signers, missing } = outcomes[0]!
  const id = requestId(request)
  const namesOf = (some: readonly number[]): string =>
    words.format.names(some.map((i) => situation.nameOf(record.draft.registrars[i]!)))
  const awaited = awaitedBy(outcomes[0]!)
  const until = formatOf(texts).time(lapsesAt(outcomes[0]!))
  const waiting = { names: namesOf(awaited), needed: missing, isSome: missing < awaited.length, until }
  const to = (does: string): string => linkTo('request', { election: uuid, request: id, does })
  // Only the page for spare codes can show which person a request is about.
  const signing = isVoterChange(request.change)
    ? linkTo('spares', { election: record.draft.uuid })
    : to('sign')
  return largePanel([
    subheading(lineHtml(changeText(request.change, record.draft, words))),
    paragraph(lineHtml(words.changes.reason({ reason: words.name(request.reason) }))),
    paragraph(html`${t.appliesTo}: ${listed(outcomes.map((one) => one.record.draft.name))}`),
    paragraph(html`${t.signedBy}: ${namesOf(signers)}`),
    remark(awaited.length < missing ? t.refused : awaits({ ...waiting, hasUntil: true })),
    openTo('sign', outcomes, situation).length > 0 && paragraph(linkButton(signing, t.check)),
    openTo('retract', outcomes, situation).length > 0 && [
      details(askThem, readyText(texts, `text-${id}`, askThem, t.message({ election: name, until }))),
      paragraph(linkButton(to('retract'), t.retract, 'secondary')),
    ],
  ])
}

async function answer(visit: Visit, election: ElectionVisit, sent?: Form): Promise<Answer> {
  const { texts, query, now } = visit
  const { uuid, situation } = election
  const t = texts.plans
  const id = sent?.text('request') ?? query.request ?? ''
  const does = (sent?.text('does') ?? query.does) === 'sign' ? 'sign' : 'retract'
  const scope = await scopeOf(visit, election)
  const signings = openTo(does, requestsIn(scope, now).get(id) ?? [], situation)
  const common = { title: t[does], back: [linkTo('changes', { election: uuid }), t.title] as const }
  if (signings.length === 0) return { ...common, body: paragraph(t.gone) }
  const { record, request } = signings[0]!
  const { change, reason } = request
  if (does === 'sign' && isVoterChange(change))
    return { goTo: linkTo('spares', { election: record.draft.uuid }) }
  // Only the meeting's page checks that a motion's codes are still valid.
  const meeting = does === 'sign' && change.kind === 'open' && toMeeting(record)
  if (meeting) return meeting
  const act = actOf(record, change.kind)
  // The same request may reach further elections after the preview. The clerk has not agreed to those.
  const seen = [id, act, signings.map((one) => one.record.draft.uuid)]
  const preview = async (mistakes: Mistakes): Promise<Answer> => ({
    ...common,
    mistakes,
    body: electionForm('request', uuid, [
      await proposalHtml(visit, scope, { act, reason, wishes: signings.map((one) => ({ ...one, change })) }),
      does === 'sign' && paragraph(t.ownCheck),
      hidden('request', id),
      seenField(seen),
      passphraseField(texts, 'registrar', mistakes, does === 'sign' ? 'signed' : 'never'),
      actions(button(t[does], does)),
    ]),
  })
  if (sent === undefined) return preview({})
  if (!wasSeen(sent, seen)) return preview({ '': t.outdated })
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(visit.folder, 'registrar', passphrase)))
    return preview({ passphrase: texts.errors['passphrase-wrong'] })
  const send = does === 'sign' ? signRequests : retractRequests
  return beginSigning(visit, { uuid, scope, office: 'registrar', passphrase }, (connection, key, timeoutS) =>
    send(connection, signings, key, timeoutS),
  )
}
