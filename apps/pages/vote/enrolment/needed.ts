/**
 * Decides whether the page must load its enrolment module. Elections with ordinary voting codes do not need
 * that module.
 */
import type { Election } from '../../../../client/pages.ts'
import type { SiteSettings } from '../../../../client/site.ts'
import { isBeforeCount, isUpcoming } from '../../../../core/ledger/record/status.ts'

/** The name under which the browser stores the keys (`keys.ts`). */
export const KEYS_NAME = 'psephos-keys'
/** The prefix of the URL fragment when a voter returns from a log-in. */
const FROM_LOG_IN = '#log-in'

/** Whether the URL fragment shows that the voter has just returned from a log-in. */
export function isFromLogIn(hash: string): boolean {
  return hash.startsWith(FROM_LOG_IN)
}

/**
 * Whether the election needs the enrolment module: either its voters might have to log in, or this device has
 * a key for it.
 */
export function needsEnrolment(
  site: Pick<SiteSettings, 'enrolment'> | undefined,
  election: Election,
): boolean {
  if (site?.enrolment !== undefined && isBeforeCount(election)) return true
  try {
    return localStorage.getItem(KEYS_NAME)?.includes(`"${election.uuid}"`) === true
  } catch {
    return false
  }
}

/**
 * Whether voters must exchange their letters for keys before the election. Once the election has opened,
 * the network is asked only after a hint, such as an exchange in the voter's link.
 *
 * A hint alone proves nothing, because any administrator can draft an exchange that refers to this
 * election. The result is therefore true only if `fetchExchanges` finds an exchange.
 */
export async function hasExchange(
  election: Pick<Election, 'phase' | 'uuid' | 'seriesId'>,
  fetchExchanges: (uuid: string) => Promise<readonly Election[]>,
  hasHint = false,
): Promise<boolean> {
  if (election.seriesId !== undefined || (!hasHint && !isUpcoming(election))) return false
  return (await fetchExchanges(election.uuid)).length > 0
}

/** Whether a change that another tab made to the storage has removed a key. */
export function removesKey({ key, oldValue, newValue }: StorageEvent): boolean {
  const countKeys = (text: string | null): number => (JSON.parse(text ?? '[]') as readonly unknown[]).length
  try {
    return key === KEYS_NAME && countKeys(newValue) < countKeys(oldValue)
  } catch {
    return false
  }
}
