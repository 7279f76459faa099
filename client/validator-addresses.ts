/** Lists the validators' addresses, which a client connects to if its user specifies no peers. */
import type { GenesisValidator } from '../core/ledger/index.ts'

const peerIn = (address: string): string | undefined => address.split('/p2p/').at(-1)

/**
 * Lists every validator's first address, then every validator's second address, and so on. That way, the
 * first peers that the client asks are different validators.
 *
 * Skips an address if its peer id differs from the one in the validator's first address. This stops a
 * validator from posing as several peers.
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
