/**
 * `psephos receipt check` asks whether a ballot still counts. `psephos receipt verify` verifies a receipt
 * offline. Both also take a file with the receipts of several ballot papers.
 */

import type { ReceiptContent, Standing } from '../../../client/api.ts'
import { courseLines } from '../../../client/changes/lines.ts'
import { asResult } from '../../../client/error.ts'
import { invalidText } from '../../../client/queries/status.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { splitReceipts } from '../../../client/voting/receipt-file.ts'
import { isOfFormerValidators } from '../../../client/voting/receipt-status.ts'
import { notOpenText } from '../../../client/voting/rejections.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { closingOf, provisionsOf } from '../../../core/ledger/record/course.ts'
import { type ElectionStatus, hasEndedWithoutResult, statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { isFailure, OfficeError, ofFile, orFail } from '../../office/base/error.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { ENGLISH_CHANGES } from '../../office/base/format/english.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { type ConnectionOptions, type NetworkConnection, readTrust } from '../../office/network/connection.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { RECEIPT_BYTES_MAX } from '../limits.ts'
import { classifyArgument, type FoundBallot, findBallot } from './find-ballot.ts'
import { localiseTimes } from './local-times.ts'

export interface ReceiptCheckOptions extends ConnectionOptions {
  /** The election of a tracker. */
  readonly election?: string
}

const WHAT_A_TRACKER_PROVES =
  'A tracker shows whether its ballot counts, but not whose ballot it is, or what it says. ' +
  'Only a receipt is evidence if a ballot goes missing.'

export async function runReceiptCheck(
  fileOrText: string,
  options: ReceiptCheckOptions,
  context: CommandContext,
): Promise<void> {
  const kind = await classifyArgument(fileOrText, options.election)
  const texts = kind === 'file' ? await readReceipts(fileOrText, context) : [undefined]
  const checked: (CheckedBallot | DisposedBallot)[] = []
  await withVoterNetwork(options, context, async (connection) => {
    const find = (): Promise<FoundBallot> => findBallot(connection, fileOrText, options.election)
    for (const text of texts) checked.push(await checkBallot(connection, text, find))
  })

  for (const [index, ballot] of checked.entries()) {
    const { record, failure } = ballot
    if (index > 0) context.say('')
    if ('receipt' in ballot) context.say(...disposedLines(ballot))
    else {
      const notes = kind === 'tracker' && ballot.standing.counts ? [WHAT_A_TRACKER_PROVES] : []
      sayStanding(ballot.standing, record, notes, context)
    }
    localiseTimes(failure, context)
    if (checked.length > 1 && failure) context.say(`It does not count: ${failure.message}`)
  }

  const failed = checked.filter(({ failure }) => failure !== undefined)
  const receipts = checked.map((ballot) =>
    'receipt' in ballot ? disposedFields(ballot) : checkFields(ballot),
  )
  context.end(fileFields(receipts))
  const failure = failed[0]?.failure
  if (failure === undefined) return
  const names = failed.map(({ record }) => `"${oneLine(record.draft.name)}"`).join(', ')
  throw checked.length === 1
    ? failure
    : new OfficeError(failure.code, `the file's ballot does not count for ${names}`)
}

async function readReceipts(file: string, context: CommandContext): Promise<readonly string[]> {
  try {
    return splitReceipts(await readText(file, RECEIPT_BYTES_MAX))
  } catch (error) {
    const isLikeTracker = /^[A-Za-z0-9+/=]{20,}$/.test(file) && !context.isJson && context.columns('stderr')
    if (isLikeTracker && isFailure(error, 'file-not-found'))
      error.message += '. If this is a tracker, copy it again: a tracker has 43 characters'
    throw error
  }
}

interface CheckedBallot {
  readonly standing: FullStanding
  readonly record: ElectionRecord
  /** Why the ballot does not count. */
  readonly failure: OfficeError | undefined
}

/** A ballot that the nodes have deleted, so that only its receipt and its election's record tell of it. */
interface DisposedBallot extends Omit<CheckedBallot, 'standing'> {
  readonly receipt: ReceiptContent
  /** Whether former validators could have signed the receipt. */
  readonly isOld: boolean
  readonly disposedAt: number
}

/** Reads the status of the ballot with the receipt `text`. Without one, `find` identifies it. */
async function checkBallot(
  connection: NetworkConnection,
  text: string | undefined,
  find: () => Promise<FoundBallot>,
): Promise<CheckedBallot | DisposedBallot> {
  const { client, trust } = connection
  const receipt = text === undefined ? undefined : orFail(verifyReceipt(text, trust))
  const found = receipt ? undefined : await find()
  const read = await asResult(
    found ? client.ballotStatus(found.uuid, found.ballotId) : client.receiptStatus(text!),
  )
  if (!read.ok && read.error.code !== 'disposed') orFail(read)
  const { record } = orFail(await asResult(client.election(found?.uuid ?? receipt!.election)))
  const isOld = (): boolean => isOfFormerValidators(text!, { trust, light: client.light })

  const disposedAt = record.disposal?.doneAt
  if (receipt && !read.ok && disposedAt !== undefined) {
    const failure = explainNoCount(statusOf(record), record.reconciliation?.sealed !== undefined, record)
    return { receipt, isOld: isOld(), disposedAt, record, failure }
  }

  const proved = orFail(read)
  const standing = { status: statusOf({ ...record, phase: proved.phase }), ...proved }
  const held = receipt && { ...receipt, isOld: !proved.isOnBoard && isOld() }
  return { standing, record, failure: explainUncounted(standing, held, record) }
}

function disposedLines({ receipt, isOld, disposedAt, record, failure }: DisposedBallot): readonly string[] {
  const { tracker, height, time, counts } = receipt
  return compact([
    `${oneLine(record.draft.name)}, ballot`,
    `  ${tracker}`,
    isOld ? 'The receipt has valid signatures.' : 'The receipt is genuine.',
    `It shows the ballot on the board at height ${height} (${localTime(time)}).`,
    counts ? 'At that height it was the ballot that counts for its credential.' : UNCOUNTED,
    isOld && 'The validators have changed since, and former ones could have forged the receipt.',
    `The election was disposed of on ${localTime(disposedAt)}, so the nodes have deleted its ballots.`,
    !failure && 'Only a saved dossier or archive can still tell whether this ballot was counted.',
  ])
}

/** `counts` is missing if the network can no longer tell. */
type BallotFields = Readonly<Record<string, unknown>> & {
  readonly ok: boolean
  readonly counts: boolean | undefined
}

/** Puts a ballot that does not count at the top, so that a script for single receipts does not miss it. */
function fileFields(receipts: readonly BallotFields[]): BallotFields {
  const leading = receipts.find(({ counts }) => counts === false) ?? receipts[0]!
  return { ...leading, receipts: receipts.length > 1 ? receipts : undefined }
}

function disposedFields({ receipt, isOld, disposedAt, record, failure }: DisposedBallot): BallotFields {
  return {
    ok: failure === undefined,
    election: receipt.election,
    tracker: receipt.tracker,
    counts: failure && false,
    disposedAt: isoTime(disposedAt),
    isOld,
    phase: record.phase,
    status: statusOf(record),
    height: receipt.height,
    time: isoTime(receipt.time),
  }
}

function checkFields({ standing, record, failure }: CheckedBallot): BallotFields {
  const { election, tracker, height, phase, status, counts, isOnBoard, isStruckOff, replacedBy } = standing
  return {
    ok: failure === undefined,
    election,
    tracker,
    counts,
    isOnBoard,
    struckOff: isStruckOff,
    isSealed: standing.isSealed || undefined,
    replacedBy,
    whyInvalid: standing.whyInvalid,
    successor: record.course?.successor,
    phase,
    status,
    height,
    time: isoTime(standing.time),
  }
}

type FullStanding = Standing & { readonly status: ElectionStatus }

/** Explains why no ballot of an election is counted, if that is so. */
function explainNoCount(
  status: ElectionStatus,
  isSealed: boolean,
  record: ElectionRecord,
): OfficeError | undefined {
  if (hasEndedWithoutResult({ status }))
    return new OfficeError('not-open', notOpenText(record) ?? 'the election was cancelled')

  if (isSealed)
    return new OfficeError(
      'ballot-sealed',
      'the ballot stays sealed and is not counted, because the count would show how too few voters voted. ' +
        'The result says whether they could change the outcome',
    )
  return undefined
}

function explainUncounted(
  { isOnBoard, counts, isStruckOff, isSealed, height, replacedBy, whyInvalid, status }: FullStanding,
  receipt: { readonly height: number; readonly isOld: boolean } | undefined,
  record: ElectionRecord,
): OfficeError | undefined {
  if (counts) return undefined
  const noCount = isOnBoard ? explainNoCount(status, Boolean(isSealed), record) : undefined
  if (noCount !== undefined) return noCount

  if (isOnBoard && whyInvalid !== undefined) return new OfficeError('code-invalid', invalidText(whyInvalid))
  if (isOnBoard && isStruckOff)
    return new OfficeError(
      'struck-off',
      'the registrars recorded that you voted on paper and struck you off, ' +
        'so no electronic ballot of this credential counts. If you did not vote on paper, ' +
        'tell the registrars, then vote on paper if voting is still open. psephos records shows who struck you off',
    )
  if (isOnBoard)
    return new OfficeError(
      'ballot-replaced',
      `another ballot of the same credential counts now, ${replacedBy}. ` +
        'If you did not vote again, somebody else has your credential: ' +
        'vote again, and tell the registrars. After the closing, only tell the registrars',
    )

  if (receipt?.isOld)
    return new OfficeError(
      'ballot-missing',
      'the ballot is not on the certified board, and the validators have changed since the receipt. Either ' +
        'former validators forged the receipt, or the ballot was dropped. Keep the receipt, tell the ' +
        "registrars, and ask for an audit of the election's archive",
    )

  const vote = provisionsOf(record).oneBallot ? 'cast your ballot' : 'vote again'
  if (receipt !== undefined)
    return new OfficeError(
      height < receipt.height ? 'ballot-missing' : 'board-changed',
      `the receipt proves that the ballot was on the board at height ${receipt.height}, ` +
        `but a quorum has since certified the board without it, at height ${height}. ` +
        'Either the network lost blocks when it was restored from backups, or more than a third of the ' +
        `validators are faulty. Keep the receipt as evidence, tell the registrars, and ${vote} while voting is open`,
    )
  return new OfficeError(
    'ballot-missing',
    'the ballot is not on the certified board. ' +
      `If you cast it a moment ago, check again soon; otherwise ${vote} while voting is open`,
  )
}

function sayStanding(
  standing: FullStanding,
  record: ElectionRecord,
  notes: readonly string[],
  context: CommandContext,
): void {
  const { tracker, height, time, counts, isOnBoard, isStruckOff } = standing
  const name = oneLine(record.draft.name)
  const listed = counts
    ? 'is on the board and is the one that counts for its credential'
    : 'does not count, although it is on the board'
  const facts = compact([
    isStruckOff && 'It does not count, because its voter was struck off after voting on paper.',
    statusText(standing, record),
    ...courseLines(record, ENGLISH_CHANGES).map(oneLine),
    ...notes,
  ])

  const certified = `At height ${height} (${localTime(time)}), certified by a quorum, this ballot ${isOnBoard ? listed : 'is not on the board'}.`
  const outcome = counts ? 'This ballot counts.' : 'This ballot does not count.'
  context.say(
    inPipe(`${name}\n\n  ${tracker}\n`, certified, ...facts),
    atTerminal(`${name}, ballot`, `  ${tracker}`, ...facts, '', `${outcome} Verified at block ${height}.`),
  )
}

const NOT_OPENED = 'The election has not opened yet.'

function statusText({ status, isStruckOff, whyInvalid }: FullStanding, record: ElectionRecord): string {
  const closing = localTime(closingOf(record))
  const closed = `The election closed on ${closing}`
  const isLast = isStruckOff || whyInvalid || provisionsOf(record).oneBallot
  const final = `${closed}: its ballots can no longer change.`
  const texts: Record<ElectionStatus, string> = {
    draft: NOT_OPENED,
    frozen: NOT_OPENED,
    open: `The election is open until ${closing}${isLast ? '.' : ': a later ballot of this credential would count in its place.'}`,
    'on-hold': `${closed}.`,
    closed: `${closed}.`,
    sorting: `${closed}, but voters who voted on paper may still be struck off. Check again when there is a result.`,
    decrypting: final,
    tallied: final,
    declared: final,
    cancelled: 'The ballot does not count.',
    abandoned: 'The election was abandoned: no ballot of it is counted.',
    failed: 'The count has failed: the election has no result.',
  }
  return texts[status]
}

const UNCOUNTED = 'At that height it did not count for the credential in the receipt.'

export async function runReceiptVerify(
  file: string,
  options: { readonly genesis: string; readonly checkpoint?: string },
  context: CommandContext,
): Promise<void> {
  const trust = await readTrust(options.genesis, options.checkpoint)
  const texts = splitReceipts(await readText(file, RECEIPT_BYTES_MAX))
  const verified = texts.map((text) => ofFile(file, verifyReceipt(text, trust)))
  const check = shell`psephos receipt check ${file} ${context.given.network}`
  const hasOld = verified.some(({ isOld }) => isOld)
  context.say(inPipe(...verdictLines(hasOld, trust, `run ${check}`)))
  for (const { election, tracker, weight, height, time, counts } of verified) {
    const weighted = weight === 1n ? '' : `, of weight ${weight}`
    if (verified.length > 1) context.say('')
    context.say(
      `A quorum of the validators of "${trust.genesis.network}" signed that ballot`,
      '',
      `  ${tracker}`,
      '',
      `is on the board of election ${election} at height ${height} (${localTime(time)}).`,
      counts
        ? `At that height it was the ballot that counts for its credential${weighted}.`
        : UNCOUNTED + (context.isForPerson ? '' : ` To see why, run ${check}`),
    )
  }
  const verdict = verdictLines(hasOld, trust, 'ask the network:')

  context.say(
    atTerminal('', ...verdict, verdict.length === 1 && 'To see whether it counts now:', {
      verbatim: `  ${check}`,
    }),
  )

  const receipts = verified.map(({ election, tracker, weight, height, time, counts, isOld = false }) => {
    const needsCheck = isOld || trust.checkpoint === undefined
    return { ok: true, election, tracker, weight, height, time: isoTime(time), counts, isOld, needsCheck }
  })
  context.end(fileFields(receipts))
}

function verdictLines(isOld: boolean, { checkpoint }: TrustRoot, remedy: string): readonly string[] {
  if (isOld)
    return [
      'The receipt has valid signatures, but it is old: the validators have changed since.',
      `Former validators could have forged it. To rule that out, ${remedy}`,
    ]
  if (checkpoint !== undefined) return ['The receipt is genuine.']
  return [
    'The receipt is genuine, unless the validators have changed and former ones have forged it.',
    `To rule that out, ${remedy}`,
  ]
}
