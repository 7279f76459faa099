/**
 * Says what is true of a voter's ballot now. An answer comes from certified state, never from the device's
 * storage. It is about the ballot's own election, which need not be the page's. It has the time of its block,
 * so it is also true if the node lags.
 */
import { joinSentences } from '../../../client/format/format.ts'
import type { Standing, VoterStatus } from '../../../client/pages.ts'
import { hasEndedWithoutResult, hasResult, takesBallots } from '../../../core/ledger/record/status.ts'
import {
  definition,
  type ElementChild,
  EXACT,
  element,
  factList,
  paragraph,
  userText,
} from '../parts/element.ts'
import { PageError } from '../parts/errors.ts'
import type { ArrivedBallot } from './receipts.ts'
import { strong } from './screens/parts.ts'
import type { BallotAnswer, BallotState, VoterSession, VotersClient } from './session.ts'

/** Returns the state of a voting code. `own` is the tracker of the ballot that the voter cast here before. */
export function stateOfCode(status: VoterStatus, own?: string): BallotState {
  if (hasEndedWithoutResult(status)) return 'cancelled'
  if (status.whyInvalid !== undefined) return 'revoked'
  if (status.isStruckOff) return 'struckOff'
  if (status.isSealed) return 'sealed'
  if (status.tracker === undefined) return 'noBallot'
  return status.tracker === own ? 'earlierCounts' : 'codeCounts'
}

function stateOfBallot(standing: Standing, isSealed = false): BallotState {
  const state = stateOfCode({ ...standing, isOnRoll: true })
  if (state !== 'codeCounts') return state === 'struckOff' ? 'struckOffBallot' : state
  if (!standing.isOnBoard) return 'missing'
  return standing.counts ? 'counts' : isSealed ? 'sealed' : 'replaced'
}

/** Reads the election of a status, and returns the answer. `own` is that of {@link stateOfCode}. */
export async function fetchAnswer(
  session: VoterSession,
  status: Standing | VoterStatus,
  own?: string,
): Promise<BallotAnswer> {
  const election = await (await session.voter()).peek(status.election)
  const state = 'isOnBoard' in status ? stateOfBallot(status, election.isSealed) : stateOfCode(status, own)
  const hasNone = state === 'missing' || state === 'noBallot'
  const canReplace = !election.provisions?.oneBallot && (state === 'replaced' || state === 'codeCounts')
  const isSettled = hasResult(election) && election.finality !== 'provisional'
  return {
    election,
    state: state === 'cancelled' && !election.cancelled ? 'noResult' : state,
    tracker: status.tracker,
    time: status.time,
    finality: !hasResult(status) ? 'pending' : isSettled ? 'final' : 'counted',
    canVote: takesBallots(election) && (hasNone || canReplace),
  }
}

/** Reads the status of a ballot that arrived from this device, by its receipt if there is one. */
export function fetchOwnStanding(
  voter: VotersClient,
  election: string,
  { receipt, tracker }: ArrivedBallot,
): Promise<Standing> {
  return receipt === undefined ? voter.find({ election, tracker }) : voter.check(receipt)
}

/** Asks about a ballot that arrived from this device. */
export async function fetchOwnAnswer(
  session: VoterSession,
  election: string,
  arrived: ArrivedBallot,
): Promise<BallotAnswer> {
  const standing = await fetchOwnStanding(await session.voter(), election, arrived)
  if (standing.time < arrived.time)
    throw new PageError('untrusted-answer', 'the answer is older than the ballot')
  return fetchAnswer(session, standing)
}

/** Draws what a state means, and what to do. The state's own text is its heading. */
export function drawAdvice(
  session: VoterSession,
  { state, canVote }: Pick<BallotAnswer, 'state' | 'canVote'>,
): readonly ElementChild[] {
  const texts = session.texts()
  if (state === 'earlierCounts') return []
  const topic = state === 'struckOff' ? 'struckOffBallot' : state === 'noResult' ? 'cancelled' : state
  const help = texts[`${topic}Help`]
  return [paragraph(help), state === 'replaced' && paragraph(texts.replacedWrong({ canVote }))]
}

/** Draws a state with its advice, as a part of a screen. */
export function drawState(
  session: VoterSession,
  answer: Pick<BallotAnswer, 'state' | 'canVote'>,
): readonly ElementChild[] {
  return [strong(session.texts()[answer.state]), drawAdvice(session, answer)]
}

/** Says as of when an answer is true, and whether it can still change. */
export function drawAsOf(
  session: VoterSession,
  { time, election, finality }: Pick<BallotAnswer, 'time'> & Partial<BallotAnswer>,
): HTMLElement {
  const texts = session.texts()
  const outlook = finality && !hasEndedWithoutResult(election) && texts.finality[finality]
  return paragraph(joinSentences([texts.asOf({ time: session.time(time) }), outlook]))
}

/** Names the election and the ballot that an answer is about. */
export function drawSubject(session: VoterSession, { election, tracker }: BallotAnswer): HTMLElement {
  const texts = session.texts()
  const { name, series, translations } = election
  const named = (text: string): HTMLElement => userText(text, { translations })
  return factList(
    definition(texts.election, series && [named(series.name), ' · '], named(name)),
    tracker !== undefined && definition(texts.tracker, element('span', EXACT, tracker)),
  )
}
