/**
 * Decides whether the page must load its part for enrolment. Elections with ordinary voting codes do not need
 * that part.
 */
import type { Election } from '../../../../client/pages.ts'
import type { Site } from '../../../../client/site.ts'

/** The name under which the browser stores the keys (`keys.ts`). */
export const KEYS_NAME = 'psephos-keys'
/** The start of the address's fragment when a voter comes back from a log-in. */
const FROM_LOG_IN = '#log-in'

/** Whether the address shows that the voter comes back from a log-in. */
export function isFromLogIn(hash: string): boolean {
  return hash.startsWith(FROM_LOG_IN)
}

/** Whether voters of this election may have to log in, or have a key on this device. */
export function needsEnrolment(site: Pick<Site, 'enrolment'> | undefined, election: Election): boolean {
  const isBeforeEnd = ['draft', 'frozen', 'open'].includes(election.phase)
  return (site?.enrolment !== undefined && isBeforeEnd) || hasKey(election.uuid)
}

/**
 * Whether voters must exchange their letters for keys before the election. `named` is the exchange in the
 * voter's link, if any. Once the election has opened, the result is false without such a link. Even with a
 * link, `exchangesOf` decides, because any administrator can draft an exchange that names this election.
 */
export async function hasExchange(
  { phase, uuid }: Pick<Election, 'phase' | 'uuid'>,
  exchangesOf: (uuid: string) => Promise<readonly Election[]>,
  named?: string,
): Promise<boolean> {
  if (named === undefined && phase !== 'draft' && phase !== 'frozen') return false
  return (await exchangesOf(uuid)).length > 0
}

function hasKey(election: string): boolean {
  try {
    return localStorage.getItem(KEYS_NAME)?.includes(`"${election}"`) === true
  } catch {
    return false
  }
}
