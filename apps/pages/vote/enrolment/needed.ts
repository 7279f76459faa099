/**
 * Decides whether the page needs its part for elections whose voters log in. All other voters load nothing of
 * it.
 */
import type { Election } from '../../../../client/pages.ts'
import type { Site } from '../../../../client/site.ts'

/** Where the browser keeps the keys (`keys.ts`). */
export const KEYS_NAME = 'psephos-keys'
/** Begins what follows `#` when a voter comes back from a log-in. */
const FROM_LOG_IN = '#log-in'

/** Whether the address is that of a voter who comes back from a log-in. */
export function isFromLogIn(hash: string): boolean {
  return hash.startsWith(FROM_LOG_IN)
}

/** Whether voters of this election may have to log in, or have a key on this device. */
export function needsEnrolment(site: Pick<Site, 'enrolment'> | undefined, election: Election): boolean {
  const isBeforeEnd = ['draft', 'frozen', 'open'].includes(election.phase)
  return (site?.enrolment !== undefined && isBeforeEnd) || hasKey(election.uuid)
}

/**
 * Whether voters with letters must exchange them before the election. Once it has opened, only asks if a link
 * has `named` an exchange. The link alone proves nothing: any administrator can draft one that names this
 * election.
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
