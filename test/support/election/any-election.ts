/**
 * Runs a whole election with questions of any type, from the keys to the result, with the product's code.
 * Everything is derived from a seed.
 */
import { unwrap } from '../../../core/base/result.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { ownedDecryptionJson, payloadHash, setupJson } from '../../../core/election/archive/events.ts'
import {
  createAnyBallot,
  type PlainAnswer,
  signAnyBallot,
} from '../../../core/election/ballots/create-ballot.ts'
import { createTrusteeKey, electionKey, trusteesJson } from '../../../core/election/dkg/trustee-keys.ts'
import { anyBallotJson } from '../../../core/election/formats/ballot-json.ts'
import { createAnyElection } from '../../../core/election/formats/election-json.ts'
import { anyDecryptionJson, anyResultJson, anyTallyJson } from '../../../core/election/formats/tally-json.ts'
import { shuffleJson } from '../../../core/election/mixnet/shuffle.ts'
import { encodeRow, replaceNumbersRows } from '../../../core/election/numbers/tally.ts'
import {
  type AnyBallot,
  type AnyElection,
  type AnyQuestion,
  isNumbers,
} from '../../../core/election/question-types.ts'
import { createUuid } from '../../../core/election/setup/election.ts'
import { addBallots, emptyTally, sizedTallyJson } from '../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import type { EncryptedTally, TrusteeKind } from '../../../core/election/types.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { aVoter, seeded } from './builders.ts'
import { collectNumbersRows, computeAnyResult, createShuffle } from './plain-mixing.ts'
import { aBoard, type GrowingBoard } from './whole-election.ts'

export interface AnyElectionOptions {
  readonly questions: readonly AnyQuestion[]
  readonly voters: number
  readonly votes: readonly { readonly voter: number; readonly answers: readonly PlainAnswer[] }[]
  /** The number of trustees, who must all decrypt. */
  readonly trustees?: number
  /** Who shuffles, in order. Default: every trustee, if a question needs it. */
  readonly shufflers?: readonly number[]
  /** Replaces the answers of a ballot before it is signed. */
  readonly otherAnswers?: (
    ballot: AnyBallot,
    vote: number,
    election: AnyElection,
  ) => AnyBallot['answers'] | undefined
}

/** An election whose ballots are tallied, and not yet shuffled or decrypted. */
export interface TalliedBoard {
  readonly board: GrowingBoard
  readonly election: AnyElection
  readonly trustees: readonly TrusteeKind[]
  readonly keys: readonly bigint[]
  /** The ballots that count. */
  readonly ballots: readonly AnyBallot[]
  readonly tally: EncryptedTally
}

export function aTalliedBoardOfAnyType(options: AnyElectionOptions): TalliedBoard {
  const { questions, votes, trustees: size = 2, otherAnswers } = options
  const random = seeded('an election of any type')
  const keys = Array.from({ length: size }, () => randomScalar(random))
  const trustees = keys.map((key): TrusteeKind => ({ kind: 'single', key: createTrusteeKey(key, random) }))
  const election = createAnyElection({
    description: 'From keys to a result.',
    name: 'Any',
    publicKey: electionKey(trustees),
    questions,
    uuid: createUuid(random),
  })
  const voters = Array.from({ length: options.voters }, (_, i) =>
    aVoter({ ...election, questions: [] }, `${i}`),
  )
  const roll = voters.map(({ publicCredential }) => ({ credential: publicCredential, weight: 1n }))
  const ballots = votes.map(({ voter, answers }, i) => {
    const { secret } = voters[voter]!
    const ballot = createAnyBallot(election, secret, answers, random)
    const others = otherAnswers?.(ballot, i, election)
    return others === undefined ? ballot : signAnyBallot({ ...ballot, answers: others }, secret, random)
  })
  const counted = [...new Map(votes.map(({ voter }, i) => [voter, ballots[i]!])).values()]
  const sums = addBallots(
    emptyTally(questions),
    counted.map((ballot) => ({ ballot, weight: 1n })),
  )
  const tally = replaceNumbersRows(sums, questions, collectNumbersRows(questions, counted))!
  const board = aBoard()
  const texts = [election.json, trusteesJson(trustees), publicCredentialsJson(roll, false)] as const
  const [ofElection, ofTrustees, ofRoll] = texts.map(payloadHash) as [Uint8Array, Uint8Array, Uint8Array]
  board.append('Setup', ...texts, setupJson(ofElection, ofTrustees, ofRoll))
  for (const ballot of ballots) board.append('Ballot', anyBallotJson(ballot))
  board.append('EndBallots')
  const tallyText = anyTallyJson(questions, tally)
  const total = BigInt(counted.length)
  board.append('EncryptedTally', tallyText, sizedTallyJson(counted.length, total, payloadHash(tallyText)))
  return { board, election, trustees, keys, ballots: counted, tally }
}

export function anArchiveOfAnyType(options: AnyElectionOptions): Uint8Array {
  const { board, election, trustees, keys, ballots, ...tallied } = aTalliedBoardOfAnyType(options)
  const { questions } = options
  const random = seeded('the trustees of any type')
  let { tally } = tallied
  const isShuffled = questions.some(isNumbers)
  for (const owner of isShuffled ? (options.shufflers ?? keys.map((_, i) => i + 1)) : []) {
    const rows = tally.ciphertexts.filter((_, i) => isNumbers(questions[i]!)).map(encodeRow)
    const shuffle = createShuffle(election, rows, random)
    const json = shuffleJson(shuffle)
    board.append('Shuffle', json, ownedDecryptionJson(owner, payloadHash(json)))
    let next = 0
    const shuffled = questions.map((question) => (isNumbers(question) ? shuffle.ciphertexts[next++]! : []))
    tally = replaceNumbersRows(tally, questions, shuffled)!
  }
  if (isShuffled) board.append('EndShuffles')
  const decryptions = keys.map((key, i) => {
    return { owner: i + 1, decryption: createPartialDecryption(election, tally, key, random) }
  })
  for (const { owner, decryption } of decryptions) {
    const json = anyDecryptionJson(questions, decryption)
    board.append('PartialDecryption', json, ownedDecryptionJson(owner, payloadHash(json)))
  }
  const result = unwrap(computeAnyResult(questions, trustees, tally, decryptions, BigInt(ballots.length)))
  board.append('Result', anyResultJson(questions, result))
  return writeArchive(1_800_000_000, board.entries)
}
