/**
 * Stores what this tab knows of the check numbers of its ballots, so that a reload loses nothing. A ballot's
 * opening proves its choices, so this store uses only memory and `sessionStorage`, which end with the tab.
 */
import type { QuestionDigits } from '../../../../client/pages.ts'

/** A ballot's opening until its digits have come, and then only the digits. */
export type TabBallot = { readonly opening: string } | { readonly digits: readonly QuestionDigits[] }

/** The ballots that this tab has sent. Several ballots of a voter can wait, although only one can arrive. */
export interface TabBallots {
  of(tracker: string): TabBallot | undefined
  /** Adds a ballot that is being sent. `voter` names the election and the owner. */
  add(voter: string, tracker: string, opening: string): void
  /** Replaces the openings of all ballots of a voter with the digits of the ballot that counts. */
  settle(voter: string, tracker: string, digits: readonly QuestionDigits[]): void
  remove(voter: string): void
  /** Removes the ballots of all voters whose names begin with `prefix`. */
  removeAll(prefix: string): void
}

type HeldBallot = TabBallot & { readonly voter: string; readonly tracker: string }

const NAME = 'psephos-digits'

/** Opens the store. If the browser allows no storage, the entries last only until a reload. */
export function openTabBallots(): TabBallots {
  let entries = readEntries()
  const write = (next: readonly HeldBallot[]): void => {
    entries = next
    try {
      // Remove the old entries first, so that a full storage does not keep an opening.
      sessionStorage.removeItem(NAME)
      if (next.length > 0) sessionStorage.setItem(NAME, JSON.stringify(next))
    } catch {
      // The storage is full or not allowed.
    }
  }
  const without = (voter: string): readonly HeldBallot[] => entries.filter((entry) => entry.voter !== voter)
  return {
    of: (tracker) => entries.find((entry) => entry.tracker === tracker),
    add: (voter, tracker, opening) =>
      write([...entries.filter((entry) => entry.tracker !== tracker), { voter, tracker, opening }]),
    settle: (voter, tracker, digits) => write([...without(voter), { voter, tracker, digits }]),
    remove: (voter) => write(without(voter)),
    removeAll: (prefix) => write(entries.filter((entry) => !entry.voter.startsWith(prefix))),
  }
}

function readEntries(): readonly HeldBallot[] {
  try {
    const stored: readonly HeldBallot[] = JSON.parse(sessionStorage.getItem(NAME) ?? '[]')
    return stored.filter((entry) => 'opening' in entry || Array.isArray(entry.digits))
  } catch {
    // The data is damaged, or the browser allows no storage.
    return []
  }
}
