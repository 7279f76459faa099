/**
 * Makes the archives of large elections quickly, for measurements. The ballots share their randomness
 * (`quick-ballots.ts`).
 */
import { unwrap } from '../../../core/base/result.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { writeArchive } from '../../../core/election/archive/archive.ts'
import { payloadHash, setupJson } from '../../../core/election/archive/events.ts'
import { createTrusteeKey, electionKey, trusteesJson } from '../../../core/election/dkg/trustee-keys.ts'
import { ballotJson } from '../../../core/election/formats/ballot-json.ts'
import { createElection, createUuid } from '../../../core/election/setup/election.ts'
import {
  addBallots,
  emptyTally,
  sizedTallyJson,
  tallyJson,
} from '../../../core/election/tally/encrypted-tally.ts'
import { createPartialDecryption } from '../../../core/election/tally/partial-decryption.ts'
import { computeResult, resultJson } from '../../../core/election/tally/result.ts'
import type { Election, TrusteeKind } from '../../../core/election/types.ts'
import { publicCredential } from '../../../core/election/voters/credentials.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { aQuestion, seeded } from './builders.ts'
import { quickBallots } from './quick-ballots.ts'
import { aBoard, appendDecryption } from './whole-election.ts'

/** Six ciphertexts. */
const QUESTIONS = [aQuestion({ answers: ['a', 'b', 'c', 'd', 'e', 'f'] })]

/**
 * Returns the archive of a tallied election, in which every second voter chose the first answer. Each ballot
 * takes about 0.5 ms to make.
 */
export function aLargeArchive(voters: number): { readonly election: Election; readonly archive: Uint8Array } {
  const random = seeded('large archive')
  const key = randomScalar(random)
  const trustees: readonly TrusteeKind[] = [{ kind: 'single', key: createTrusteeKey(key, random) }]
  const election = createElection({
    name: 'A large election',
    description: '',
    publicKey: electionKey(trustees),
    questions: QUESTIONS,
    uuid: createUuid(random),
  })
  const makeBallot = quickBallots(election, random)
  const credentials = Array.from({ length: voters }, (_, voter) => publicCredential(BigInt(voter + 1)))
  const ballots = credentials.map((credential, voter) =>
    makeBallot(BigInt(voter + 1), credential, voter % 2 === 0),
  )
  const weighted = ballots.map((ballot) => ({ ballot, weight: 1n }))
  const tally = addBallots(emptyTally(QUESTIONS), weighted)
  const decryption = createPartialDecryption(election, tally, key, random)
  const result = unwrap(computeResult(trustees, tally, [{ owner: 1, decryption }], BigInt(voters)))
  const board = aBoard()
  const roll = publicCredentialsJson(
    credentials.map((credential) => ({ credential, weight: 1n })),
    false,
  )
  const parties = trusteesJson(trustees)
  const setup = setupJson(payloadHash(election.json), payloadHash(parties), payloadHash(roll))
  board.append('Setup', election.json, parties, roll, setup)
  for (const ballot of ballots) board.append('Ballot', ballotJson(ballot))
  board.append('EndBallots')
  const encrypted = tallyJson(tally)
  board.append('EncryptedTally', encrypted, sizedTallyJson(voters, BigInt(voters), payloadHash(encrypted)))
  appendDecryption(board, 1, decryption)
  board.append('Result', resultJson(result))
  return { election, archive: writeArchive(1_800_000_000, board.entries) }
}
