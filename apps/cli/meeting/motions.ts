/** Implements the commands that word, sign, open, close, cancel and show the motions of a meeting. */

import {
  asResult,
  currentMotion,
  followMeeting,
  type MeetingMotion,
  type MeetingProceedings,
  type MotionStage,
  readDescription,
  recordFigures,
  turnoutOf,
} from '../../../client/index.ts'
import { decide } from '../../../client/verdict/index.ts'
import { shell } from '../../../core/base/index.ts'
import {
  companionOf,
  hasEndedWithoutResult,
  hasResult,
  openRequests,
  supportersOf,
  type WithCompanion,
} from '../../../core/ledger/index.ts'
import {
  acceptDisclosure,
  answerLines,
  buildMotionDraft,
  type DisclosureOptions,
  type MotionAct,
  type MotionPlan,
  type MotionWording,
  motionOnFloor,
  planMotion,
  planWording,
  quorumPreview,
  requestsFor,
  requireMotionAllowed,
  rulePreview,
  ruleText,
  signMotion,
  signWording,
  withConsequences,
} from '../../office/acts/index.ts'
import {
  count,
  MOTIONS_BYTES_MAX,
  oneLine,
  readText,
  resultFields,
  resultText,
  table,
  usageError,
} from '../../office/base/index.ts'
import type { ConnectionOptions, SigningSession } from '../../office/network/index.ts'
import { motionRoll, motionRollsIn } from '../../office/register/index.ts'
import { requireApproval, requireUnchanged } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal } from '../layout/layout.ts'
import { type Wording, wordingOf } from '../wording.ts'

const STAGES: Readonly<Record<MotionStage, string>> = {
  unsigned: 'waits for registrars to sign it',
  keying: 'waits for the trustees to make its key',
  ready: 'can be opened',
  open: 'is open',
  counting: 'is being counted',
  decided: 'is counted',
  cancelled: 'was cancelled',
  lapsed: 'has lapsed without a result',
}

const NEXT_ACTS: Partial<Record<MotionStage, MotionAct>> = { unsigned: 'sign', ready: 'open', open: 'close' }

const VERBS: Readonly<Record<MotionAct, string>> = {
  sign: 'Sign',
  open: 'Open the vote on',
  close: 'Close the vote on',
  cancel: 'Cancel',
}

export async function runMotion(
  id: string,
  question: string,
  options: OfficeKeyOptions & Partial<MotionWording>,
  context: CommandContext,
): Promise<void> {
  const { description, quorum, seats, cannotWin, majority, answers = ['Yes', 'No', 'Abstain'] } = options
  if (seats === undefined && majority === undefined)
    throw usageError('say what the motion needs, such as --majority "more than 1/2 of valid votes"')
  if (seats !== undefined && options.answers === undefined)
    throw usageError('name the candidates with --answers')

  await withMeeting('administrator', id, options, context, async (session, meeting) => {
    const plan = planWording(
      meeting,
      { question, description, answers, seats, cannotWin, majority, quorum },
      'Reworded',
    )
    const draft = buildMotionDraft(meeting, plan.content.wording)
    await signWording(
      await requireApproval(context, plan, wordingLines({ ...draft, draft }), 'Publish this motion?'),
      session,
    )
  })
}

export async function runShow(
  id: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  printMeeting(await withNetwork(options, context, ({ client }) => followMeeting(client, id)), context)
}

/** Returns the reason of a request that the registrar was shown, or else the usual one. */
function reasonIn({ record, time }: MeetingMotion, kind: MotionAct, { key }: SigningSession): string {
  if (kind === 'sign') return ''
  const { signed, unsigned } = requestsFor(record, kind, key.publicKey, time)
  return [...unsigned, ...signed][0]?.reason ?? 'In the meeting'
}

export const runSign = createRunner('sign')
export const runOpen = createRunner('open')
export const runClose = createRunner('close')
export const runCancel = createRunner('cancel')

type ActOptions = OfficeKeyOptions & DisclosureOptions & { readonly motions?: string }

function createRunner(
  act: MotionAct,
): (id: string, number: string, options: ActOptions, context: CommandContext) => Promise<void> {
  return (id, number, options, context) =>
    withMeeting('registrar', id, options, context, async (session, meeting) => {
      const { client, timeoutS } = session
      const motion = motionOnFloor(meeting, Number(number))
      const { motions: path, reason = reasonIn(motion, act, session) } = options
      const rolls =
        path === undefined
          ? undefined
          : motionRollsIn(await readText(path, MOTIONS_BYTES_MAX), meeting.roster.record, path)
      const planIn = async (read: MeetingProceedings): Promise<MotionPlan> => {
        const roll = rolls && motionRoll(rolls, read.roster.record, motion.number)
        const plan = planMotion(read, motionOnFloor(read, motion.number), act, reason, roll)
        return acceptDisclosure(await withConsequences(client, plan), options, session.key)
      }

      const shown = await planIn(meeting)
      requireMotionAllowed(shown)
      const lines = [...wordingLines(motion.record), ...standingLines(motion, wordingOf(context, 'stderr'))]
      const approved = await requireApproval(context, shown, lines, `${VERBS[act]} motion ${motion.number}?`)

      // The question may have stayed on the screen for a long time.
      const plan = await planIn(await followMeeting(client, id, meeting))
      const status = await signMotion(requireUnchanged(approved, plan), session)
      if (act !== 'close' || status?.state !== 'made') return

      context.progress('the closing is signed; waiting for the verdict')
      const counted = await asResult(client.waitFor(motion.record.draft.uuid, hasResult, timeoutS * 1000))
      if (!counted.ok) context.warn(counted.error.detail)
    })
}

/** Unlocks the key, runs `act`, and prints the meeting's status. */
function withMeeting(
  office: 'administrator' | 'registrar',
  id: string,
  options: OfficeKeyOptions,
  context: CommandContext,
  act: (session: SigningSession, meeting: MeetingProceedings) => Promise<void>,
): Promise<void> {
  return withOffice(office, options, context, async (session) => {
    const meeting = await followMeeting(session.client, id)
    await act(session, meeting)
    printMeeting(await followMeeting(session.client, id, meeting), context)
  })
}

function wordingLines(motion: WithCompanion): readonly string[] {
  const { uuid, description, questions } = motion.draft
  const { rules } = companionOf(motion)
  const lines = questions.flatMap((question, i) => [
    `${oneLine(question.question)} (${ruleText(question)})`,
    ...answerLines(question, rules?.questions[i]),
    ...rulePreview(question, rules, i),
  ])
  return [oneLine(readDescription(description).text), ...lines, ...quorumPreview(uuid, rules)].filter(Boolean)
}

function standingLines({ record, time, number, stage }: MeetingMotion, wording: Wording): readonly string[] {
  const figures = recordFigures(record)
  if (stage === 'decided') return [resultText(decide(figures), wording)]
  const { roll, voters } = turnoutOf(figures)
  const requests = openRequests(record, time).map((pending) => {
    const { change, reason } = pending.request
    const missing = count(record.draft.registrarThreshold - supportersOf(pending).length, 'more signature')
    return `A request to ${change.kind} it needs ${missing}. Its reason: ${oneLine(reason)}`
  })
  const turnout = stage === 'open' ? [`${voters.sum} of ${roll} members have voted.`] : []
  return [`Motion ${number} ${STAGES[stage]}.`, ...turnout, ...requests]
}

function printMeeting({ id, roster, motions }: MeetingProceedings, context: CommandContext): void {
  const { draft } = roster.record
  const current = currentMotion(motions)
  const isOver = hasEndedWithoutResult(roster.record)
  const rows = motions.map(({ record, stage }) => [record.draft.uuid, record.draft.name, stage])
  context.say(oneLine(draft.name), ...(isOver ? ['The meeting is over.'] : []), '')
  if (current === undefined) context.say('No motion has been worded.')
  else
    context.say(
      table([['uuid', 'motion', 'stage'], ...rows]),
      '',
      ...standingLines(current, wordingOf(context)),
    )

  const act = current && !isOver && NEXT_ACTS[current.stage]
  if (act) {
    const args = [act, id, `${current.number}`, ...(act === 'close' ? [] : ['--motions', 'FILE'])]
    context.say(
      atTerminal(
        'Next, for registrars:',
        shell`  psephos meeting ${args} --key REGISTRAR.key ${context.given.network}`,
      ),
    )
  }

  context.end({
    ok: true,
    meeting: id,
    roster: draft.uuid,
    isOver,
    current: current?.number,
    motions: motions.map(motionJson),
  })
}

function motionJson({ record, number, stage }: MeetingMotion): object {
  const figures = recordFigures(record)
  const { roll: members, voters } = turnoutOf(figures)
  const { uuid: election, questions } = record.draft
  const { question } = questions[0]!
  return {
    number,
    election,
    question,
    stage,
    members,
    voted: Number(voters.sum),
    ...resultFields(decide(figures)),
  }
}
