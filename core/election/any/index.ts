/**
 * Elections with questions of any type, and their shuffles. `core/election/index.ts` has what pages and
 * clients need of them.
 */

export {
  decodeLongDecryption,
  decodeShuffle,
  decryptionBytes,
  encodeLongDecryption,
  encodeShuffle,
  shuffleBytes,
} from '../mixnet/bytes.ts'
export { createShuffle } from '../mixnet/create-shuffle.ts'
export { parseShuffle, type Shuffle, type ShuffleProof, shuffleJson } from '../mixnet/shuffle.ts'
export { shuffleProblem } from '../mixnet/verify-shuffle.ts'
export { combineDecryptions } from '../result.ts'
export { anyBallotJson, parseAnyBallot } from './ballot-json.ts'
export type { BallotProblem } from './ballot-problem.ts'
export {
  createAnyBallot,
  encryptAnyBallot,
  type PlainAnswer,
  signAnyBallot,
} from './create-ballot.ts'
export { createAnyElection, parseAnyElection } from './election.ts'
export {
  checkedExchangesAmong,
  type Exchange,
  exchangedCredentials,
  exchangeIn,
  exchangeQuestion,
  exchangesAmong,
  exchangeUuid,
  exchangeUuidsWhile,
  groupOf,
  isReserveOf,
  MAX_EXCHANGE_GROUPS,
} from './exchange.ts'
export { createExchangeBallot } from './exchange-ballot.ts'
export { computeAnyResult } from './result.ts'
export { methodExtra, type StatedMethod, statedMethod } from './stated-method.ts'
export { decodeRow, encodeRow, numbersRows, sortedRow, withNumbers } from './tally.ts'
export {
  type AnyResult,
  anyDecryptionJson,
  anyResultJson,
  anyTallyJson,
  type Decrypted,
} from './tally-json.ts'
export * from './types.ts'
export { anyBallotProblems } from './verify-ballot.ts'
