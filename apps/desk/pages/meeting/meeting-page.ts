/** The shared wrapper of the pages about a meeting. Their address names the roster, as `election`. */

import type { Client } from '../../../../client/connection/client.ts'
import { followMeeting, isOnFloor } from '../../../../client/queries/motions.ts'
import { objectFrom } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { type Meeting, meetingOf } from '../../../office/acts/meeting/acts.ts'
import { type ActPlan, type ApprovedPlan, approve, hashOfPlan } from '../../../office/acts/plan.ts'
import { acceptDisclosure, type DisclosureOptions } from '../../../office/acts/requests/disclosure.ts'
import { type UnreportedAct, wordView } from '../../../office/acts/view.ts'
import { ignoring } from '../../../office/base/error.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { beginSigning } from '../../model/desk.ts'
import type { DeskElection } from '../../model/desk-election.ts'
import { electionZone } from '../../model/load-election.ts'
import { loadMeetingKeys, type MeetingKeys, readMeetingId, type Seat, seatIn } from '../../model/meeting.ts'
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
  type DeskScreen,
  linkTo,
  type PageResponse,
  type RedirectResponse,
} from '../page.ts'
import { timeText } from '../phrases.ts'

/** The name of the field with the hash of a plan whose consequences the clerk has seen. */
const SEEN_FIELD = 'seen'

/** A request for such a page, with the meeting and what this desk has of it. */
export interface MeetingVisit extends DeskPageRequest, MeetingKeys {
  readonly meeting: Meeting
  /** The uuid of the roster. */
  readonly uuid: string
  readonly seat: Seat
  readonly isOver: boolean
}

export function meetingPage(
  path: string,
  show: (visit: MeetingVisit) => Promise<PageResponse>,
  submit: (visit: MeetingVisit, form: SubmittedForm) => Promise<PageResponse>,
): DeskPage {
  return {
    path,
    show: (request) => withMeeting(request, request.query.election ?? '', show),
    submit: (request, form) => withMeeting(request, form.text('election'), (visit) => submit(visit, form)),
  }
}

async function withMeeting(
  request: DeskPageRequest,
  named: string,
  use: (visit: MeetingVisit) => Promise<PageResponse>,
): Promise<PageResponse> {
  if (!isUuid(named)) return unknownElection(request)

  const { value: id, problem: unread } = await readMeetingId(request.network!, named)
  if (id === undefined && unread === undefined) return unknownElection(request)
  const { value, problem = unread } = id === undefined ? {} : await request.network!.meeting(id)
  if (value === undefined) return { title: request.texts.problem, body: errorHtml(request.texts, problem) }

  const meeting = meetingOf(value)
  const { roster, motions } = meeting
  const { uuid } = roster
  if (roster.roll === undefined) return goToPage('election', uuid)

  const seat = seatIn(request, meeting)
  const isOver = hasEndedWithoutResult(roster) && !motions.some(isOnFloor)
  if (isOver) seat.keyring.lock()
  const subject = { name: roster.title, timeZone: await electionZone(request, uuid, roster) }
  return about(request, subject, async (local) => {
    const answer = await use({
      ...local,
      ...(await loadMeetingKeys(local, meeting)),
      meeting,
      uuid,
      seat,
      isOver,
    })
    if (!('body' in answer)) return answer
    const end = facts([[local.texts.meeting.closes.label, timeText(local.texts, roster.closesAt)]])
    return { ...answer, body: [answer.body, end] }
  })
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
  visit: MeetingVisit,
  office: DeskOffice,
  asked: MeetingAct<P, Outcome>,
): Promise<PageResponse> {
  const { work, network, folder, meeting, uuid } = visit
  const goTo = linkTo('meeting', uuid)
  const key = visit.keys[office]
  if (key === undefined) return { goTo }

  const planAnew = async (client: Client): Promise<P> =>
    asked.plan(meetingOf(await followMeeting(client, meeting.id, meeting)))
  // The meeting's page reports a failure, when the background work meets it.
  const bare = await planAnew(await network!.client()).catch(ignoring())
  const seen = asked.form.text(SEEN_FIELD) || asked.shown
  const preview =
    bare && hashOfPlan(bare) === asked.shown ? await previewConsequences(visit, bare, seen, asked) : {}
  if ('body' in preview) return preview

  await work.begin(goTo, async (reporter) => {
    const session = await beginSigning(folder, await network!.connection(), office, key, reporter)
    try {
      const plan = await addConsequences(visit, await planAnew(session.client))
      const approved = approve(acceptDisclosure(plan, preview, session.key), seen)
      const outcome = await asked.act.sign(approved, session)
      await asked.onSigned?.(outcome, approved, session)
    } finally {
      network!.forget(meeting.id)
    }
  })
  return { goTo }
}

/** Draws the consequences that the clerk has not seen or accepted, with the same form again. Else reads the acceptance. */
async function previewConsequences<P extends ActPlan>(
  visit: MeetingVisit,
  bare: P,
  seen: string,
  { path, form, act }: Omit<MeetingAct<P>, 'onSigned'>,
): Promise<DeskScreen | DisclosureOptions> {
  const { texts, network, uuid, now } = visit
  const plan = await addConsequences(visit, bare)
  const isSeen = hashOfPlan(plan) === seen
  const taken = isSeen ? takeDisclosure(visit, plan, form) : { errors: {} }
  if (!('errors' in taken)) return taken

  const fields = objectFrom(without(form.names, [DISCLOSURE_FIELD]), form.exact)
  const viewer = { genesis: await network!.knownOffices(), publicKey: undefined, now }
  const title = wordView(act.view(plan, viewer), viewer, await loadViewLocale(texts)).action
  return {
    title,
    errors: taken.errors,
    back: [linkTo('meeting', uuid), texts.back],
    notices: [{ rank: 'act', when: true, deadline: now, content: drawProblems(visit, plan) }],
    body: postForm(path, [
      hiddenFields({ ...fields, [SEEN_FIELD]: hashOfPlan(plan) }),
      drawDisclosure(visit, plan, taken.errors, isSeen ? form : undefined),
      submitRow(title),
    ]),
  }
}

/** Leads from a motion or a past meeting to the meeting's page, because neither has tasks of its own. */
export function meetingDetour({ slowest, group }: DeskElection): RedirectResponse | undefined {
  if (!group?.roster || !slowest) return undefined
  const isPast = slowest.roll !== undefined && hasEndedWithoutResult(slowest)
  return slowest.isVotedOn || isPast ? goToPage('meeting', group.roster.uuid) : undefined
}
