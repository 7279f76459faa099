/**
 * `psephos vote UUID`: encrypts a ballot on this machine, sends it to the network, waits until it is final,
 * and saves the receipt.
 *
 * With `--challenge`, the command first prints a commitment to the encrypted ballot. Only then does the voter
 * decide whether to cast the ballot or to reveal it for checking (T39).
 */

import { encodeQR } from 'qr'
import type { CastBallot, CastOptions, CastProgress, PreparedBallot } from '../../../client/api.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import type { Member } from '../../../client/group/member.ts'
import { ballotName } from '../../../client/queries/ballot-name.ts'
import { credentialOf } from '../../../client/voting/prepare.ts'
import { joinReceipts } from '../../../client/voting/receipt-file.ts'
import { fromBase64, jsonOf } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { isSeriesId } from '../../../core/ledger/record/series.ts'
import { peerName } from '../../../node/chain/validators/validator-peers.ts'
import { isFailure, OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { ConnectionOptions, NetworkConnection } from '../../office/network/connection.ts'
import {
  adviseAfterStop,
  fetchBallotPaper,
  isCorrectionOf,
  requireCanVote,
} from '../../office/voting/paper.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { readCredential } from '../credential.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { FINALITY_TIMEOUT_S } from '../limits.ts'
import { readSecretText, requireOneStdin } from '../passphrase.ts'
import { askYesOrNo } from '../prompter.ts'
import { createBallotFiles } from './ballot-files.ts'
import { awaitOpening, type ElectionRead, introduceElection } from './introduction.ts'
import { localiseTimes } from './local-times.ts'
import { promptAnswers } from './prompt-answers.ts'
import { optionToReplace, type ReplacesOption, replacesIn } from './replaces.ts'
import {
  createOpeningStore,
  finishEarlier,
  printCheckNumbers,
  type StoredOpenings,
  type VoteFields,
} from './return-codes.ts'
import { adviseCheck, type ReceiptOrder, saveReceipt, savesByDefault } from './save-receipt.ts'
import { voteInSeries } from './series.ts'
import type { TypedChoice } from './typed-answers.ts'

export interface VoteOptions extends ConnectionOptions, PromptOptions, ReplacesOption {
  /**
   * A file with the credential, or `-` for standard input. The credential itself is not accepted as an
   * argument, because other users of the machine can see arguments.
   */
  readonly credential: string
  /** A file with the answers as JSON, or `-` for standard input. Without this option, the command asks at the terminal. */
  readonly answers?: string
  readonly receipt?: string
  /** Takes the receipt, if it goes into one file with others. */
  readonly onReceipt?: (receipt: string) => void
  readonly challenge?: string
  readonly qr?: boolean
  readonly timeout?: number
  /** The directory that keeps the signed ballot until it is final. */
  readonly keep?: string
  readonly ignoreEarlier?: boolean
}

/** Maximum size of the answers in JSON. The largest ballot needs 512 numbers. */
const ANSWERS_BYTES_MAX = 16_384

export async function runVote(uuid: string, options: VoteOptions, context: CommandContext): Promise<void> {
  requireOneStdin(options.credential, options.answers, options.passphraseFile)
  const given = options.answers === undefined ? undefined : await readAnswers(options.answers, context)
  if (given === undefined && (!context.terminal || options.credential === '-'))
    throw usageError(
      'give a file of answers with --answers; ' +
        'without it the command asks at a terminal, and needs the credential in a file',
    )
  const replaces = replacesIn(options)

  let askedAt: number | undefined
  const isCopyOf = (linked: string): Promise<boolean> => {
    askedAt = Date.now()
    return withVoterNetwork(options, context, ({ client }) => isCorrectionOf(client, uuid, linked)).catch(
      () => false,
    )
  }
  const credential = await readCredential(options.credential, uuid, context, isCopyOf)
  const order = { uuid, credential, given, replaces, askedAt: askedAt ?? Date.now() }

  const vote = async (connection: NetworkConnection): Promise<void> => {
    // Reading the group first would cost each voter a round trip, and load the papers of all other wards.
    const outcome = await (isSeriesId(uuid) ? voteOnPapers : voteOnce)(connection, order, options, context)
    adviseCheck(outcome, context)
    context.end(outcome)
  }
  const inLineMs = options.timeout && options.timeout * 1000
  await withVoterNetwork(options, context, vote, { shelf: createBallotFiles(options.keep), inLineMs }).catch(
    (error: unknown) => {
      localiseTimes(error, context)
      throw error
    },
  )
}

interface Vote {
  readonly uuid: string
  readonly credential: string
  /** The answers of `--answers`. */
  readonly given: readonly (readonly number[])[] | undefined
  readonly replaces: CastOptions['replaces']
  /** When the command had the credential, and had not yet waited for any peer. */
  readonly askedAt: number
}

/** Votes on the papers of a series. One file gets the receipts, even if a later paper fails. */
async function voteOnPapers(
  connection: NetworkConnection,
  vote: Vote,
  { receipt, ...options }: VoteOptions,
  context: CommandContext,
): Promise<VoteFields> {
  if (receipt !== undefined) await requireFree(receipt)

  const receipts: string[] = []
  const isSaved = receipt !== undefined || savesByDefault(context)
  const each = isSaved ? { ...options, onReceipt: (text: string) => receipts.push(text) } : options
  const voteIn = (uuid: string): Promise<object> => voteOnce(connection, { ...vote, uuid }, each, context)
  const canAsk = [vote.given, vote.replaces, options.challenge].every((option) => option === undefined)
  const letter = { series: vote.uuid, credential: vote.credential }

  let written = {}
  const outcome = await voteInSeries(connection.client, letter, canAsk ? voteIn : undefined, context).finally(
    async () => {
      if (receipts.length === 0) return
      written = await saveReceipt(
        joinReceipts(receipts),
        { receipt, isOnly: true, hasDigits: false },
        context,
      )
    },
  )
  return { ...outcome, ...written }
}

/**
 * Casts or challenges one ballot, unless an earlier run has cast one without showing its check numbers. Returns
 * the fields for `--json`.
 */
async function voteOnce(
  connection: NetworkConnection,
  vote: Vote,
  options: VoteOptions,
  context: CommandContext,
): Promise<VoteFields> {
  const openings = createOpeningStore(createBallotFiles(options.keep), vote, context)
  const check = {
    ...connection,
    uuid: vote.uuid,
    timeoutMs: (options.timeout ?? FINALITY_TIMEOUT_S) * 1000,
    receipt: options.receipt,
    openings,
  }
  const earlier = await finishEarlier(check, context)
  if (earlier !== undefined) return earlier

  // Check only now, because a run that got no check numbers has already written its receipt.
  for (const path of [options.receipt, options.challenge]) if (path !== undefined) await requireFree(path)
  try {
    const outcome = await castOrChallenge(connection, vote, { ...options, openings }, context)
    return { ...outcome, ...(outcome.tracker && (await printCheckNumbers(check, outcome.tracker, context))) }
  } catch (error) {
    // An earlier ballot of this machine may have become final in the meantime.
    const finished = isFailure(error, 'already-voted') && (await finishEarlier(check, context))
    if (!finished) throw error
    return finished
  }
}

type CastingOptions = VoteOptions & { readonly openings: StoredOpenings }

async function castOrChallenge(
  { client, trust }: NetworkConnection,
  vote: Vote,
  options: CastingOptions,
  context: CommandContext,
): Promise<VoteFields> {
  const { uuid, given } = vote
  // Keep this read, because a second one could come from a peer that has not yet seen the opening.
  const known =
    given === undefined ? await awaitOpening(client, uuid, context).catch(rethrowAsUnsent) : undefined
  // With `--answers`, the introduction runs in parallel with the encryption, which saves a round trip.
  const introduction = introduceElection(client, uuid, known, context)
  const mayChallenge = options.challenge !== undefined
  const { answers, replaces } =
    given === undefined
      ? await askVoter(client, { ...vote, mayChallenge }, introduction, context).catch(rethrowAsUnsent)
      : { answers: given, replaces: vote.replaces }

  const [prepared, read] = await Promise.all([
    prepareBallot(client, { ...vote, answers, mayChallenge }, context).finally(() => introduction),
    introduction,
  ]).catch(rethrowAsUnsent)
  if (options.challenge !== undefined && (await isChallenged(prepared, context)))
    return endChallenged(uuid, prepared, options.challenge, context)

  const member = orFail(read)
  const { oneBallot: isOnly = false, returnCodes: hasDigits = false } = member.terms
  const nameOf = (peer: string): string => oneLine(peerName(trust.genesis.validators, peer))
  const describe = (progress: CastProgress): string => {
    if (context.columns('stderr') === undefined) return logLineOf(progress)
    // A terminal shows the tracker only once, at the end.
    if (progress.step === 'sent') return 'sending the ballot'
    if (progress.step === 'earlier') return 'sending your earlier ballot first, so that the new one counts'
    return logLineOf(progress, nameOf)
  }
  const cast = await castBallot(prepared, member, replaces, { ...options, describe }, context)
  return endCast(uuid, cast, { ...options, isOnly, hasDigits, networkId: trust.networkId }, context)
}

/** Rethrows an error from before the cast. If no peer has answered, adds that no ballot was sent. */
function rethrowAsUnsent(error: unknown): never {
  if (!isFailure(error, 'no-peer')) throw error
  throw new OfficeError('no-peer', `${error.message}. No ballot was sent`, error)
}

/** Reads the answers from a file, whose name may follow an `@`, or from standard input. */
async function readAnswers(file: string, context: CommandContext): Promise<readonly (readonly number[])[]> {
  if (/^\s*\[/.test(file))
    throw usageError(
      "--answers takes a file, because the process list and the shell's history show arguments. No ballot " +
        'was cast. Leave the option out to be asked, or give a file, or - for standard input',
    )
  return parseAnswers(await readSecretText(file.replace(/^@/, ''), ANSWERS_BYTES_MAX, context))
}

/**
 * Shows the election's rules and asks its questions, if this voter can vote now. Reads the ballot to replace
 * before the questions, so that no peer can delay the read until the voter has voted again elsewhere (T27).
 */
async function askVoter(
  client: Client,
  { uuid, credential, replaces, mayChallenge }: Vote & { readonly mayChallenge: boolean },
  introduction: Promise<ElectionRead>,
  context: CommandContext,
): Promise<Pick<Vote, 'replaces'> & { readonly answers: readonly TypedChoice[] }> {
  const readVoter = async () => client.voter(uuid, credentialOf(uuid, credential).credential)
  const [voter, read] = await Promise.all([readVoter().finally(() => introduction), introduction])

  const member = orFail(read)
  requireCanVote(member, voter)
  const command = shell`psephos election files ${uuid} --out DIRECTORY ${context.given.network}`
  const paper = await fetchBallotPaper(
    client,
    member,
    `   To see pictures and documents: ${command}`,
    context,
  )
  for (const line of paper.quorum) context.show(line)
  const answers = await promptAnswers(paper.questions, context.terminal!, context, paper.rules, paper.layouts)

  // A device that may be challenged must not learn before it encrypts whether the ballot will be cast (T39).
  if (!(await askYesOrNo(context.terminal!, mayChallenge ? 'Encrypt your vote?' : 'Cast your vote?')))
    throw new OfficeError('not-confirmed', 'nothing was encrypted or sent; run the command again to vote')
  return { answers, replaces: replaces === undefined ? (voter.tracker ?? null) : replaces }
}

/**
 * Casts the ballot and reports its progress. If the user stops the command, the error says what may still
 * happen to the ballot.
 */
async function castBallot(
  prepared: PreparedBallot,
  member: Member,
  replaces: CastOptions['replaces'],
  {
    timeout,
    ignoreEarlier = false,
    openings,
    describe,
  }: CastingOptions & { describe(step: CastProgress): string },
  context: CommandContext,
): Promise<CastBallot> {
  let tracker: string | undefined
  const onProgress = (progress: CastProgress): void => {
    if (progress.step === 'sent' || progress.step === 'earlier') tracker = progress.tracker
    if (progress.step === 'sent' && progress.opening) openings.add(progress.tracker, progress.opening)
    context.progress(describe(progress))
  }

  try {
    const casting = prepared.cast(timeout && timeout * 1000, { onProgress, ignoreEarlier, replaces })
    const cast = await asResult(casting)
    if (cast.ok) return cast.value
    const { code, detail } = cast.error
    if (code === 'other-ballot')
      throw new OfficeError(
        code,
        `${detail}. To replace exactly that ballot, add ${await casting.catch(optionToReplace)}`,
      )
    if (code === 'earlier-not-final')
      throw new OfficeError(
        code,
        `${detail}. To cast the new ballot anyway, add --ignore-earlier; ` +
          'the earlier one may then override it',
      )
    return orFail(cast)
  } catch (error) {
    if (!isFailure(error, 'interrupted') || tracker === undefined) throw error
    throw new OfficeError(
      'interrupted',
      `stopped before ballot ${tracker} was final. It may still become final. ${adviseAfterStop(member)}`,
    )
  }
}

async function prepareBallot(
  client: Client,
  vote: Vote & { readonly answers: readonly (readonly number[])[]; readonly mayChallenge: boolean },
  context: CommandContext,
): Promise<PreparedBallot> {
  context.progress('reading the election, and encrypting the ballot on this machine')
  const prepared = await client.prepare(
    vote.uuid,
    vote.credential,
    vote.answers,
    Math.max(0, Date.now() - vote.askedAt),
  )
  const committed = `encrypted; this ballot's commitment is ${prepared.commitment}`
  context.show(vote.mayChallenge ? committed : inPipe(committed))
  return prepared
}

/**
 * Asks the voter whether to cast or challenge the ballot, whose commitment has already been printed. If there
 * is no terminal, the ballot is always challenged.
 */
async function isChallenged({ commitment }: PreparedBallot, { terminal }: CommandContext): Promise<boolean> {
  if (terminal === undefined) return true
  for (let question = `Write the commitment ${commitment} down. Then type cast or challenge: `; ;) {
    const answer = (await terminal.ask(question, 'shown')).trim().toLowerCase()
    if (answer === 'cast' || answer === 'challenge') return answer === 'challenge'
    question = 'Type cast or challenge (Ctrl+C: neither): '
  }
}

async function endChallenged(
  uuid: string,
  prepared: PreparedBallot,
  file: string,
  context: CommandContext,
): Promise<VoteFields> {
  await writeNewFile(file, prepared.challenge(), 0o600)
  const { commitment } = prepared
  const opened = `The ballot was opened and not cast: ${file} has all the randomness that this device used to encrypt it.`
  const advice = 'Check it on a device that you trust more than this one:'
  const command = shell`  psephos challenge check ${file} --commitment ${commitment} --genesis FILE --peer ADDRESS`
  const caution =
    'Anybody who sees the file can see your choices. Run vote again to vote, or to challenge once more.'
  context.say(
    inPipe(opened, `${advice}\n`, `${command}\n`, caution),
    atTerminal('', opened, caution, advice, { verbatim: command }),
  )
  return { election: uuid, challenged: true, commitment, challenge: file }
}

interface Ending extends ReceiptOrder, Pick<VoteOptions, 'onReceipt' | 'qr'> {
  readonly networkId: Uint8Array
}

async function endCast(
  uuid: string,
  { tracker, height, receipt: proof }: CastBallot,
  options: Ending,
  context: CommandContext,
): Promise<VoteFields> {
  context.say(
    inPipe(`Your ballot is final (height ${height}). Its tracker:\n\n  ${tracker}\n`),
    atTerminal('', 'Your ballot is final. Its tracker:', `  ${tracker}`),
  )

  options.onReceipt?.(proof)
  const receipt = options.onReceipt ? {} : await saveReceipt(proof, options, context)

  const ballotId = fromBase64(tracker) ?? new Uint8Array(32)
  const name = ballotName({ networkId: options.networkId, uuid, ballotId })
  if (options.qr) {
    // The ASCII output draws the QR code's light squares, which suits terminals with a dark background. Use
    // medium error correction, because people photograph screens at an angle.
    const code = encodeQR(name, 'ascii', { ecc: 'medium', border: 2 }).trimEnd()
    context.say(
      `\n${code}\n\n${name}\n`,
      inPipe('On another device: psephos receipt check TEXT --genesis FILE --peer ADDRESS'),
      atTerminal('On another device, the text of this code can stand in for the receipt.'),
    )
  }

  if (!options.isOnly)
    context.say(
      inPipe(
        'You may vote again until the election closes: the last ballot counts.',
        'Anybody who has seen your credential or this tracker can find out whether you vote again, ' +
          'here or on paper.',
      ),
      atTerminal(
        'You may vote again: the last ballot counts. Anybody who has your code, tracker or receipt ' +
          'can find out whether you do, here or on paper.',
      ),
    )
  return { election: uuid, tracker, height, ballot: name, ...receipt }
}

function logLineOf(progress: CastProgress, nameOf: (peer: string) => string = oneLine): string {
  switch (progress.step) {
    case 'sent':
      return progress.attempt === 1
        ? `sent; its tracker is ${progress.tracker}`
        : `sent again (attempt ${progress.attempt})`
    case 'accepted':
      return `taken by ${nameOf(progress.peer)} (${progress.peers} so far)`
    case 'refused':
      return `not taken by ${nameOf(progress.peer)}: ${progress.code}: ${progress.detail}`
    case 'in-line':
      return 'the peers are busy; the ballot is in line, and is sent again shortly'
    case 'final':
      return `final at height ${progress.height}, certified by a quorum`
    case 'earlier':
      return (
        `your earlier ballot ${progress.tracker} is not final yet, so it is sent first; ` +
        'otherwise it could override the new one'
      )
    case 'earlier-final':
      return `the earlier ballot is final at height ${progress.height}; now casting the new one`
  }
}

/**
 * Parses answers from JSON: a list of numbers for each question. Whether they fit the election's questions is
 * checked later.
 */
export function parseAnswers(text: string): readonly (readonly number[])[] {
  const value = jsonOf(text)
  if (Array.isArray(value) && value.every(isAnswer)) return value
  throw new OfficeError(
    'answers-invalid',
    'the file of --answers must hold a JSON list with a list of numbers for each question, ' +
      'such as [[1,0],[0,0,1]]; psephos vote --help says what they mean',
  )
}

function isAnswer(value: unknown): value is readonly number[] {
  return Array.isArray(value) && value.every(Number.isSafeInteger)
}
