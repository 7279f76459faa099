/** The page on which registrars take back a strike that is made. Each finds the voter in its own register. */

import { setOf } from '../../../../core/base/collections.ts'
import type { AnyPlan } from '../../../office/acts/requests/plan.ts'
import { checkUnstrike } from '../../../office/acts/strike/standing.ts'
import { planUnstrike, unstrikePlan } from '../../../office/acts/strike/unstrike.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { type AnyStatus, idOf } from '../../../office/network/queries/request-status.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadRegisterElections } from '../../model/paper/boxes.ts'
import { loadUncheckedTest } from '../../model/paper/checked.ts'
import { findPeople } from '../../model/paper/search.ts'
import { offerAt, paperVoterOf } from '../../model/paper/strike.ts'
import { tickOf, unsigned, unticked } from '../../model/paper/ticks.ts'
import { loadKnownVoters, votersOfRequest } from '../../model/paper/unstrike.ts'
import { changePaperFile, type KnownVoter } from '../../store/paper.ts'
import { signingAt } from '../changes/visit.ts'
import { actPage } from '../elections/election-page.ts'
import { pendingRequestsFor } from '../ending/parts.ts'
import type { SubmittedForm } from '../forms.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { errorText } from '../frame/errors.ts'
import { electionForm } from '../frame/fields.ts'
import { messageScreen } from '../frame/patterns.ts'
import { signAct } from '../frame/signing.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { noRegisterHtml } from '../safekeeping/restore.ts'
import { checkSearch, drawMatches, drawSearchForm, drawVoterChoice } from './search.ts'

const PATH = 'unstrike'

interface Unstriking extends Pick<AnyPlan, 'requests'>, Partial<Pick<AnyPlan, 'problems'>> {
  readonly voters: readonly KnownVoter[]
  readonly fields: Readonly<Record<string, string>>
}

export const unstrikePage: DeskPage = actPage(PATH, showUnstrike, ['election'])

async function showUnstrike(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts, query, now } = request
  const { uuid, snapshot } = election
  const t = texts.unstrike
  const offer = offerAt(checkUnstrike, snapshot)
  if (!offer.ok) return messageScreen(t.agreed, errorText(texts, offer.error))
  const id = form?.text('request') ?? query.request
  if (id) return showCosigning(request, election, id, form)

  const showSearch = (errors: FieldErrors, found?: PageContent): PageResponse => ({
    title: t.agreed,
    errors,
    body: [paragraph(t.who), drawSearchForm(texts, PATH, uuid, errors), found],
  })
  if (form === undefined) return showSearch({})

  const known = await loadKnownVoters(election)
  const voter = known.find((person) => tickOf(person) === form.text('voter'))
  if (voter === undefined) {
    const name = form.text('name')
    const matches = findPeople(known, name)
    const errors = checkSearch(texts, name, matches.length, texts.voting.nobody)
    if (errors) return showSearch(errors)
    const rows = drawMatches(texts, matches, (person) =>
      drawVoterChoice({ ...person, credential: tickOf(person) }),
    )
    return showSearch({}, electionForm(PATH, uuid, rows))
  }

  const sign = (plan: Omit<Unstriking, 'voters' | 'fields'>): Promise<PageResponse> =>
    showSigning(request, election, { ...plan, voters: [voter], fields: { voter: tickOf(voter) } }, form)
  const requests = await findRequests(election, [voter])
  if (requests.length > 0) return sign({ requests })
  try {
    // The voter has cast no paper ballot, so the strikes of corrected ballot papers go, too.
    const { copies: _, ...chosen } = paperVoterOf(voter)
    // The reason is fixed, because free text could reveal a name for ever.
    const plan = await planUnstrike(
      await request.network!.connection(),
      await loadRegisterElections(election),
      [chosen],
      { publicKey: snapshot.registrar! },
      { reason: t.reason, now },
    )
    return await sign(plan)
  } catch (error) {
    if (error instanceof Refusal) return showSearch({ name: errorText(texts, error) })
    throw error
  }
}

function listOpenRequests(election: DeskElection): readonly AnyStatus[] {
  return pendingRequestsFor('unstrike', election.members, election).open.flat()
}

/** Returns for each ballot paper a request that awaits this clerk, and names no other voters than these. */
async function findRequests(
  election: DeskElection,
  voters: readonly KnownVoter[],
): Promise<readonly AnyStatus[]> {
  const ticks = setOf(voters, tickOf)
  const requests = new Map<string, AnyStatus>()
  for (const status of listOpenRequests(election))
    if ((await votersOfRequest(election, status))?.every((voter) => ticks.has(tickOf(voter))))
      requests.set(status.member.uuid, status)
  return [...requests.values()]
}

async function showCosigning(
  request: DeskPageRequest,
  election: DeskElection,
  id: string,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const asked = listOpenRequests(election).find((status) => idOf(status) === id)
  const { unstrike, plans } = request.texts
  if (!asked) return messageScreen(unstrike.agreed, plans.gone)
  const voters = await votersOfRequest(election, asked)
  if (!voters) return { title: unstrike.agreed, body: noRegisterHtml(request, election) }

  const others = (await findRequests(election, voters)).filter(
    ({ member }) => member.uuid !== asked.member.uuid,
  )
  return showSigning(
    request,
    election,
    { requests: [asked, ...others], voters, fields: { request: id } },
    form,
  )
}

async function showSigning(
  request: DeskPageRequest,
  election: DeskElection,
  { requests, problems = [], voters, fields }: Unstriking,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const isUnchecked = await loadUncheckedTest(election)
  const named = voters.map((voter) => paperVoterOf(voter, isUnchecked(voter)))
  return signAct(
    request,
    {
      ...signingAt(PATH, election, { ...unstrikePlan(requests, named), problems }, fields),
      // Without their ticks, this desk does not strike the voters off again.
      onSigned: () =>
        changePaperFile(election, (before) => unsigned(unticked(before, voters.map(tickOf)), voters)),
      next: linkTo('election', election.uuid),
    },
    form,
  )
}
