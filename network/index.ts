/**
 * Exports the `Transport` interface, its libp2p implementation, and the encodings of all requests, responses
 * and gossip messages.
 */
export { type DeadlineTimer, systemTimer } from './deadline.ts'
export type { Libp2pOptions, Libp2pTransport } from './hosts/host.ts'
export { createLibp2pTransport } from './hosts/libp2p-transport.ts'
export { decodeForm, encodeForm, FORM_TYPE, isFormType, maxFormBytes, RESPONSE_TYPE } from './http/form.ts'
export { createHybridTransport } from './http/hybrid-transport.ts'
export { type Fetch, isWebAddress, post, webAddress } from './http/requests.ts'
export {
  type HttpResponder,
  responseBody,
  WEB_PROTOCOLS,
  wholeBody,
  withHttpResponder,
} from './http/responses.ts'
export { createChunkLimit, guardHttp, guardRequests } from './http/server-limits.ts'
export { createHttpTransport, isBusyStatus } from './http/transport.ts'
export * from './limits.ts'
export * from './messages/blocks.ts'
export * from './messages/pulse.ts'
export * from './messages/queries.ts'
export * from './messages/transactions.ts'
export * from './messages/voting.ts'
export { hostOfIp } from './peers/connection-pruning.ts'
export { derivePeerName } from './peers/peer-id.ts'
export { webPath } from './protocol-ids.ts'
export { PROTOCOL_LIMITS, type ProtocolLimits, TOPIC_LIMITS, type TopicLimits } from './protocol-limits.ts'
export { displace, RequestSlots, type SlotHolder } from './rpc/request-slots.ts'
export type { WholeResponse } from './rpc/response-frames.ts'
export type { TransportTuning } from './tuning.ts'
export * from './types.ts'
