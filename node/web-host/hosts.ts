/** Chooses the other nodes that a node's pages ask. */
import type { GenesisValidator } from '../../core/ledger/types.ts'
import { normaliseWebAddress } from '../../network/http/requests.ts'
import { listValidatorPageUrls } from '../../network/page-addresses.ts'
import { MAX_HOSTS } from '../home/limits.ts'
import type { PagesSettings } from '../home/pages-settings.ts'

/** Returns the setting `hosts`, or by default the web addresses on the other validators' cards. */
export function chooseOtherHosts(
  { hosts, address = '' }: Pick<PagesSettings, 'hosts' | 'address'>,
  { validators }: { readonly validators: readonly Pick<GenesisValidator, 'addresses'>[] },
): readonly string[] {
  if (hosts !== undefined) return hosts

  const ownPage = normaliseWebAddress(address)
  // Browsers do not ask a host without TLS from a page with TLS.
  const isUsable = (page: string): boolean => page.startsWith('https:') || !ownPage?.startsWith('https:')
  return listValidatorPageUrls(validators)
    .filter((page) => page !== ownPage && isUsable(page))
    .slice(0, MAX_HOSTS)
}
