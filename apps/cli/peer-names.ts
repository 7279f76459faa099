/** Names peers for people. The names come from the validators' certified addresses, never from a peer. */
import type { GenesisValidator } from '../../core/ledger/types.ts'
import { isPeerOfValidator } from '../../node/chain/validators/validator-peers.ts'

/** Whether each of these peers is the node of a validator. */
export function arePeersNamed(
  validators: readonly Pick<GenesisValidator, 'addresses'>[],
  peers: readonly { readonly id: string }[],
): boolean {
  return peers.every(({ id }) => validators.some((validator) => isPeerOfValidator(validator, id)))
}

/** Whether the first address of a validator is that of the node with this peer id. */
export function isListedAt(
  { addresses }: Pick<GenesisValidator, 'addresses'>,
  peerId: string | undefined,
): boolean {
  return addresses[0]?.endsWith(`/p2p/${peerId}`) ?? false
}

/** Shortens the multiaddrs in a text to their hosts and ports. With its peer id, none fits 80 columns. */
export function withoutPeerIds(text: string): string {
  return text.replace(/\/p2p\/\w+/g, '')
}
