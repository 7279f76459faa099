/**
 * Exports the `Transport` interface, its libp2p implementation, and the encodings of all requests, responses
 * and gossip messages.
 */
export { type DeadlineTimer, setSystemTimer } from './deadline.ts'
export {
  createDiallingTransport,
  createLibp2pTransport,
  loadFailureExplainer,
} from './hosts/libp2p-transport.ts'
export { fetchDirectly, fetchLoopbackDirectly, isLoopbackUrl } from './http/direct-fetch.ts'
export { decodeForm, encodeForm, FORM_TYPE, isFormType, maxFormBytes, RESPONSE_TYPE } from './http/form.ts'
export { createHttpAndLibp2pTransport } from './http/hybrid-transport.ts'
export { buildPostOptions, type Fetch, isWebAddress, normaliseWebAddress } from './http/requests.ts'
export {
  encodeInMemoryHttpBody,
  encodeStreamedHttpBody,
  type HttpResponder,
  WEB_PROTOCOLS,
  withHttpResponder,
} from './http/responses.ts'
export {
  createTinyChunkLimiter,
  limitHttpPipeliningAndChunks,
  limitHttpSocketsAndRequests,
} from './http/server-limits.ts'
export { CLIENT_ONLY, createHttpTransport, isBusyStatus } from './http/transport.ts'
export * from './limits.ts'
export * from './messages/blocks.ts'
export * from './messages/links.ts'
export * from './messages/pulse.ts'
export * from './messages/queries.ts'
export * from './messages/snapshot.ts'
export * from './messages/transactions.ts'
export * from './messages/voting.ts'
export * from './network-error.ts'
export * from './page-addresses.ts'
export { raceStaggered } from './peers/happy-eyeballs.ts'
export type { Libp2pOptions, Libp2pTransport } from './peers/host.ts'
export { derivePeerName } from './peers/peer-id.ts'
export { buildProtocolUrlPath } from './protocol-ids.ts'
export { PROTOCOL_LIMITS, type ProtocolLimits } from './protocol-limits.ts'
export { evictRequestOfBusiestHost, RequestSlots, type SlotHolder } from './rpc/request-slots.ts'
export type { WholeResponse } from './rpc/response-frames.ts'
export { hostOfIp } from './sockets/connection-pruning.ts'
export { TOPIC_LIMITS, type TopicLimits } from './topic-limits.ts'
export type { TransportTuning } from './tuning.ts'
export * from './types.ts'
