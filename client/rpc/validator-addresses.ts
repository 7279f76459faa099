/** Lists the validators' addresses, which a client connects to if its user specifies no peers. */

import { collect, unique } from '../../core/base/index.ts'
import type { GenesisValidator } from '../../core/ledger/index.ts'
import type { TrustRoot } from '../types.ts'
import { parsePageAddress } from './page-address.ts'

/** Matches the multiaddr of a validator's web pages. Captures the host, the port and the scheme. */
const PAGE = /^\/(?:dns[46]?|ip[46])\/([a-z\d.:-]+)\/tcp\/(\d+)\/(https?)\/p2p\/\w+$/

const peerIdOf = (address = ''): string | undefined => address.split('/p2p/').at(-1)

/**
 * Returns the validators whose addresses a client knows without asking: those of its checkpoint, or else the
 * founders.
 */
export function checkpointOrGenesisValidators({
  genesis,
  checkpoint,
}: TrustRoot): readonly Pick<GenesisValidator, 'addresses'>[] {
  const present = checkpoint?.addresses ?? []
  return present.flat().length === 0 ? genesis.validators : present.map((addresses) => ({ addresses }))
}

/**
 * Lists every validator's first address, then every validator's second address, and so on. That way, the
 * first peers that the client asks are different validators.
 *
 * Skips an address if its peer id differs from the one in the validator's first address. This stops a
 * validator from posing as several peers.
 */
export function interleaveValidatorAddresses(
  validators: readonly Pick<GenesisValidator, 'addresses'>[],
): readonly string[] {
  return validators
    .flatMap(({ addresses }) => [
      ...addresses
        .filter((address) => peerIdOf(address) === peerIdOf(addresses[0]) && !PAGE.test(address))
        .entries(),
    ])
    .sort(([a], [b]) => a - b)
    .map(([, address]) => address)
}

/** Returns the web address for a multiaddr such as `/dns4/vote.example/tcp/443/https/p2p/PEER`. */
export function multiaddrToPageUrl(address: string): string | undefined {
  const [, host, port, scheme] = PAGE.exec(address) ?? []
  if (host === undefined) return undefined
  const page = parsePageAddress(`${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`)
  return page.ok ? page.value : undefined
}

/** Lists the validators' web pages, at most one each, so that a validator cannot pose as several peers. */
export function listValidatorPageUrls(
  validators: readonly Pick<GenesisValidator, 'addresses'>[],
): readonly string[] {
  return unique(collect(validators, ({ addresses }) => addresses.map(multiaddrToPageUrl).find(Boolean)))
}
