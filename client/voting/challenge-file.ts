/**
 * Creates challenges. To challenge a ballot, the voter has the device reveal how it encrypted
 * the ballot, instead of casting it. The device saves this data as a JSON file, which another device verifies
 * (T39). `core/election/ballots/opening.ts` explains the idea and the data that is revealed.
 *
 * The file contains no signature and no part of the private credential, so nobody can cast a ballot from it.
 * It does reveal the voter's answers and the public credential.
 *
 * The file's keys are, in this order: psephos ("challenge"), version (1), note, network, election (its JSON),
 * companion (only if a budget encodes its projects), commitment (base64), answers, randomness (base64),
 * ballot (its JSON without a signature), and the keys
 * listed in certified-part.ts. The values under those last keys prove the election's hash, and that the
 * credential is on the election's roll.
 *
 * The file is one line of canonical JSON. Line breaks before and after it are ignored, because copying can
 * change them.
 *
 * Remaining risks (docs/security/risks.md):
 * - A challenge tests only a ballot that is not cast, so a device that guesses when it is tested passes. A
 *   node can spoil a voter's challenge.
 * - The random numbers that encrypted a ballot prove its vote to a coercer.
 */

import { present } from '../../core/base/present.ts'
import type { CodedError, Result } from '../../core/base/result.ts'
import type { Opening } from '../../core/election/ballots/opening.ts'
import { anyBallotCommitment, unsignedAnyBallotJson } from '../../core/election/formats/ballot-json.ts'
import {
  arrayShape,
  decodeJson,
  integerShape,
  literalShape,
  objectShape,
  optional as optionalField,
  textShape,
} from '../../core/election/formats/json.ts'
import { base64HashShape, base64Shape, hashShape } from '../../core/election/formats/json-values.ts'
import type { AnyElection, UnsignedAnyBallot } from '../../core/election/question-types.ts'
import { CHALLENGE_CHARACTERS_MAX, CHALLENGE_LIST_MAX } from '../limits.ts'
import { CERTIFIED_PART, type CertifiedPart } from './certified-part.ts'

const NOTE =
  'This ballot was opened to check the device that made it. It has no signature, does not count and cannot be cast.'

/** The greatest rank, grade or number of points that a ballot can give an answer. */
const NUMBER_MAX = 255

const CHALLENGE = objectShape({
  psephos: literalShape('challenge'),
  version: literalShape(1),
  note: literalShape(NOTE),
  network: hashShape,
  election: textShape(CHALLENGE_CHARACTERS_MAX),
  companion: optionalField(textShape(CHALLENGE_CHARACTERS_MAX)),
  commitment: base64HashShape,
  answers: arrayShape(arrayShape(integerShape(0, NUMBER_MAX), CHALLENGE_LIST_MAX), CHALLENGE_LIST_MAX),
  randomness: base64Shape(CHALLENGE_CHARACTERS_MAX),
  ballot: textShape(CHALLENGE_CHARACTERS_MAX),
  ...CERTIFIED_PART,
})

/** The fields of a challenge file that its verifier needs. */
export interface ChallengeFile extends Opening, CertifiedPart {
  readonly network: Uint8Array
  readonly election: string
  readonly companion?: string | undefined
  readonly commitment: Uint8Array
  readonly ballot: string
}

/** Reads a challenge file, and checks only its form. */
export function decodeChallenge(text: string): Result<ChallengeFile, CodedError> {
  return decodeJson(CHALLENGE, text, CHALLENGE_CHARACTERS_MAX)
}

/** The inputs for creating a challenge file. */
export interface ChallengeParts {
  readonly networkId: Uint8Array
  /** Proves that the credential is on the roll. It says nothing about any ballot. */
  readonly certified: CertifiedPart
  readonly election: AnyElection
  readonly companion?: string | undefined
  readonly ballot: UnsignedAnyBallot
  readonly opening: Opening
}

/** Returns the text of a challenge file, which reveals a ballot's answers and randomness. */
export function createChallenge(parts: ChallengeParts): string {
  const { networkId, certified, election, companion, ballot, opening } = parts
  const json = CHALLENGE.write({
    psephos: 'challenge',
    version: 1,
    note: NOTE,
    network: networkId,
    election: election.json,
    ...present({ companion }),
    commitment: anyBallotCommitment(ballot),
    ballot: unsignedAnyBallotJson(ballot),
    ...opening,
    ...certified,
  })
  return `${json}\n`
}
