/**
 * The entry point of the enrolment module, which is part of the voters' page. The module handles elections in
 * which voters get a key, either by logging in or by exchanging the code from a letter. A key is a private
 * credential, and voters use it just like a voting code.
 *
 * The page loads this module only if one of the following is true (see `needed.ts`):
 * - The site's settings list enrolment servers.
 * - The election has an exchange.
 * - This device has a key for the election.
 */

import type { Election } from '../../../../client/pages.ts'
import { mapAsync, without } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { hasEndedWithoutResult, isDraft, isUpcoming } from '../../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-enrolment.ts'
import { sleep } from '../../parts/sleep.ts'
import type { VoterSession } from '../session.ts'
import { openKeys, type VoterKey } from './keys.ts'
import { fetchKeyStatus, refreshLetters } from './letters.ts'
import { handIn, listSentKeys, queryServers, readArrival } from './log-in.ts'
import type { EnrolmentModule, EnrolmentView } from './part.ts'
import { drawChoice } from './screens/choice.ts'
import { drawCopyCheck, drawSaveStep } from './screens/copy.ts'
import { drawKey } from './screens/key.ts'
import { drawLetterForm } from './screens/letter.ts'
import { drawLogInResult } from './screens/log-in.ts'
import { drawStationForm } from './screens/paper.ts'
import { drawEnrolmentEnd, drawEnrolmentStart } from './screens/start.ts'
import { drawVotingStart } from './screens/voting.ts'
import { type EnrolmentState, isEnrolled, keyOf, type LogInReturn, loadClient, redrawStart } from './state.ts'

let arrival: LogInReturn | undefined

/**
 * Reads the result of a log-in from the URL fragment, and saves it for `openEnrolment`. Returns the id of the
 * election that the log-in belongs to.
 */
export function takeLogIn(hash: string): string | undefined {
  const returned = readArrival(hash, openKeys())
  arrival = returned.arrival
  return returned.election
}

/** The information that the voters' page passes to the enrolment module. */
export interface EnrolmentContext {
  /** The URLs of the enrolment servers that are listed in the site's settings. */
  readonly addresses: readonly string[]
  /** Whether voters exchange their letters for keys before the election. */
  readonly hasExchange: boolean
  /** The exchange's uuid, taken from the link in the voter's letter. */
  readonly exchange?: string | undefined
}

/**
 * Opens the enrolment module for one election. The start screen is redrawn when the enrolment servers and the
 * network answer.
 */
export async function openEnrolment(
  session: VoterSession,
  election: Election,
  context: EnrolmentContext,
): Promise<EnrolmentModule> {
  const state: EnrolmentState = {
    ...context,
    session,
    election,
    keys: openKeys(),
    texts: await session.addTexts(TEXTS, loadTexts),
    pause: sleep,
    desks: { kind: 'none' },
    arrival,
  }

  // The exchange is over. The code in the letter was only for the exchange and cannot be used to vote, so
  // clear it from the input field.
  if (state.exchange !== undefined && !isDraft(election))
    Object.assign(session.memory, { typed: '', isFromLink: false })
  arrival = undefined
  if (state.arrival === undefined) void findStatus(state)

  return {
    start: () => drawEnrolmentStart(state),
    end: () => drawEnrolmentEnd(state),
    voting: () => drawVotingStart(state),
    has: (view) => {
      if (view === 'choice') return state.desks.kind === 'there'
      if (view === 'letter') return state.letters?.kind === 'open'
      return state.arrival !== undefined || (view !== 'log-in' && isEnrolled(keyOf(state)))
    },
    // Only the start screen says whether the key is on the roll. A voter who has left the tab open since
    // enrolling must see that too.
    resumes: (view) => !showsKey(view, keyOf(state)),
    draw: (view) => {
      const key = keyOf(state)
      if (state.arrival !== undefined) return drawLogInResult(state, state.arrival)
      if (view === 'choice') return drawChoice(state)
      if (view === 'letter') return drawLetterForm(state)
      if (view === 'log-in' || !isEnrolled(key)) return undefined
      if (view === 'paper') return drawStationForm(state, key)
      if (showsKey(view, key)) return drawKey(state, key)
      return view === 'save' ? drawSaveStep(state, key) : drawCopyCheck(state, key)
    },
    continue: () => {
      if (state.arrival === undefined) return false
      if (state.arrival.kind === 'under-way') void handIn(state, state.arrival)
      else session.replace({ name: 'enrolment', view: 'log-in' })
      return true
    },
  }
}

/** Whether the view draws the key's screen. The views for making a copy do so once a copy has been checked. */
function showsKey(view: EnrolmentView, key: VoterKey | undefined): boolean {
  return view === 'key' || (['save', 'check'].includes(view) && key?.isCopied === true)
}

/** Finds out whether the voter is enrolled or can still enrol, and redraws the start screen. */
async function findStatus(state: EnrolmentState): Promise<void> {
  const { election, addresses } = state
  const isEarly = isDraft(election)
  if (!isEarly) await findUnconfirmed(state)

  const key = keyOf(state)
  if (isEarly && state.hasExchange) void refreshLetters(state)
  if (isEnrolled(key) && isEarly && election.seriesId === undefined)
    state.isVoid = await isEntryVoid(state, key.entry).catch(() => false)
  const canEnrol = !isEnrolled(key) || state.isVoid === true
  if (isEnrolled(key) && !isEarly)
    try {
      state.status = await fetchKeyStatus(state, key)
    } catch (error) {
      state.failure = error
    }
  else if (addresses.length > 0 && canEnrol && isUpcoming(election)) return queryServers(state)
  redrawStart(state)
}

/**
 * Marks this browser's latest key as enrolled if that key is on the roll, even if too few enrolment servers
 * gave receipts for it. Otherwise, searches the roll for the browser's earlier keys. An earlier key is
 * offered to the voter but is not used automatically, because on a shared device it might belong to another
 * person.
 */
export async function findUnconfirmed(state: EnrolmentState): Promise<void> {
  const key = keyOf(state)
  if (key === undefined) return
  const earlier = listEarlierKeys(key)
  if (isEnrolled(key) && earlier.length === 0) return

  const isOnRoll = async (candidate: VoterKey): Promise<boolean | undefined> =>
    (await fetchKeyStatus(state, candidate).catch(ignoreError))?.isOnRoll
  const isLatestOnRoll = key.isSpent === false ? false : await isOnRoll(key)
  if (isLatestOnRoll === undefined) return

  if (isLatestOnRoll) {
    const unconfirmed = key.unconfirmed?.find(({ code }) => code === key.code)
    const isFound = key.receipts.length === 0
    return void state.keys.keep({ ...key, ...unconfirmed, unconfirmed: undefined, isFound })
  }

  for (const candidate of earlier)
    if (await isOnRoll(candidate)) {
      state.earlierKey = candidate
      return
    }
}

/**
 * Returns the keys that this browser sent before `key`, newest first. Each is a complete `VoterKey`, so that
 * it can be stored if the voter picks it.
 */
function listEarlierKeys(key: VoterKey): readonly VoterKey[] {
  const letters = (key.letter?.earlier ?? []).map((code) => ({ code }))
  return [...listSentKeys(key), ...letters]
    .filter(({ code }) => code !== key.code)
    .map((sent) => ({
      ...key,
      ...sent,
      unconfirmed: undefined,
      isSpent: true,
      isFound: true,
      isCopied: false,
    }))
}

/**
 * Whether every exchange that the entry was made for has been abandoned. If so, the key cannot get on the
 * roll.
 */
async function isEntryVoid({ session, election }: EnrolmentState, entry: string): Promise<boolean> {
  const { tickets } = JSON.parse(entry) as { readonly tickets: readonly { readonly election: string }[] }
  const exchanges = without(
    tickets.map((ticket) => ticket.election),
    [election.uuid],
  )
  const client = await loadClient(session)
  const elections = await mapAsync(exchanges, (uuid) => client.election(uuid))
  return elections.length > 0 && elections.every(hasEndedWithoutResult)
}
