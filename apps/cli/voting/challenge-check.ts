/**
 * `psephos challenge check FILE...`: checks whether a voting device encrypted a ballot honestly (T39). The
 * voter has challenged that ballot instead of casting it, and this command repeats the encryption on a second
 * device.
 *
 * If the network is available, the command uses the certified election and key. It then also checks that the
 * ballot is not on the bulletin board.
 */

import { checkpointHeadOrGenesis } from '../../../client/light/checkpoint.ts'
import type { ChallengeContent, TrustRoot } from '../../../client/types.ts'
import { verifyChallenge } from '../../../client/voting/challenge.ts'
import { minOf } from '../../../core/base/collections.ts'
import { mapAsync } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { shareRandomness } from '../../../core/election/ballots/verify-opening.ts'
import type { AnyElection } from '../../../core/election/question-types.ts'
import { OfficeError, ofFile, usageError } from '../../office/base/error.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { indent, oneLine } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { type ConnectionOptions, type NetworkConnection, readTrust } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { ballotTargetOf } from '../../office/voting/rehearsal.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { CHALLENGE_BYTES_MAX, CHALLENGES_MAX } from '../limits.ts'

export interface ChallengeCheckOptions extends ConnectionOptions {
  /** The commitment that the voting device showed before the ballot was challenged. */
  readonly commitment?: string
}

interface Opened extends ChallengeContent {
  readonly file: string
  /** Whether the validators have changed since the block that certifies the election. */
  readonly isOld: boolean
}

export async function runChallengeCheck(
  files: readonly string[],
  options: ChallengeCheckOptions,
  context: CommandContext,
): Promise<void> {
  const { genesis, checkpoint, commitment } = options
  if (files.length > 1 && commitment !== undefined)
    throw usageError('--commitment belongs to one ballot; give only the file of that ballot')
  if (files.length > CHALLENGES_MAX) throw usageError(`at most ${CHALLENGES_MAX} files at once`)

  const texts = await mapAsync(files, async (file) => ({
    file,
    text: await readText(file, CHALLENGE_BYTES_MAX),
  }))
  const isOnline = options.home !== undefined || options.peer !== undefined
  const trust = isOnline || genesis === undefined ? undefined : await readTrust(genesis, checkpoint)
  const opened = isOnline
    ? await withVoterNetwork(options, context, (connection) => checkOnline(texts, options, connection))
    : texts.map((challenge) => openChallenge(challenge, { trust, commitment }))

  // If two ballots share their randomness, revealing one would reveal the other.
  for (const [i, challenge] of opened.entries())
    for (const earlier of opened.slice(0, i))
      if (shareRandomness(challenge.ballot, earlier.ballot))
        throw new OfficeError(
          'device-lies',
          `${earlier.file} and ${challenge.file} were made with the same randomness, so anybody who ` +
            'sees one of them can read ballots that the device casts; do not vote with this device',
        )

  for (const challenge of opened) sayChallenge(challenge, context)
  const certifiedAt = minOf(opened, (challenge) => challenge.certifiedAt ?? 0)
  context.say(certifiedText(isOnline, certifiedAt, context))
  if (!isOnline && opened.some(({ isOld }) => isOld))
    context.say('These validators have changed since, and could have forged the proof. Ask the network, too.')
  context.end({
    challenges: opened.map(({ file, uuid, commitment, choices }) => ({
      file,
      election: uuid,
      commitment,
      choices,
    })),
    isElectionCertified: certifiedAt > 0,
  })
}

function certifiedText(isOnline: boolean, certifiedAt: number, { stress }: Wording): string {
  if (isOnline)
    return (
      'The election and its key are those that a quorum of the validators certified, ' +
      'and no ballot that counts was made with this randomness.'
    )
  if (certifiedAt > 0)
    return (
      'The election and its key are those that a quorum of the ' +
      `validators certified at height ${certifiedAt}, as the file proves. ` +
      'Only the network can tell whether the ballot was cast anyway (--peer ADDRESS).'
    )
  return (
    `Whether the device had the right election and key was ${stress('not')} checked. ` +
    'To check it, give the genesis file (--genesis FILE), or ask the network.'
  )
}

interface ChallengeText {
  readonly file: string
  readonly text: string
}

async function checkOnline(
  texts: readonly ChallengeText[],
  { commitment }: ChallengeCheckOptions,
  { client, trust }: NetworkConnection,
): Promise<readonly Opened[]> {
  const challenges: Opened[] = []
  for (const challenge of texts) {
    const { uuid } = openChallenge(challenge, { trust, commitment })
    const election = ballotTargetOf(await fetchMember(client, uuid))?.election
    if (election === undefined)
      throw new OfficeError('not-open', `${challenge.file}: election ${uuid} has no certified key yet`)

    const opened = openChallenge(challenge, { trust, commitment, election })
    const counting = await client.counting(uuid, opened.ballot.credential)
    if (counting !== undefined && shareRandomness(counting, opened.ballot))
      throw new OfficeError(
        'challenge-cast',
        `${challenge.file}: the device did not keep its word: ` +
          'it used the same randomness for the ballot that counts for this credential, ' +
          'so anybody who has this file can read that ballot. Vote again with another device. ' +
          'If the election allows one ballot only, tell the registrars instead',
      )
    challenges.push(opened)
  }
  return challenges
}

function openChallenge(
  { file, text }: ChallengeText,
  checks: {
    readonly trust: TrustRoot | undefined
    readonly commitment: string | undefined
    readonly election?: AnyElection
  },
): Opened {
  const { trust } = checks
  const verified = ofFile(file, verifyChallenge(text, present(checks)))
  const { certifiedAt = Number.POSITIVE_INFINITY } = verified
  return {
    ...verified,
    file,
    isOld: trust !== undefined && certifiedAt < checkpointHeadOrGenesis(trust).height,
  }
}

function sayChallenge({ file, name, uuid, commitment, choices }: Opened, context: CommandContext): void {
  const questions = choices.map(({ question, chosen }) => {
    const answers = chosen.length === 0 ? ['(nothing)'] : chosen
    return `${oneLine(question)}\n${indent(answers.map(oneLine).join('\n'))}`
  })
  context.say(
    `${file}: the device told the truth. Its ballot for "${oneLine(name)}" (${uuid}) with the commitment\n`,
    `  ${commitment}\n`,
    'is exactly what these choices give with the randomness in the file:\n',
    `${indent(questions.join('\n'))}\n`,
  )
}
