/** The shared wrapper of the pages about a meeting. Their address names the roster, as `election`. */

import { followMeeting } from '../../../../client/queries/motions.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { type Meeting, meetingOf } from '../../../office/acts/meeting/acts.ts'
import { type ActPlan, type ApprovedPlan, approve, hashOfPlan } from '../../../office/acts/plan.ts'
import { acceptDisclosure, type DisclosureOptions } from '../../../office/acts/requests/disclosure.ts'
import { type UnreportedAct, wordView } from '../../../office/acts/view.ts'
import { isFailure } from '../../../office/base/error.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { beginSigning } from '../../model/desk.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { electionZone } from '../../model/load-election.ts'
import { meetingKeys, readMeetingId, rosterIdOf } from '../../model/meeting.ts'
import type { DeskOffice } from '../../store/keys.ts'
import { unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { facts } from '../frame/components.ts'
import { DISCLOSURE_FIELD, drawDisclosure, takeDisclosure } from '../frame/disclosure.ts'
import { errorHtml } from '../frame/errors.ts'
import { hiddenFields, postForm } from '../frame/fields.ts'
import { goToPage, submitRow } from '../frame/patterns.ts'
import { addConsequences, drawProblems } from '../frame/signing.ts'
import { about } from '../frame/subject.ts'
import { loadViewLocale } from '../frame/view.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  linkTo,
  type PageResponse,
  type RedirectResponse,
} from '../page.ts'
import { timeText } from '../phrases.ts'

/** The name of the field with the hash of a plan whose consequences the clerk has seen. */
const SEEN_FIELD = 'seen'

export function meetingPage(
  path: string,
  show: (request: DeskPageRequest, meeting: Meeting) => Promise<PageResponse>,
  submit: (request: DeskPageRequest, meeting: Meeting, form: SubmittedForm) => Promise<PageResponse>,
): DeskPage {
  return {
    path,
    show: (request) => withMeeting(request, request.query.election ?? '', show),
    submit: (request, form) =>
      withMeeting(request, form.text('election'), (local, meeting) => submit(local, meeting, form)),
  }
}

async function withMeeting(
  request: DeskPageRequest,
  uuid: string,
  use: (request: DeskPageRequest, meeting: Meeting) => Promise<PageResponse>,
): Promise<PageResponse> {
  if (!isUuid(uuid)) return unknownElection(request)

  const { value: id, problem: unread } = await readMeetingId(request.network!, uuid)
  if (id === undefined && unread === undefined) return unknownElection(request)
  const { value, problem = unread } = id === undefined ? {} : await request.network!.meeting(id)
  if (value === undefined) return { title: request.texts.problem, body: errorHtml(request.texts, problem) }

  const meeting = meetingOf(value)
  const { roster } = meeting
  if (roster.roll === undefined) return { goTo: linkIn(meeting, 'election') }

  const subject = { name: roster.title, timeZone: await electionZone(request, roster.uuid, roster) }
  return about(request, subject, async (local) => {
    const answer = await use(local, meeting)
    if (!('body' in answer)) return answer
    const end = facts([[local.texts.meeting.closes.label, timeText(local.texts, roster.closesAt)]])
    return { ...answer, body: [answer.body, end] }
  })
}

/** Returns the address of a page about the meeting or its roster. */
export function linkIn(
  meeting: Meeting,
  path: string,
  more: Readonly<Record<string, string | number>> = {},
): string {
  return linkTo(path, rosterIdOf(meeting), more)
}

interface MeetingAct<P extends ActPlan, Outcome = unknown> {
  /** The hash of the plan that the clerk has seen. */
  readonly shown: string
  readonly plan: (meeting: Meeting) => P | Promise<P>
  readonly act: UnreportedAct<P, Outcome>
  /** Signs what follows from the approved plan alone. */
  readonly onSigned?: (outcome: Outcome, plan: ApprovedPlan<P>, session: SigningSession) => Promise<void>
  /** The page and the form that asked for the act. */
  readonly path: string
  readonly form: SubmittedForm
}

/**
 * Plans an act with the meeting read anew, and signs it in the background if its hash is still the shown one.
 * Leads to the meeting's page, which shows how it ends. An act with consequences first gets a page of its own.
 */
export async function signMeetingAct<P extends ActPlan, Outcome>(
  request: DeskPageRequest,
  known: Meeting,
  office: DeskOffice,
  asked: MeetingAct<P, Outcome>,
): Promise<PageResponse> {
  const { work, network, folder } = request
  const goTo = linkIn(known, 'meeting')
  const key = (await meetingKeys(request, known))[office]
  if (key === undefined) return { goTo }

  const preview = await previewConsequences(request, known, asked)
  if ('screen' in preview) return preview.screen

  await work.begin(goTo, async (reporter) => {
    const session = await beginSigning(folder, await network!.connection(), office, key, reporter)
    const meeting = meetingOf(await followMeeting(session.client, known.id, known))
    try {
      const plan = acceptDisclosure(
        await addConsequences(request, await asked.plan(meeting)),
        preview,
        session.key,
      )
      const approved = approve(plan, asked.form.text(SEEN_FIELD) || asked.shown)
      const outcome = await asked.act.sign(approved, session)
      await asked.onSigned?.(outcome, approved, session)
    } finally {
      network!.forget(known.id)
    }
  })
  return { goTo }
}

/** Draws the consequences that the clerk has not seen or accepted, with the same form again. Else reads the acceptance. */
async function previewConsequences<P extends ActPlan>(
  request: DeskPageRequest,
  known: Meeting,
  { shown, plan: makePlan, path, form, act }: Omit<MeetingAct<P>, 'onSigned'>,
): Promise<{ readonly screen: PageResponse } | DisclosureOptions> {
  let bare: P
  try {
    bare = await makePlan(meetingOf(await followMeeting(await request.network!.client(), known.id, known)))
  } catch (error) {
    // The meeting's page reports such a failure, when the background work meets it.
    if (isFailure(error)) return {}
    throw error
  }
  if (hashOfPlan(bare) !== shown) return {}

  const plan = await addConsequences(request, bare)
  const isSeen = hashOfPlan(plan) === (form.text(SEEN_FIELD) || shown)
  const taken = isSeen ? takeDisclosure(request, plan, form) : { errors: {} }
  if (!('errors' in taken)) return taken

  const kept = without(form.names, [DISCLOSURE_FIELD])
  const fields = objectFrom(kept, form.exact)
  const viewer = { genesis: await request.network!.knownOffices(), publicKey: undefined, now: request.now }
  const title = wordView(act.view(plan, viewer), viewer, await loadViewLocale(request.texts)).action
  const screen: PageResponse = {
    title,
    errors: taken.errors,
    back: [linkIn(known, 'meeting'), request.texts.back],
    notices: [{ rank: 'act', when: true, deadline: request.now, content: drawProblems(request, plan) }],
    body: postForm(path, [
      hiddenFields({ ...fields, [SEEN_FIELD]: hashOfPlan(plan) }),
      drawDisclosure(request, plan, taken.errors, isSeen ? form : undefined),
      submitRow(title),
    ]),
  }
  return { screen }
}

/** Leads from a motion or a past meeting to the meeting's page, because neither has tasks of its own. */
export function meetingDetour({ slowest, group }: DeskElection): RedirectResponse | undefined {
  if (!group?.roster || !slowest) return undefined
  const isPast = slowest.roll !== undefined && hasEndedWithoutResult(slowest)
  return slowest.isVotedOn || isPast ? goToPage('meeting', group.roster.uuid) : undefined
}
