/**
 * Exports the code that other folders need but that `index.ts` leaves out: exchanges, shuffles, and further
 * functions for questions of any type.
 */

export {
  createAnyBallot,
  encryptAnyBallot,
  type PlainAnswer,
  signAnyBallot,
} from './ballots/create-ballot.ts'
export { formatPlace } from './ballots/rejection.ts'
export { listBallotFaults } from './ballots/verify-ballot.ts'
export { decryptMessage, encryptMessage } from './dkg/share.ts'
export { createExchangeBallot } from './exchange/ballot.ts'
export {
  type ExchangeTerms,
  exchangedCredentials,
  exchangeIn,
  exchangeQuestion,
  exchangeUuid,
  exchangeUuidsWhile,
  groupOf,
  isReserveOf,
} from './exchange/exchange.ts'
export { checkedExchangesAmong, exchangesAmong } from './exchange/find-exchanges.ts'
export { anyBallotJson, parseAnyBallot } from './formats/ballot-json.ts'
export { createAnyElection, parseAnyElection } from './formats/election-json.ts'
export {
  type AnyResult,
  anyDecryptionJson,
  anyResultJson,
  anyTallyJson,
  type DecryptedValue,
} from './formats/tally-json.ts'
export {
  decodeLongDecryption,
  decodeShuffle,
  decryptionBytes,
  encodeLongDecryption,
  encodeShuffle,
  shuffleBytes,
} from './mixnet/bytes.ts'
export { makeShuffle } from './mixnet/create-shuffle.ts'
export { compactDecryption, factorsOfChunk, provedDecryptionBytes } from './mixnet/decryption-form.ts'
export { adoptGenerators, knownGenerators } from './mixnet/generators.ts'
export { shuffledRows } from './mixnet/layout.ts'
export { computeFlatResult, type FlatDecryption, type FlatResult } from './mixnet/plaintexts.ts'
export { findDecryptionError, makeDecryption } from './mixnet/proved-decryption.ts'
export {
  allChunksIn,
  CIPHERTEXT_BYTES,
  equalParts,
  joined,
  type StoredBytes,
  sliceOf,
  wholeOf,
} from './mixnet/record-list.ts'
export { type FlatTally, flatRow, flatTally, sortRow, splitRow } from './mixnet/rows.ts'
export { parseShuffle, type Shuffle, type ShuffleProof, shuffleJson } from './mixnet/shuffle.ts'
export { decryptionText, resultText, shuffleText, tallyText } from './mixnet/texts.ts'
export { findQuestionShuffleError, findShuffleError } from './mixnet/verify-shuffle.ts'
export { methodExtra, type StatedMethod, statedMethod } from './numbers/stated-method.ts'
export { decodeRow, replaceNumbersRows } from './numbers/tally.ts'
export * from './question-types.ts'
export { combineDecryptions, decryptTally } from './tally/result.ts'
