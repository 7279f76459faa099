/** The addresses at which a client asks the validators, if its user names no peers. */
import type { GenesisValidator } from '../core/ledger/index.ts'

const peerIn = (address: string): string | undefined => address.split('/p2p/').at(-1)

/**
 * Lists the first address of each validator, then the second address of each and so on, so that the first
 * peers asked are different validators. Leaves out an address whose peer id differs from that of the
 * validator's first address, so that a validator cannot pose as several peers.
 */
export function validatorAddresses(
  validators: readonly Pick<GenesisValidator, 'addresses'>[],
): readonly string[] {
  return validators
    .flatMap(({ addresses }) => [
      ...addresses.filter((one) => peerIn(one) === peerIn(addresses[0]!)).entries(),
    ])
    .sort(([one], [other]) => one - other)
    .map(([, address]) => address)
}
