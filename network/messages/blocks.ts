/** Messages for consensus, synchronisation and light clients. */
import * as ssz from '../../core/base/ssz/index.ts'
import * as limits from '../limits.ts'
import { defineMessageCodec, type MessageCodec } from './codec.ts'

/**
 * A message on the gossip topic `consensus`. If it is a proposal, or a round change that refers to a prepared
 * block, the block is attached. The block lists only the ids of its transactions.
 */
export interface ConsensusEnvelope {
  readonly message: Uint8Array
  readonly block?: Uint8Array
  /**
   * A counter that changes each time the message is resent. It is absent the first time. Without it, gossip
   * would drop the resent message as a duplicate, and a validator that was offline would not get it.
   */
  readonly repeat?: number
}

const REPEAT: ssz.SszSchema<number | undefined> = ssz.converted(
  ssz.SAFE_UINT64,
  (repeat) => repeat ?? 0,
  (number) => (number === 0 ? undefined : number),
)
export const ENVELOPE: MessageCodec<ConsensusEnvelope> = defineMessageCodec(
  'consensus envelope',
  ssz.container({
    message: ssz.bytesUpTo(limits.MAX_CONSENSUS_MESSAGE_BYTES),
    block: ssz.optional(ssz.bytesUpTo(limits.MAX_BLOCK_BYTES)),
    repeat: REPEAT,
  }),
)
export const encodeEnvelope: ssz.SszEncode<ConsensusEnvelope> = ENVELOPE.encode
export const decodeEnvelope: ssz.SszDecode<ConsensusEnvelope> = ENVELOPE.decode

/**
 * An encoded block with its encoded certificate. It is sent as a chunk of the `blocks` response, and as a
 * message on the gossip topic `blocks`. In gossip, the block lists only the ids of its transactions.
 */
export interface CertifiedBlock {
  readonly block: Uint8Array
  readonly certificate: Uint8Array
}

export const CERTIFIED_BLOCK: MessageCodec<CertifiedBlock> = defineMessageCodec(
  'certified block',
  ssz.container({
    block: ssz.bytesUpTo(limits.MAX_BLOCK_BYTES),
    certificate: ssz.bytesUpTo(limits.MAX_CERTIFICATE_BYTES),
  }),
)
export const encodeCertifiedBlock: ssz.SszEncode<CertifiedBlock> = CERTIFIED_BLOCK.encode
export const decodeCertifiedBlock: ssz.SszDecode<CertifiedBlock> = CERTIFIED_BLOCK.decode

/** Response of `status`. The request is empty. */
export interface StatusResponse {
  readonly networkId: Uint8Array
  readonly height: number
  readonly blockId: Uint8Array
  /**
   * The peer's clock in milliseconds since 1970. Other nodes compare their clocks with it and use it for
   * nothing else.
   */
  readonly time: number
}

export const STATUS: MessageCodec<StatusResponse> = defineMessageCodec(
  'status',
  ssz.container({
    networkId: ssz.BYTES32,
    height: ssz.SAFE_UINT64,
    blockId: ssz.BYTES32,
    time: ssz.SAFE_UINT64,
  }),
)
export const encodeStatus: ssz.SszEncode<StatusResponse> = STATUS.encode
export const decodeStatus: ssz.SszDecode<StatusResponse> = STATUS.decode

/**
 * Request of `statement`: asks for the latest consensus vote by `validator` that the peer knows. The response
 * is that vote as an encoded signed statement, or nothing.
 */
export interface StatementRequest {
  readonly validator: Uint8Array
}

export const STATEMENT_REQUEST: MessageCodec<StatementRequest> = defineMessageCodec(
  'statement request',
  ssz.container({ validator: ssz.BYTES32 }),
)
export const encodeStatementRequest: ssz.SszEncode<StatementRequest> = STATEMENT_REQUEST.encode
export const decodeStatementRequest: ssz.SszDecode<StatementRequest> = STATEMENT_REQUEST.decode

/**
 * Request of `reached`: asks a validator for the height that it has reached. The validator signs the height
 * together with the random `nonce`.
 */
export interface ReachedRequest {
  readonly nonce: Uint8Array
}

export const REACHED_REQUEST: MessageCodec<ReachedRequest> = defineMessageCodec(
  'request for a height',
  ssz.container({ nonce: ssz.BYTES32 }),
)
export const encodeReachedRequest: ssz.SszEncode<ReachedRequest> = REACHED_REQUEST.encode
export const decodeReachedRequest: ssz.SszDecode<ReachedRequest> = REACHED_REQUEST.decode

export interface ReachedResponse {
  readonly validator: number
  readonly signature: Uint8Array
  /**
   * The encoded certificate of the validator's last block, which proves its height. Empty before the first
   * block.
   */
  readonly certificate: Uint8Array
}

export const REACHED: MessageCodec<ReachedResponse> = defineMessageCodec(
  'height of a validator',
  ssz.container({
    validator: ssz.SAFE_UINT64,
    signature: ssz.bytesUpTo(64),
    certificate: ssz.bytesUpTo(limits.MAX_CERTIFICATE_BYTES),
  }),
)
export const encodeReached: ssz.SszEncode<ReachedResponse> = REACHED.encode
export const decodeReached: ssz.SszDecode<ReachedResponse> = REACHED.decode

/** Request of `around`: asks a node to send `reached` and `statement` to validators within `hops` of it. */
export interface AroundRequest extends ReachedRequest, StatementRequest {
  readonly hops: number
}

export const AROUND_REQUEST: MessageCodec<AroundRequest> = defineMessageCodec(
  'request for the heights of neighbours',
  ssz.container({ nonce: ssz.BYTES32, validator: ssz.BYTES32, hops: ssz.SAFE_UINT64 }),
)
export const encodeAroundRequest: ssz.SszEncode<AroundRequest> = AROUND_REQUEST.encode
export const decodeAroundRequest: ssz.SszDecode<AroundRequest> = AROUND_REQUEST.decode

/** One validator's responses to `reached` and `statement`. The second is empty if it knows no statement. */
export interface RelayedResponse {
  readonly reached: Uint8Array
  readonly statement: Uint8Array
}

export const RELAYED: MessageCodec<RelayedResponse> = defineMessageCodec(
  'relayed height of a validator',
  ssz.container({
    reached: ssz.bytesUpTo(REACHED.maxBytes),
    statement: ssz.bytesUpTo(limits.MAX_STATEMENT_BYTES),
  }),
)
export const encodeRelayed: ssz.SszEncode<RelayedResponse> = RELAYED.encode
export const decodeRelayed: ssz.SszDecode<RelayedResponse> = RELAYED.decode

/**
 * Request of `blocks`: asks for at most `count` blocks (1..MAX_BLOCKS_PER_REQUEST), starting at height
 * `from`.
 */
export interface BlocksRequest {
  readonly from: number
  readonly count: number
}

const COUNT: ssz.SszSchema<number> = ssz.converted(
  ssz.SAFE_UINT64,
  (count) => Math.min(count, limits.MAX_BLOCKS_PER_REQUEST),
  (count) => {
    if (count < 1 || count > limits.MAX_BLOCKS_PER_REQUEST)
      throw new ssz.SszDecodeError(`a request for ${count} blocks`)
    return count
  },
)
export const BLOCKS_REQUEST: MessageCodec<BlocksRequest> = defineMessageCodec(
  'blocks request',
  ssz.container({ from: ssz.SAFE_UINT64, count: COUNT }),
)
export const encodeBlocksRequest: ssz.SszEncode<BlocksRequest> = BLOCKS_REQUEST.encode
export const decodeBlocksRequest: ssz.SszDecode<BlocksRequest> = BLOCKS_REQUEST.decode

/**
 * Request of `light`: asks for the headers that a light client needs to get from height `from` to the target
 * height. The response contains, in order, the last header before each change of the validator set, and then
 * the target's header.
 */
export interface LightRequest {
  /** The height of the latest header that the client trusts; 0 for the genesis. */
  readonly from: number
  /** The height of the target; 0 for the newest block. */
  readonly to: number
}

export const LIGHT_REQUEST: MessageCodec<LightRequest> = defineMessageCodec(
  'light request',
  ssz.container({ from: ssz.SAFE_UINT64, to: ssz.SAFE_UINT64 }),
)
export const encodeLightRequest: ssz.SszEncode<LightRequest> = LIGHT_REQUEST.encode
export const decodeLightRequest: ssz.SszDecode<LightRequest> = LIGHT_REQUEST.decode

/** A header with its certificate and the public keys of the validators that are entitled to sign it. */
export interface SentLightBlock {
  readonly header: Uint8Array
  readonly certificate: Uint8Array
  /** Public keys of the validators of this height, in order. */
  readonly validators: readonly Uint8Array[]
  /** Public keys of the validators of the next height; empty if they equal `validators`. */
  readonly nextValidators: readonly Uint8Array[]
}

const KEYS: ssz.SszSchema<readonly Uint8Array[]> = ssz.listOf(ssz.BYTES32, limits.MAX_VALIDATOR_KEYS)
export const LIGHT_BLOCK: MessageCodec<SentLightBlock> = defineMessageCodec(
  'light block',
  ssz.container({
    header: ssz.bytesUpTo(limits.MAX_HEADER_BYTES),
    certificate: ssz.bytesUpTo(limits.MAX_CERTIFICATE_BYTES),
    validators: KEYS,
    nextValidators: KEYS,
  }),
)
export const encodeLightBlock: ssz.SszEncode<SentLightBlock> = LIGHT_BLOCK.encode
export const decodeLightBlock: ssz.SszDecode<SentLightBlock> = LIGHT_BLOCK.decode
