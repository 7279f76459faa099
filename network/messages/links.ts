/** Encodes the request `links`, by which a node tells its connections (`node/monitoring/tolerance/links.ts`). */
import { assert } from '../../core/base/assert.ts'
import * as ssz from '../../core/base/ssz/index.ts'
import { MAX_LINK_ROWS, MAX_LINKS, MAX_LINKS_REQUEST_BYTES, MAX_PEER_NAME_BYTES } from '../limits.ts'
import type { PeerName } from '../types.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

/** What one node says about itself. */
export interface LinkRow {
  readonly peer: PeerName
  /** The connected nodes of validators, and the connected peers of its settings. */
  readonly links: readonly PeerName[]
  /** Whether it may sign votes and decryptions now. */
  readonly isSigning: boolean
  /** The public key of its trustee. Empty if it has none. */
  readonly trustee: Uint8Array
}

export interface LinksRequest {
  /** The sender's row, and then rows of its neighbours. Without rows, the receiver checks its links. */
  readonly rows: readonly LinkRow[]
  /** Whether the sender lacks the receiver's row. In a check: whether the neighbours check theirs, too. */
  readonly isAsking: boolean
}

const PEER = ssz.textUpTo(MAX_PEER_NAME_BYTES)

export const LINKS_REQUEST: MessageCodec<LinksRequest> = defineMessageCodec(
  'links',
  ssz.container({
    rows: ssz.listOf(
      ssz.container({
        peer: PEER,
        links: ssz.listOf(PEER, MAX_LINKS),
        isSigning: ssz.BOOLEAN,
        trustee: ssz.bytesUpTo(32),
      }),
      MAX_LINK_ROWS,
    ),
    isAsking: ssz.BOOLEAN,
  }),
)
assert(LINKS_REQUEST.maxBytes === MAX_LINKS_REQUEST_BYTES, 'the limit is the size of the largest request')

export const encodeLinksRequest: ssz.SszEncode<LinksRequest> = LINKS_REQUEST.encode
export const decodeLinksRequest: ssz.SszDecode<LinksRequest> = LINKS_REQUEST.decode
