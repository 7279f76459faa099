/**
 * Builds the names of all protocols and gossip topics. Each name contains the first 8 bytes of the network
 * id, so that peers of different networks cannot talk to each other (T15). Signed data, in contrast, includes
 * the whole id.
 */
import { assert } from '../core/base/assert.ts'
import { toHex } from '../core/base/bytes.ts'
import { buildProtocolPathFromTag } from './protocol-path.ts'
import type { Protocol, Topic } from './types.ts'

/** Returns the part of every name that identifies the network: 16 hexadecimal digits. */
export function networkIdHexPrefix(networkId: Uint8Array): string {
  assert(networkId.length === 32, 'a network id has 32 bytes')
  return toHex(networkId.subarray(0, 8))
}

export function protocolId(networkId: Uint8Array, protocol: Protocol): string {
  return `/${buildProtocolUrlPath(networkId, protocol)}`
}

/**
 * The version of the gossip topics. In version 2, blocks list only the ids of their transactions, and ballots
 * may come with data that speeds up verification. Peers with different versions do not receive each other's
 * gossip.
 */
const TOPIC_VERSION = 2

export function topicName(networkId: Uint8Array, topic: Topic | 'direct'): string {
  return `psephos/${networkIdHexPrefix(networkId)}/${topic}/${TOPIC_VERSION}`
}

/** Returns a protocol's URL path, relative to a node's base address. */
export function buildProtocolUrlPath(networkId: Uint8Array, protocol: Protocol): string {
  return buildProtocolPathFromTag(networkIdHexPrefix(networkId), protocol)
}
