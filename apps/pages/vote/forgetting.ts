/**
 * Forgets a voting code when its task ends, because the next person at the screen could vote with it. A task ends
 * when the page returns to a start screen, or when the voter walks away from a screen with nothing to decide.
 *
 * The hash of the code lets a reload show the voter's own receipt. The tab's storage holds it, because a page
 * cannot edit earlier entries of the history. It outlasts the task only if the device has a receipt under it.
 */
import { isVoteUnfinished } from './leaving.ts'
import { emptyMemory, shownId, type VoterSession } from './session.ts'

/** How long a page keeps the voting code while the voter neither answers questions nor touches it. */
export const IDLE_MS: number = 5 * 60_000

const OWNER_NAME = 'psephos-owner'

/** Forgets the voting code, the choices and the progress in a series. */
export function endTask(session: VoterSession): void {
  session.memory = emptyMemory()
  session.guide?.stop()
  if (session.ownBallots.of(shownId(session) ?? '', session.owner) === undefined) session.owner = undefined
  saveOwner(session)
}

/** Whether the task can end after {@link IDLE_MS}. Questions have no limit, because reading takes long. */
export function mayEndIdleTask(session: VoterSession): boolean {
  // A series has its own limit for its overview, and a member of a meeting waits for hours.
  const screens = session.guide ? ['code', 'receipt'] : ['code', 'receipt', 'standing', 'casting']
  // The voter may have left during an outage, after which the page went on to a question.
  const hasLimit =
    screens.includes(session.step.name) || (session.isUnattended && session.step.name === 'question')
  return session.memory.typed !== '' && hasLimit === true && !isVoteUnfinished(session)
}

export function saveOwner({ owner }: VoterSession): void {
  try {
    if (owner === undefined) sessionStorage.removeItem(OWNER_NAME)
    else sessionStorage.setItem(OWNER_NAME, owner)
  } catch {
    // The browser allows no storage, so no receipt outlasts a reload either.
  }
}

export function loadOwner(): string | undefined {
  try {
    return sessionStorage.getItem(OWNER_NAME) ?? undefined
  } catch {
    return undefined
  }
}
