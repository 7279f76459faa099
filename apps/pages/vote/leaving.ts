/** Makes the browser ask before a voter leaves the page between the first choice and the receipt. */
import { isSkipped } from './choices.ts'
import { isFinal } from './screens/casting.ts'
import type { SessionMemory, VoterSession } from './session.ts'

/** How long after a click on a telephone number or a mail address the browser may announce a departure. */
const MAX_CALL_DELAY_MS = 1000

/** Whether leaving would lose a choice, a ballot that has not arrived, or check numbers. */
export function isVoteUnfinished({ memory, guide, digits, step }: VoterSession): boolean {
  const isAtStake = ({ choices, casting }: Pick<SessionMemory, 'choices' | 'casting'>): boolean => {
    if (casting === undefined) return !choices.every(isSkipped)
    return casting.kind !== 'refused' || !isFinal(casting.error)
  }
  return (
    [memory, ...(guide?.forms() ?? [])].some(isAtStake) ||
    (step.name === 'done' && digits?.isChecking() === true)
  )
}

/** Starts to guard a session. The page's own screens are entries of one document, so they never trigger it. */
export function warnBeforeLeaving(session: VoterSession): void {
  // Browsers announce a departure also for the links of the help section, which only open another program.
  let calledAt = -MAX_CALL_DELAY_MS
  addEventListener('click', ({ target, timeStamp }) => {
    if (target instanceof HTMLAnchorElement && /^(tel|mailto):/.test(target.href)) calledAt = timeStamp
  })

  addEventListener('beforeunload', (event) => {
    if (event.timeStamp - calledAt < MAX_CALL_DELAY_MS || !isVoteUnfinished(session)) return
    event.preventDefault()
    // Chrome before version 119 ignores `preventDefault`.
    event.returnValue = true
  })
}
