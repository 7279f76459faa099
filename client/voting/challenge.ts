/**
 * Creates and verifies challenges. To challenge a ballot, the voter has the device reveal how it encrypted
 * the ballot, instead of casting it. The device saves this data as a JSON file, which another device verifies
 * (T39). `core/election/ballots/opening.ts` explains the idea and the data that is revealed.
 *
 * The file contains no signature and no part of the private credential, so nobody can cast a ballot from it.
 * It does reveal the voter's answers and the public credential.
 *
 * The file's keys are, in this order: psephos ("challenge"), version (1), note, network, election (its JSON),
 * commitment (base64), answers, randomness (base64), ballot (its JSON without a signature), and the keys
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

import { equalBytes, ok, type Result, refuse, toBase64, toHex } from '../../core/base/index.ts'
import {
  type AnyElection,
  anyBallotCommitment,
  arrayShape,
  base64HashShape,
  base64Shape,
  decodeJson,
  hashShape,
  integerShape,
  literalShape,
  type Opening,
  objectShape,
  parseAnyElection,
  parseUnsignedAnyBallot,
  textShape,
  type UnsignedAnyBallot,
  unsignedAnyBallotJson,
  verifyOpening,
} from '../../core/election/index.ts'
import { refusePart } from '../error.ts'
import { CHALLENGE_CHARACTERS_MAX, CHALLENGE_LIST_MAX } from '../limits.ts'
import { toApiQuestion } from '../queries/api-question.ts'
import { chosenIn } from '../queries/chosen-answers.ts'
import { uncountableIn } from '../queries/counting-method.ts'
import type { ChallengeContent, TrustRoot } from '../types.ts'
import {
  CERTIFIED_PART,
  type CertifiedPart,
  type CertifiedPartRejection,
  verifyCertifiedPart,
} from './certified-part.ts'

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
  commitment: base64HashShape,
  answers: arrayShape(arrayShape(integerShape(0, NUMBER_MAX), CHALLENGE_LIST_MAX), CHALLENGE_LIST_MAX),
  randomness: base64Shape(CHALLENGE_CHARACTERS_MAX),
  ballot: textShape(CHALLENGE_CHARACTERS_MAX),
  ...CERTIFIED_PART,
})

type ChallengeFile = Parameters<typeof CHALLENGE.write>[0]

/**
 * Why a challenge file is refused: it is malformed, is for another network or election, or proves that the
 * device lied.
 */
export type ChallengeRejection = CertifiedPartRejection<
  'challenge-malformed' | 'wrong-election' | 'device-lies'
>

/** The inputs for creating a challenge file. */
export interface ChallengeParts {
  readonly networkId: Uint8Array
  /** Proves that the credential is on the roll. It says nothing about any ballot. */
  readonly certified: CertifiedPart
  readonly election: AnyElection
  readonly ballot: UnsignedAnyBallot
  readonly opening: Opening
}

/** Returns the text of a challenge file, which reveals a ballot's answers and randomness. */
export function createChallenge({ networkId, certified, election, ballot, opening }: ChallengeParts): string {
  const json = CHALLENGE.write({
    psephos: 'challenge',
    version: 1,
    note: NOTE,
    network: networkId,
    election: election.json,
    commitment: anyBallotCommitment(ballot),
    ballot: unsignedAnyBallotJson(ballot),
    ...opening,
    ...certified,
  })
  return `${json}\n`
}

/** The values that a challenge is compared with. Each is optional. */
export interface ChallengeChecks {
  /**
   * The genesis file against which the challenge's proof is verified. Without it, you have only the voting
   * device's word for the election and its key.
   */
  readonly trust?: TrustRoot
  /**
   * The election as the network certifies it now. The file proves the election only as it was when the ballot
   * was made.
   */
  readonly election?: AnyElection
  /**
   * The commitment (a hash of the encrypted ballot) that the device showed before it knew that the voter
   * would challenge the ballot.
   */
  readonly commitment?: string
}

/**
 * Verifies a challenge file: encrypts the revealed answers again, to check that the device encrypted them
 * correctly.
 */
export function verifyChallenge(
  json: string,
  checks: ChallengeChecks,
): Result<ChallengeContent, ChallengeRejection> {
  // Trim the text, because copying can change the line breaks around it. An overlong text is passed on as it
  // is, and `decodeJson` refuses it.
  const text = json.length > CHALLENGE_CHARACTERS_MAX + 1 ? json : json.trim()
  const file = decodeJson(CHALLENGE, text, CHALLENGE_CHARACTERS_MAX)
  if (!file.ok) return refusePart('challenge-malformed', 'this is not a complete challenge', file)

  const election = parseAnyElection(file.value.election)
  if (!election.ok) return refusePart('challenge-malformed', 'election', election)
  const ballot = parseUnsignedAnyBallot(file.value.ballot)
  if (!ballot.ok) return refusePart('challenge-malformed', 'ballot', ballot)
  return verifyFile(file.value, election.value, ballot.value, checks)
}

function verifyFile(
  file: ChallengeFile,
  claimed: AnyElection,
  ballot: UnsignedAnyBallot,
  { trust, election, commitment }: ChallengeChecks,
): Result<ChallengeContent, ChallengeRejection> {
  if (trust !== undefined && !equalBytes(file.network, trust.networkId))
    return refuse(
      'wrong-network',
      `the ballot was made for network ${toHex(file.network)}, the genesis file is of another`,
    )

  const certified = trust === undefined ? ok(undefined) : verifyElectionHash(file, ballot, trust)
  if (!certified.ok) return certified
  for (const hash of [certified.value?.hash, election?.hash])
    if (hash !== undefined && !equalBytes(hash, claimed.hash))
      return refuse(
        'wrong-election',
        `the device encrypted for an election of hash ${claimed.fingerprint}, but the network ` +
          `certified ${toBase64(hash)}: do not vote with this device`,
      )

  const actual = toBase64(anyBallotCommitment(ballot))
  for (const shown of [toBase64(file.commitment), commitment ?? actual])
    if (shown !== actual)
      return refuse(
        'device-lies',
        `the ballot has the commitment ${actual}, but the device showed ${shown}: it is not the ballot that you challenged`,
      )

  const opened = verifyOpening(claimed, ballot, file)
  if (!opened.ok)
    return refuse('device-lies', `${opened.error.detail}: the device did not encrypt what you chose`)
  const uncountable = uncountableIn(claimed, file.answers)
  if (uncountable !== undefined)
    return refuse('device-lies', `${uncountable}: the device encrypted an answer that would not be counted`)

  const { uuid, name, fingerprint } = claimed
  const choices = claimed.questions.map((question, index) => {
    return { question: question.question, chosen: chosenIn(toApiQuestion(question), file.answers[index]!) }
  })
  const proved = certified.value && { certifiedAt: certified.value.height }
  return ok({ uuid, name, fingerprint, commitment: actual, ballot, choices, ...proved })
}

/** Returns the election hash that the challenge file proves, and the block height of that proof. */
function verifyElectionHash(
  file: ChallengeFile,
  { uuid, credential }: UnsignedAnyBallot,
  trust: TrustRoot,
): Result<{ readonly hash: Uint8Array; readonly height: number }, ChallengeRejection> {
  const verified = verifyCertifiedPart(file, { uuid, credential }, trust, 'challenge-malformed')
  if (!verified.ok) return verified
  const { header, standing } = verified.value
  const hash = standing.election.electionHash
  return standing.counting === undefined || hash === undefined
    ? refuse('bad-proof', 'it proves neither the election nor the credential')
    : ok({ hash, height: header.height })
}
