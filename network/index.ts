/**
 * Exports the `Transport` interface, its libp2p implementation, and the encodings of all requests, responses
 * and gossip messages.
 */
export type { Libp2pOptions, Libp2pTransport } from './hosts/host.ts'
export { createLibp2pTransport } from './hosts/libp2p-transport.ts'
export { type Answerer, answerBody, WEB_PROTOCOLS, wholeBody, withAnswerer } from './http/answering.ts'
export { createEitherTransport } from './http/either.ts'
export { createPieceLimit, guardHttp, guardRequests } from './http/guard.ts'
export { type Fetch, isWebAddress, webAddress } from './http/question.ts'
export * from './limits.ts'
export * from './messages/blocks.ts'
export * from './messages/pulse.ts'
export * from './messages/questions.ts'
export * from './messages/transactions.ts'
export * from './messages/voting.ts'
export { webPath } from './names.ts'
export { peerNameOf } from './peers/peer-name.ts'
export { hostOfIp } from './peers/room.ts'
export { PROTOCOL_LIMITS, type ProtocolLimits, TOPIC_LIMITS, type TopicLimits } from './protocols.ts'
export type { WholeAnswer } from './requests/answers.ts'
export { displace, type Holder, Holders } from './requests/places.ts'
export type { Tuning } from './tuning.ts'
export * from './types.ts'
