/** Implements the commands that word, sign, open, close, cancel and show the motions of a meeting. */

import { asResult } from '../../../client/error.ts'
import {
  currentMotion,
  followMeeting,
  type MeetingProceedings,
  type MotionStage,
} from '../../../client/queries/motions.ts'
import type { CertifiedGenesis } from '../../../client/types.ts'
import { decide } from '../../../client/verdict/decide.ts'
import { shell } from '../../../core/base/shell.ts'
import { hasEndedWithoutResult, hasResult } from '../../../core/ledger/record/status.ts'
import { withConsequences } from '../../office/acts/consequences/consequences.ts'
import { type Motion, type MotionAct, meetingOf, planWording } from '../../office/acts/meeting/acts.ts'
import type { MotionWording } from '../../office/acts/meeting/drafts.ts'
import { completeWording, planNamedMotion } from '../../office/acts/meeting/named.ts'
import {
  countMotion,
  MOTION,
  sayTurnout,
  viewMotionRequests,
  WORDING,
} from '../../office/acts/meeting/view.ts'
import { acceptDisclosure, type DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { oneLine, table } from '../../office/base/format/text.ts'
import { resultFields, resultText } from '../../office/base/terminal/result-text.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import type { SigningSession } from '../../office/network/session.ts'
import { requireUnchanged, runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal } from '../layout/layout.ts'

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

export async function runMotion(
  id: string,
  question: string,
  options: OfficeKeyOptions & Partial<MotionWording>,
  context: CommandContext,
): Promise<void> {
  const { description, quorum, seats, cannotWin, majority, answers } = options
  const wording = completeWording({ question, description, answers, seats, cannotWin, majority, quorum })
  await withMeeting('administrator', id, options, context, async (session, meeting) => {
    const plan = planWording(meeting, wording, 'Reworded')
    await runAct(WORDING, plan, session, context, { isRoutine: true })
  })
}

export async function runShow(
  id: string,
  options: ConnectionOptions,
  context: CommandContext,
): Promise<void> {
  await withNetwork(options, context, async ({ client }) =>
    printMeeting(await followMeeting(client, id), await client.genesis(), context),
  )
}

/** Cancels the roster, which ends the meeting. */
export async function runEnd(id: string, options: OfficeKeyOptions, context: CommandContext): Promise<void> {
  // Any other id would cancel an election.
  await withNetwork(options, context, ({ client }) => followMeeting(client, id))
  await (await import('../change/requests.ts')).runCancel(id, options, context)
}

type ActOptions = OfficeKeyOptions & DisclosureOptions & { readonly motions?: string }

/** Returns the function that runs the command of one act. */
export function createRunner(
  act: MotionAct,
): (id: string, number: string, options: ActOptions, context: CommandContext) => Promise<void> {
  return (id, number, options, context) =>
    withMeeting('registrar', id, options, context, async (session, meeting) => {
      const { client, timeoutS } = session
      const named = { ...options, act, number: Number(number) }
      const shown = await planNamedMotion(session, meeting, named)
      // The question may have stayed on the screen for a long time.
      const sign: typeof MOTION.sign = async (approved) => {
        const now = await followMeeting(client, id, meeting)
        const again = await withConsequences(
          client,
          await planNamedMotion(session, now, { ...named, reason: shown.content.reason }),
        )
        return MOTION.sign(requireUnchanged(approved, acceptDisclosure(again, options, session.key)), session)
      }
      const { outcome: status } = await runAct({ ...MOTION, sign }, shown, session, context, {
        isRoutine: true,
        accepting: options,
      })
      if (act !== 'close' || status?.state !== 'made') return

      context.progress('the closing is signed; waiting for the verdict')
      const counted = await asResult(client.waitFor(shown.elections[0]!, hasResult, timeoutS * 1000))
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
    printMeeting(await followMeeting(session.client, id, meeting), session.genesis, context)
  })
}

function printMeeting(meeting: MeetingProceedings, genesis: CertifiedGenesis, context: CommandContext): void {
  const { id, roster, motions } = meetingOf(meeting)
  const current = currentMotion(motions)
  const isOver = hasEndedWithoutResult(roster)
  const rows = motions.map(({ uuid, title, stage }) => [uuid, title, stage])
  context.say(oneLine(roster.title), isOver && 'The meeting is over. Counted motions stand.', '')
  if (current === undefined) context.say('No motion has been worded.')
  else
    context.say(
      table([['uuid', 'motion', 'stage'], ...rows]),
      '',
      ...(current.stage === 'decided'
        ? [resultText(decide(countMotion(current).figures), context)]
        : [
            `Motion ${current.number} ${STAGES[current.stage]}.`,
            ...englishLines([sayTurnout(current), viewMotionRequests(current, { genesis })]),
          ]),
    )

  const act = current && !isOver && NEXT_ACTS[current.stage]
  if (act) {
    const args = [act, id, `${current.number}`, ...(act === 'close' ? [] : ['--motions', 'FILE'])]
    context.say(
      atTerminal('Next, for registrars:', shell`  psephos meeting ${args} ${context.given.registrar}`),
    )
  }

  context.end({
    meeting: id,
    roster: roster.uuid,
    isOver,
    current: current?.number,
    motions: motions.map(motionJson),
  })
}

function motionJson(motion: Motion): object {
  const { number, uuid: election, questions, stage } = motion
  const { figures, members, voted } = countMotion(motion)
  return {
    number,
    election,
    question: questions[0]!.question,
    stage,
    members,
    voted,
    ...resultFields(decide(figures)),
  }
}
