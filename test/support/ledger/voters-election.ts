/** An open election whose voters have private credentials, like real voters. */

import { decodeSignedHead } from '../../../client/light/light-block.ts'
import { certifiedPart } from '../../../client/voting/certified-part.ts'
import type { ChallengeParts } from '../../../client/voting/challenge-file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { encryptBallot, signBallot } from '../../../core/election/ballots/create-ballot.ts'
import { recorded } from '../../../core/election/ballots/opening.ts'
import type { Ballot, Election, RollEntry, UnsignedBallot } from '../../../core/election/types.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../core/election/voters/credentials.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../core/ledger/types.ts'
import { aCopy, ballotResponse, viewOf } from '../client/certified-peers.ts'
import {
  aChain,
  aDraft,
  aGenesis,
  aPreparation,
  beleniosOf,
  extend,
  named,
  recordOf,
  seededRandom,
  type TestChain,
} from './ledger-builders.ts'
import { ALL_TYPES } from './mixing-builders.ts'

/** The election's uuid. */
export const VOTERS_UUID: string = aDraft().uuid
/** The private credentials of its voters. */
export const CREDENTIALS: readonly string[] = [1, 2].map((voter) =>
  createCredential(seededRandom(`credential ${voter}`)),
)

/** The first answer to its question. */
export const YES: readonly (readonly number[])[] = [[1, 0]]

/** Returns a ballot of the first credential as a transaction, which names the ballot that counts. */
export function castAgain(chain: TestChain, ballot: Ballot): Transaction {
  return named(chain.state, { kind: 'ballot', ballot }, credentialSecret(VOTERS_UUID, CREDENTIALS[0]!))
}

/** Returns the public credential of a private one. */
export function publicOf(credential: string): Uint8Array {
  return publicCredential(credentialSecret(VOTERS_UUID, credential))
}

const made = new Map<string, TestChain>()

/** Returns a copy of the chain with the election and four validators. The chain is made only once. */
export function aVotersElection(version: number = NEWEST_VERSION): TestChain {
  return madeOnce('plain', aDraft(), version)
}

/**
 * Returns a copy of a chain like that of {@link aVotersElection}, but its election has a question of each
 * type.
 */
export function aVotersElectionOfAllTypes(version: number = NEWEST_VERSION): TestChain {
  return madeOnce('all types', aDraft({ questions: ALL_TYPES }), version)
}

function madeOnce(name: string, planned: ElectionDraft, version: number): TestChain {
  const chain = made.get(`${name} ${version}`) ?? makeVotersElection(planned, version)
  made.set(`${name} ${version}`, chain)
  return aCopy(chain)
}

function makeVotersElection(planned: ElectionDraft, protocolVersion: number): TestChain {
  const chain = aChain(aGenesis({ validators: 4, protocolVersion }))
  const roll = CREDENTIALS.map((credential): RollEntry => {
    return { credential: publicOf(credential), weight: 1n }
  }).sort((a, b) => (toHex(a.credential) < toHex(b.credential) ? -1 : 1))
  const { draft, keys, chunks, signatures } = aPreparation(chain.networkId, planned, roll)
  extend(chain, [draft])
  extend(chain, [...keys, ...chunks, ...signatures])
  extend(chain, [], recordOf(chain, VOTERS_UUID).draft.opensAt)
  return chain
}

/** A ballot of the first credential, with the randomness that encrypted it. */
export interface BallotWithRandomness {
  readonly election: Election
  readonly ballot: Ballot
  readonly unsigned: UnsignedBallot
  readonly randomness: Uint8Array
}

/** Makes a ballot as a voter's device does. A device that lies about the election uses another one. */
export function madeBallot(
  chain: TestChain,
  answers: readonly (readonly number[])[] = YES,
  seed = 'a device',
  election: Election = beleniosOf(chain, VOTERS_UUID),
): BallotWithRandomness {
  const credential = CREDENTIALS[0]!
  const chance = recorded(seededRandom(seed))
  const encrypted = unwrap(encryptBallot(election, publicOf(credential), answers, chance.random))
  const randomness = chance.drawn()
  const secret = credentialSecret(VOTERS_UUID, credential)
  const { ballot } = signBallot(encrypted, secret, seededRandom('nonce'))
  return { election, ballot, unsigned: encrypted.unsigned, randomness }
}

/** Returns the parts of the ballot's challenge. The device claims that the ballot is a yes. */
export function challengeOf(
  chain: TestChain,
  { election, unsigned, randomness }: BallotWithRandomness,
): ChallengeParts {
  const { head, ...proof } = ballotResponse(viewOf(chain), {
    uuid: VOTERS_UUID,
    credential: unsigned.credential,
  })
  const trust = { genesis: chain.genesis, networkId: chain.networkId }
  return {
    networkId: chain.networkId,
    certified: certifiedPart(
      { head: unwrap(decodeSignedHead(head)), proof },
      { path: [], validators: [] },
      trust,
    ),
    election,
    ballot: unsigned,
    opening: { answers: YES, randomness },
  }
}
