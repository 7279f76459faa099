/** Exports the trustee, which also runs without a validator. */

export type { OpenBatch } from '../safety/gate-board.ts'
export { MAX_TRUSTEE_LANES } from '../safety/limits.ts'
export type { TrusteeBoard } from './board.ts'
export { deriveCeremonySecrets, hasPublishedStep, type SecretHolder } from './dkg-secrets.ts'
export {
  LIGHT_SYNC_MS,
  MAX_KNOWN_EXCHANGES,
  MAX_NEW_READS,
  MAX_OWN_READS,
  MAX_SETTLED_ELECTIONS,
  MAX_TRANSACTION_REQUESTS,
  TRUSTEE_READ_WAIT_MS,
  WHOLE_LIST_PASSES,
} from './limits.ts'
export { createShuffleVerifier, runMixThread } from './mixer.ts'
export { interleaveByGroup } from './round-robin.ts'
export * from './standalone/standalone.ts'
export { Trustee } from './trustee.ts'
