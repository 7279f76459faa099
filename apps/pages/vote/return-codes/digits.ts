/**
 * Gets the check numbers of a ballot that has arrived, and shows them before its receipt
 * (docs/specification/return-codes.md). The page loads this folder only if an election has return codes.
 */

import { joinSentences } from '../../../../client/format/format.ts'
import type { Election } from '../../../../client/pages.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { loadTexts, TEXTS } from '../../../locales/compiled/vote-digits.ts'
import { notice } from '../../parts/notices.ts'
import type { OwnBallot } from '../receipts.ts'
import { electionOf, type ShownCheckNumbers, type VoterSession } from '../session.ts'
import { type DigitsState, drawDigits } from './screen.ts'
import { openTabBallots } from './tab.ts'

/** How long the page asks for check numbers before it tells the voter to call the office. */
export const DIGITS_WAIT_MS = 30_000

/** Ballots in the same state share a screen. The voter sees the screens in this order. */
const SCREEN_ORDER = ['asking', 'shown', 'failed', 'lost'] as const

/** Loads the texts about check numbers in the page's language. */
export async function loadDigits(session: VoterSession): Promise<ShownCheckNumbers> {
  const texts = await session.addTexts(TEXTS, loadTexts)
  const { ownBallots } = session
  const tab = openTabBallots()
  /** The requests that are under way or have failed, by tracker. */
  const requests = new Map<string, DigitsState>()
  let isChecking = false

  const ask = async (own: OwnBallot, tracker: string, opening: string): Promise<void> => {
    requests.set(tracker, { kind: 'asking' })
    try {
      const voter = await session.voter()
      const digits = await voter.returnCodes({ election: own.election, opening, timeoutMs: DIGITS_WAIT_MS })
      if (tab.of(tracker) !== undefined) tab.settle(voterOf(own), tracker, digits)
      requests.delete(tracker)
    } catch (error) {
      requests.set(tracker, { kind: 'failed', error })
    }
    if (session.step.name === 'done' && session.owner === own.owner) session.replace(session.step)
  }

  const resolveOutcome = (own: OwnBallot, tracker: string): DigitsState => {
    const held = tab.of(tracker)
    if (held === undefined) return { kind: 'lost' }
    if ('digits' in held) return { kind: 'shown', digits: held.digits }
    if (!requests.has(tracker)) void ask(own, tracker, held.opening)
    return requests.get(tracker)!
  }

  const findOwnBallot = (election: string): OwnBallot | undefined =>
    session.owner === undefined ? undefined : ownBallots.of(election, session.owner)
  const isDue = (election: Election): boolean => {
    const { uuid, provisions } = election
    const own = findOwnBallot(uuid)
    if (own?.arrived === undefined || !provisions?.returnCodes || hasEndedWithoutResult(election))
      return false
    // The voter may have passed the screen in another tab, which could not show the numbers.
    return own.isPastDigits !== true || tab.of(own.arrived.tracker) !== undefined
  }

  return {
    keep: (own, tracker, opening) => tab.add(voterOf(own), tracker, opening),
    claim: ({ election, tracker, time }, owner) => {
      if (tracker === undefined) return undefined
      if (tab.of(tracker) === undefined) {
        // Another ballot counts, so this tab's ballots never will.
        tab.remove(voterOf({ election, owner }))
        return undefined
      }

      const { arrived, sent } = ownBallots.of(election, owner) ?? {}
      if (arrived?.tracker === tracker) return arrived
      const arrival = { tracker, time, isEarlier: sent !== undefined && sent !== tracker }
      ownBallots.keep({ election, owner, arrived: arrival })
      return arrival
    },
    screen: (elections) => {
      const due = elections.filter(isDue).map((election) => {
        const own = findOwnBallot(election.uuid)!
        const { tracker, isEarlier = false } = own.arrived!
        return { election, own, tracker, isEarlier, outcome: resolveOutcome(own, tracker) }
      })
      isChecking = due.some(({ outcome }) => outcome.kind !== 'lost')

      const kind = SCREEN_ORDER.find((candidate) => due.some(({ outcome }) => outcome.kind === candidate))
      const ballots = due.filter(({ outcome }) => outcome.kind === kind)
      if (ballots.length === 0) return undefined

      const again = (): void => {
        for (const { tracker } of ballots) requests.delete(tracker)
        session.replace({ name: 'done' })
      }
      const leave = (isMatched: boolean): void => {
        for (const { own } of ballots) {
          tab.remove(voterOf(own))
          ownBallots.keep({ ...own, isPastDigits: true, isMatched })
        }
        // The voter may have stayed for long, so the next screen must ask whether the ballot still counts.
        session.memory.hasJustArrived = false
        session.replace({ name: 'done' })
      }

      return drawDigits(session, texts, { ballots, outcome: ballots[0]!.outcome, again, leave })
    },
    isChecking: () => isChecking,
    remove: (election, owner) =>
      owner === undefined ? tab.removeAll(`${election}/`) : tab.remove(voterOf({ election, owner })),
    reminder: (elections = [electionOf(session)]) =>
      elections.some(({ uuid, provisions }) => provisions?.returnCodes && !findOwnBallot(uuid)?.isMatched) &&
      notice('act', joinSentences([texts().reminder, texts().call])),
  }
}

function voterOf({ election, owner }: OwnBallot): string {
  return `${election}/${owner}`
}
