/** Reads what the page needs before its first screen: the election, and the fate of a ballot that was sent. */

import type { Election, ListedElection, Question } from '../../../client/pages.ts'
import { indexBy } from '../../../core/base/collections.ts'
import { collect } from '../../../core/base/lists.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { isBeforeCount, isOpenOrAwaitingCount, takesBallots } from '../../../core/ledger/record/status.ts'
import { codeOf } from '../parts/errors.ts'
import { laterPart } from '../parts/load-site.ts'
import { sleep } from '../parts/sleep.ts'
import { type ArrivedBallot, UNKNOWN_OWNER } from './receipts.ts'
import { drawLooking } from './screens/casting.ts'
import type { VoterSession, VotersClient } from './session.ts'

/**
 * Maximum number of look-ups for a sent ballot. A ballot that has reached the network is final within a few
 * seconds.
 */
const LOOKUPS_MAX = 5
/**
 * How long to keep resending a ballot after a reload. This is shorter than the timeout for casting, because
 * the voter is waiting for the page to open.
 */
const RESUME_MS = 20_000
const LOOK_AGAIN_MS = 1000
/** Maximum length of a list whose names are translated. The page must read each election for that. */
const TRANSLATED_MAX = 12
/** How long the page lists a cancelled election, for voters who still come with its letter. */
export const CANCELLED_LISTED_MS: number = 30 * 86_400_000

const loadNotices = laterPart(() => import('./notices.ts'))
const loadCount = laterPart(() => import('./count.ts'))
const loadKinds = laterPart(() => import('./kinds/kinds.ts'))
const loadAppearance = laterPart(() => import('./appearance/appearance.ts'))
const loadDigits = laterPart(() => import('./return-codes/digits.ts'))
const loadRules = laterPart(() => import('./rules.ts'))
const loadBudgets = laterPart(() => import('./budget/budget.ts'))

/** Reads an election and loads its scripts. If `uuid` names an exchange, reads the exchange's election. */
export async function readElection(
  session: VoterSession,
  voter: VotersClient,
  uuid: string,
): Promise<Election> {
  const named = await voter.election(uuid)
  const election = named.exchangeFor === undefined ? named : await voter.election(named.exchangeFor)
  session.clockAheadMs = Date.now() - election.time
  // The first ballot paper of a series may not be one of this voter's.
  return loadScripts(session, voter, election, uuid !== election.seriesId)
}

/** Loads the scripts for an election's rules, provisions, appearance and special questions. */
export async function loadScripts(
  session: VoterSession,
  voter: VotersClient,
  election: Election,
  needsPictures = true,
): Promise<Election> {
  const seatsOf = (question: Question): number => voter.methodOf(question)?.settings.seats ?? 1
  if (election.rules !== undefined || election.questions.some((question) => seatsOf(question) > 1))
    session.rules ??= await (await loadRules()).openRules(session, seatsOf)

  const addNotices = async (): Promise<void> => {
    if (election.provisions ?? election.corrects ?? election.series)
      session.notices ??= await (await loadNotices()).loadNotices(session, voter.methodOf)
  }
  const addBudgets = async (): Promise<void> => {
    if (!election.rules?.questions.some(({ kind }) => kind === 'budget')) return
    session.budgets ??= await (await loadBudgets()).openBudgets(session)
    Object.assign(election, { questions: session.budgets.shown(election) })
  }
  await Promise.all([addNotices(), addBudgets(), addEndScripts(session, [election])])

  if (election.appearance !== undefined)
    session.appearance ??= await (await loadAppearance()).loadAppearance(session, voter)
  if (takesBallots(election) && needsPictures) session.appearance?.preload(election)

  const { questions } = election
  if (questions.every(({ kind }) => kind === undefined)) return election
  session.kinds ??= await (await loadKinds()).openKinds(session.addTexts, voter.methodOf)
  return Object.assign(election, { questions: questions.map(session.kinds.allowed) })
}

/** Loads the scripts for the check numbers and the counts of these elections. */
export function addEndScripts(session: VoterSession, elections: readonly Election[]): Promise<unknown> {
  const addDigits = async (): Promise<void> => {
    if (elections.some(({ provisions }) => provisions?.returnCodes))
      session.digits ??= await (await loadDigits()).loadDigits(session)
  }
  return Promise.all([addDigits(), addCount(session, elections)])
}

/** Loads the script that describes a count, if one of these elections needs it. */
export async function addCount(session: VoterSession, elections: readonly Election[]): Promise<void> {
  if (
    elections.some(
      ({ status, awaits, finality, disposal }) =>
        awaits ?? finality ?? disposal ?? ['failed', 'abandoned'].includes(status),
    )
  )
    session.count ??= await (await loadCount()).loadCount(session)
}

/**
 * Sets `session.elections` to the open elections, or else to the upcoming ones, or else to those that were
 * cancelled lately. A series is one entry. Returns the id if that list has exactly one.
 */
export async function findOnlyElection(
  session: VoterSession,
  voter: VotersClient,
): Promise<string | undefined> {
  const listed = await voter.currentElections()
  session.exchangeHints = collect(listed, ({ exchangeFor }) => exchangeFor)

  const elections = listed.filter(({ exchangeFor }) => exchangeFor === undefined)
  const ready = elections.filter(({ status }) => status === 'frozen')
  // Treat an election as open while its exchange is open, although the election itself is still a draft.
  const exchanged = new Set(collect(listed.filter(takesBallots), ({ exchangeFor }) => exchangeFor))
  // An election whose count waits stays on the list, because its voters must learn whether it reopens.
  const open = elections.filter((election) => isOpenOrAwaitingCount(election) || exchanged.has(election.uuid))
  // A meeting that waits for its next motion has no open election.
  const waiting = ready.filter(({ seriesId }) => seriesId !== undefined)
  const current = open.length > 0 ? [...open, ...waiting] : ready
  // If the site has enrolment servers, list drafts too, because voters enrol before the election opens.
  const live = session.enrolments?.hasServers === true ? elections.filter(isBeforeCount) : current

  session.elections = await withSeriesJoined(
    voter,
    live.length > 0 ? live : await fetchLatelyCancelled(voter),
  )
  return session.elections.length === 1 ? session.elections[0]?.uuid : undefined
}

async function fetchLatelyCancelled(voter: VotersClient): Promise<readonly ListedElection[]> {
  const since = Date.now() - CANCELLED_LISTED_MS
  return (await voter.currentElections(1)).filter(
    ({ cancelledAt = 0, successor, exchangeFor }) => cancelledAt > since && !successor && !exchangeFor,
  )
}

/** Replaces the members of each series with one entry that has the series' id and name. Sorts by name. */
async function withSeriesJoined(
  voter: VotersClient,
  elections: readonly ListedElection[],
): Promise<VoterSession['elections']> {
  const entries = indexBy(elections, (election) => election.seriesId ?? election.uuid)
  const named = [...entries].map(async ([uuid, election]) => {
    // One incomplete series must not hide the other elections.
    const isRead = uuid !== election.uuid || (entries.size > 1 && entries.size <= TRANSLATED_MAX)
    const { series, translations } = (isRead && (await voter.peek(uuid).catch(ignoreError))) || {}
    return { ...election, translations, ...(series && uuid !== election.uuid && { uuid, name: series.name }) }
  })
  return (await Promise.all(named)).sort((a, b) => a.name.localeCompare(b.name))
}

/**
 * Resumes casting a ballot that was being sent when the page closed. Resends the ballot if the device still
 * has it. Otherwise looks for the ballot on the bulletin board for some seconds. Returns whether the ballot
 * counts.
 */
export async function findSent(
  session: VoterSession,
  voter: VotersClient,
  election: string,
): Promise<boolean> {
  const { ownBallots } = session
  const stored = ownBallots.of(election, session.owner) ?? ownBallots.of(election, UNKNOWN_OWNER)
  if (stored?.sent === undefined || stored.sent === stored.lost) return false

  const { owner } = stored
  session.frame.show(() => drawLooking(session))
  const resumed = await voter
    .resume({ election, tracker: stored.sent, timeoutMs: RESUME_MS })
    .catch((error: unknown) => (codeOf(error) === 'other-ballot' ? null : undefined))

  // This ballot can no longer arrive. The start screen says that it has not.
  if (resumed === null) {
    ownBallots.keep({ ...stored, lost: stored.sent })
    return false
  }

  const settle = (arrived: ArrivedBallot, counts: boolean): boolean => {
    ownBallots.keep(counts ? { election, owner, arrived } : { ...stored, sent: undefined })
    return counts
  }
  if (resumed !== undefined) {
    const { tracker, receipt } = resumed
    const { counts, time } = voter.verify(receipt)
    return settle({ tracker, receipt, time }, counts)
  }
  for (let looks = 0; looks < LOOKUPS_MAX; looks++) {
    if (looks > 0) await sleep(LOOK_AGAIN_MS)
    const { isOnBoard, counts, time, tracker } = await voter.find({ election, tracker: stored.sent })
    if (isOnBoard) return settle({ tracker, time }, counts)
  }
  return false
}
