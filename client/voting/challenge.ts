/** Verifies a challenge file (`challenge-file.ts`) on another device than the one that made it (T39). */

import { equalBytes, toBase64, toHex } from '../../core/base/bytes.ts'
import { sortBy } from '../../core/base/lists.ts'
import { ok, type Result, refuse, refusePart } from '../../core/base/result.ts'
import { verifyOpening } from '../../core/election/ballots/verify-opening.ts'
import { decodeMarks, type ProjectMarks } from '../../core/election/budgets/marks.ts'
import { anyBallotCommitment, parseUnsignedAnyBallot } from '../../core/election/formats/ballot-json.ts'
import { parseAnyElection } from '../../core/election/formats/election-json.ts'
import type { AnyElection, UnsignedAnyBallot } from '../../core/election/question-types.ts'
import { decodeCompanion } from '../../core/election/rules/companion.ts'
import type { BudgetBallot } from '../../core/election/rules/types.ts'
import { CHALLENGE_CHARACTERS_MAX } from '../limits.ts'
import { toApiQuestion } from '../queries/api-question.ts'
import { chosenIn } from '../queries/chosen-answers.ts'
import { uncountableIn } from '../queries/counting-method.ts'
import type { ChallengeContent, TrustRoot } from '../types.ts'
import { type CertifiedPartRejection, verifyCertifiedPart } from './certified-part.ts'
import { type ChallengeFile, decodeChallenge } from './challenge-file.ts'

/**
 * Why a challenge file is refused: it is malformed, is for another network or election, or proves that the
 * device lied.
 */
export type ChallengeRejection = CertifiedPartRejection<
  'challenge-malformed' | 'wrong-election' | 'device-lies'
>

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
  const file = decodeChallenge(text)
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
  const choices = readChoices(file, claimed)
  if (!choices.ok) return choices
  const proved = certified.value && { certifiedAt: certified.value.height }
  return ok({ uuid, name, fingerprint, commitment: actual, ballot, choices: choices.value, ...proved })
}

/** Names what the ballot chooses. The election's hash covers the companion, which names a budget's projects. */
function readChoices(
  { companion, answers }: ChallengeFile,
  election: AnyElection,
): Result<ChallengeContent['choices'], ChallengeRejection> {
  const decoded = companion === undefined ? ok(undefined) : decodeCompanion(companion, election)
  if (!decoded.ok) return refusePart('challenge-malformed', 'companion', decoded)

  const choices: ChallengeContent['choices'][number][] = []
  for (const [index, question] of election.questions.entries()) {
    const rule = decoded.value?.rules?.questions[index]
    if (rule?.kind !== 'budget' || rule.ballot === undefined) {
      choices.push({
        question: question.question,
        chosen: chosenIn(toApiQuestion(question), answers[index]!),
      })
      continue
    }

    const marks = decodeMarks({ rule, question }, answers[index]!)
    if (marks === undefined)
      return refuse(
        'device-lies',
        `question ${index + 1}: the device encrypted an answer that would not be counted`,
      )
    choices.push({ question: question.question, chosen: nameMarks(rule.ballot, marks), marks })
  }
  return ok(choices)
}

/** Names the marked projects, with their points or places. */
export function nameMarks({ kind, projects }: BudgetBallot, marks: ProjectMarks): readonly string[] {
  const marked = projects.map((name, i) => ({ name, mark: marks[i]! })).filter(({ mark }) => mark > 0)
  if (marked.length === 0) return ['(blank)']
  if (kind === 'ranks') return sortBy(marked, ({ mark }) => mark).map(({ name, mark }) => `${mark}. ${name}`)
  return marked.map(({ name, mark }) => (kind === 'points' ? `${name}: ${mark}` : name))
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
