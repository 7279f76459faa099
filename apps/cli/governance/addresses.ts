/**
 * Checks the node addresses in a measure (a change to the network that a validator proposes). The
 * ledger checks only that an address consists of allowed characters, so each validator must check for itself
 * that the address is usable.
 */

import { equalBytes } from '../../../core/base/bytes.ts'
import { includesAny } from '../../../core/base/lists.ts'
import type { Measure } from '../../../core/ledger/state/measure.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { multiaddrToPageUrl } from '../../../network/page-addresses.ts'
import { requirePeerIdInAddress, selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import { OfficeError } from '../../office/base/error.ts'
import { changesIn } from './decisions.ts'

/** Finds an address that nodes cannot use. Any address but the first may be that of the web pages. */
export function findUnusableAddress(addresses: readonly string[]): string | undefined {
  const usable = selectDialableAddressesOfOnePeer(addresses)
  return addresses.find(
    (address, i) => !usable.includes(address) && (i === 0 || multiaddrToPageUrl(address) === undefined),
  )
}

/**
 * Fails if the measure contains an address that nodes cannot use. Also fails if an address has the peer id of
 * an existing validator, unless the new member replaces that validator.
 */
export function requireUsableAddresses(measure: Measure, { validators }: Pick<Genesis, 'validators'>): void {
  const peersOf = (addresses: readonly string[]): readonly string[] =>
    selectDialableAddressesOfOnePeer(addresses).map(requirePeerIdInAddress)
  for (const { joining, leaving } of changesIn({ measure })) {
    if (joining === undefined) continue

    const unusable = findUnusableAddress(joining.addresses)
    if (unusable !== undefined)
      throw new OfficeError(
        'measure-invalid',
        `nodes cannot use the address ${unusable} of "${joining.name}": ` +
          'each address needs a host, a TCP port and the same valid peer id; ask for a new card',
      )

    const owner = validators.find(
      ({ publicKey, addresses }) =>
        !(leaving && equalBytes(publicKey, leaving)) &&
        includesAny(peersOf(joining.addresses), peersOf(addresses)),
    )
    if (owner !== undefined)
      throw new OfficeError(
        'measure-invalid',
        `the addresses of "${joining.name}" have the peer id of the validator "${owner.name}"; ` +
          'ask for a new card',
      )
  }
}
