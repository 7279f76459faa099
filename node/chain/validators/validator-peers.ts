/** Tells which peers are validators' nodes. */
import { decodeSigned, SIGNED_BYTES } from '../../../consensus/message.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { memoize } from '../../../core/base/memoize.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { decodeEnvelope } from '../../../network/messages/blocks.ts'
import { requirePeerIdInAddress, selectDialableAddressesOfOnePeer } from '../../../network/peers/addresses.ts'
import type { GossipValidators, PeerName } from '../../../network/types.ts'

const peersAt = memoize((addresses: readonly string[]) =>
  selectDialableAddressesOfOnePeer(addresses).map(requirePeerIdInAddress),
)

/**
 * Whether this peer is the validator's node. If the validator's addresses name several peer ids, only the
 * first id counts.
 */
export function isPeerOfValidator(
  { addresses }: Pick<GenesisValidator, 'addresses'>,
  peer: PeerName,
): boolean {
  return peersAt(addresses).includes(peer)
}

/** Returns the peer id of the validator's node, if its addresses name one. */
export function peerOfValidator({ addresses }: Pick<GenesisValidator, 'addresses'>): PeerName | undefined {
  return peersAt(addresses)[0]
}

/** Finds the validator that runs on the same node as another one, perhaps with an earlier key. */
export function findSameNode(
  validators: readonly GenesisValidator[],
  other: GenesisValidator,
): GenesisValidator | undefined {
  const peer = peerOfValidator(other)
  return peer === undefined ? undefined : validators.find((validator) => isPeerOfValidator(validator, peer))
}

/** Describes a list of validators for the gossip layer. */
export const validatorsForGossip: (validators: readonly GenesisValidator[]) => GossipValidators = memoize(
  (validators) => ({
    peers: new Set(validators.flatMap((validator) => peerOfValidator(validator) ?? [])),
    quorum: quorum(validators.length),
    isProposal,
  }),
)

function isProposal(payload: Uint8Array): boolean {
  const envelope = decodeEnvelope(payload)
  if (!envelope.ok || envelope.value.block === undefined) return false
  // A message begins with its author's statement. The nested votes are not decoded, because that is costly.
  const signed = decodeSigned(envelope.value.message.subarray(0, SIGNED_BYTES))
  return signed.ok && signed.value.statement.kind === 'proposal'
}

/** Returns the name of the validator whose node has this peer id. Any other peer keeps its id. */
export function peerName(
  validators: readonly Pick<GenesisValidator, 'name' | 'addresses'>[],
  peer: string,
): string {
  return validators.find((validator) => isPeerOfValidator(validator, peer))?.name ?? peer
}
