/** Implements the commands that word, sign, open, close, cancel and show the motions of a meeting. */
import {
  asResult,
  currentMotion,
  followMeeting,
  type Motion,
  type MotionStage,
  type Proceedings,
  readDescription,
  recordFigures,
  turnoutOf,
} from '../../../client/index.ts'
import { decide } from '../../../client/verdict/index.ts'
import {
  companionOf,
  hasResult,
  isVoid,
  openRequests,
  supportersOf,
  type WithCompanion,
} from '../../../core/ledger/index.ts'
import { answerLines, quorumPreview, rulePreview, ruleText } from '../../office/drafts/preview.ts'
import { OfficeError, orFail, usageError } from '../../office/error.ts'
import {
  motionOnFloor,
  putMotion,
  requestOnMotion,
  requestsFor,
  type Seat,
  signMotion,
  startMotion,
} from '../../office/meeting/acts.ts'
import { motionDraft, type Wording } from '../../office/meeting/drafts.ts'
import { loadMotionRolls } from '../../office/meeting/rolls.ts'
import { type NetworkOptions, withNetwork } from '../../office/network.ts'
import { type OfficeOptions, withOffice } from '../../office/offices.ts'
import { resultFields, resultText } from '../../office/records/result-text.ts'
import { count, oneLine, table } from '../../office/text.ts'
import type { Context } from '../context.ts'

type RollOptions = OfficeOptions & { readonly motions: string }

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

export async function runWord(
  id: string,
  question: string,
  options: OfficeOptions & Partial<Wording>,
  context: Context,
): Promise<void> {
  const { seats, majority, answers = ['Yes', 'No', 'Abstain'] } = options
  if (seats === undefined && majority === undefined)
    throw usageError('say what the motion needs, such as --majority "more than 1/2 of valid votes"')
  if (seats !== undefined && options.answers === undefined)
    throw usageError('name the candidates with --answers')
  await seated('administrator', id, options, context, async (seat) => {
    const draft = motionDraft(seat.meeting, { ...options, question, answers })
    await confirm(context, wordingLines({ ...draft, draft }))
    await putMotion(seat, draft, 'Reworded')
  })
}

export function runSign(id: string, number: string, options: RollOptions, context: Context): Promise<void> {
  return onMotion('sign', id, number, options, context, async (seat, motion) =>
    signMotion(seat, await loadMotionRolls(options.motions, seat.meeting), motion),
  )
}

export function runOpen(id: string, number: string, options: RollOptions, context: Context): Promise<void> {
  return onMotion('open', id, number, options, context, async (seat, motion, shown) =>
    startMotion(
      seat,
      await loadMotionRolls(options.motions, seat.meeting),
      motion,
      reasonIn(shown, 'open', seat),
    ),
  )
}

export function runClose(
  id: string,
  number: string,
  options: OfficeOptions,
  context: Context,
): Promise<void> {
  return onMotion('close', id, number, options, context, async (seat, { record }, shown) => {
    const { state } = await requestOnMotion(seat, record, 'close', reasonIn(shown, 'close', seat))
    if (state !== 'made') return
    context.progress('the closing is signed; waiting for the verdict')
    const { client } = seat.connection
    const counted = await asResult(client.waitFor(record.draft.uuid, hasResult, seat.timeout * 1000))
    if (!counted.ok) context.warn(counted.error.detail)
  })
}

export function runCancel(
  id: string,
  number: string,
  options: OfficeOptions & { readonly reason: string },
  context: Context,
): Promise<void> {
  return onMotion('cancel', id, number, options, context, (seat, { record }) =>
    requestOnMotion(seat, record, 'cancel', options.reason),
  )
}

export async function runShow(id: string, options: NetworkOptions, context: Context): Promise<void> {
  report(orFail(await withNetwork(options, context, ({ client }) => followMeeting(client, id))), context)
}

/** Returns the reason of a request that the registrar was shown, or else the usual one. */
function reasonIn({ record, time }: Motion, kind: 'open' | 'close', { key }: Seat): string {
  const { signed, unsigned } = requestsFor(record, kind, key.publicKey, time)
  return [...unsigned, ...signed][0]?.reason ?? 'In the meeting'
}

function onMotion(
  verb: string,
  id: string,
  number: string,
  options: OfficeOptions,
  context: Context,
  act: (seat: Seat, motion: Motion, shown: Motion) => Promise<unknown>,
): Promise<void> {
  return seated('registrar', id, options, context, async (seat) => {
    const motion = motionOnFloor(seat.meeting, Number(number))
    await confirm(context, [
      ...wordingLines(motion.record),
      ...standingLines(motion),
      `You are about to ${verb} it.`,
    ])
    // The question may have stayed on the screen for a long time.
    const meeting = orFail(await followMeeting(seat.connection.client, id, seat.meeting))
    await act({ ...seat, meeting }, motionOnFloor(meeting, motion.number), motion)
  })
}

/** Runs an officer's act, and then reports how far the meeting is. */
function seated(
  office: 'administrator' | 'registrar',
  id: string,
  options: OfficeOptions,
  context: Context,
  act: (seat: Seat) => Promise<void>,
): Promise<void> {
  return withOffice(office, options, context, async (connection, key) => {
    const meeting = orFail(await followMeeting(connection.client, id))
    await act({ connection, meeting, key, timeout: options.timeout })
    report(orFail(await followMeeting(connection.client, id, meeting)), context)
  })
}

async function confirm(context: Context, lines: readonly string[]): Promise<void> {
  if (!(await context.confirms(lines))) throw new OfficeError('not-confirmed', 'nothing was signed')
}

function wordingLines(motion: WithCompanion): readonly string[] {
  const { uuid, description, questions } = motion.draft
  const { rules } = companionOf(motion)
  const lines = questions.flatMap((question, i) => [
    `${oneLine(question.question)} (${ruleText(question)})`,
    ...answerLines(question, rules?.questions[i]),
    ...rulePreview(question, rules?.questions[i]),
  ])
  return [oneLine(readDescription(description).text), ...lines, ...quorumPreview(uuid, rules)].filter(Boolean)
}

function standingLines({ record, time, number, stage }: Motion): readonly string[] {
  const figures = recordFigures(record)
  if (stage === 'decided') return [resultText(decide(figures))]
  const { roll, voters } = turnoutOf(figures)
  const requests = openRequests(record, time).map((pending) => {
    const { change, reason } = pending.request
    const missing = count(record.draft.registrarThreshold - supportersOf(pending).length, 'more signature')
    return `A request to ${change.kind} it needs ${missing}. Its reason: ${oneLine(reason)}`
  })
  const turnout = stage === 'open' ? [`${voters.sum} of ${roll} members have voted.`] : []
  return [`Motion ${number} ${STAGES[stage]}.`, ...turnout, ...requests]
}

function report({ id, roster, motions }: Proceedings, context: Context): void {
  const { draft } = roster.record
  const current = currentMotion(motions)
  const isOver = isVoid(roster.record)
  const rows = motions.map(({ record, stage }) => [record.draft.uuid, record.draft.name, stage])
  context.say(oneLine(draft.name), ...(isOver ? ['The meeting is over.'] : []), '')
  if (current === undefined) context.say('No motion has been worded.')
  else context.say(table([['uuid', 'motion', 'stage'], ...rows]), '', ...standingLines(current))
  context.end({
    ok: true,
    meeting: id,
    roster: draft.uuid,
    isOver,
    current: current?.number,
    motions: motions.map(motionJson),
  })
}

function motionJson({ record, number, stage }: Motion): object {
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
