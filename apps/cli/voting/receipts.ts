/**
 * `psephos receipt check` asks whether a ballot still counts. `psephos receipt verify` verifies a receipt
 * offline. Both also take a file with the receipts of several ballot papers.
 */

import type { Client } from '../../../client/connection/client.ts'
import type { Member } from '../../../client/group/member.ts'
import { isBallotName, parseBallotName } from '../../../client/queries/ballot-name.ts'
import { ballotIdOf } from '../../../client/queries/ballots.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { splitReceipts } from '../../../client/voting/receipt-file.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import type { ElectionStatus } from '../../../core/ledger/record/status.ts'
import { pathExists } from '../../../node/home/home.ts'
import { isFailure, OfficeError, ofFile, orFail, usageError } from '../../office/base/error.ts'
import { readText } from '../../office/base/files/read-write.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { type ConnectionOptions, type NetworkConnection, readTrust } from '../../office/network/connection.ts'
import { fetchWholeModel } from '../../office/network/queries/members.ts'
import {
  type CheckedBallot,
  checkBallot,
  type DisposedBallot,
  type FoundBallot,
  type FullStanding,
} from '../../office/voting/ballot-check.ts'
import { withVoterNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { RECEIPT_BYTES_MAX } from '../limits.ts'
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
    const { failure } = ballot
    if (index > 0) context.say('')
    if ('receipt' in ballot) context.say(...disposedLines(ballot))
    else sayStanding(ballot, kind === 'tracker', context)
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
  const names = failed.map(({ member }) => `"${oneLine(member.title)}"`).join(', ')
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

function disposedLines({ receipt, isOld, disposedAt, member, failure }: DisposedBallot): readonly string[] {
  const { tracker, height, time, counts } = receipt
  return compact([
    `${oneLine(member.title)}, ballot`,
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

function disposedFields({ receipt, isOld, disposedAt, member, failure }: DisposedBallot): BallotFields {
  return {
    ok: failure === undefined,
    election: receipt.election,
    tracker: receipt.tracker,
    counts: failure && false,
    disposedAt: isoTime(disposedAt),
    isOld,
    phase: member.phase,
    status: member.status,
    height: receipt.height,
    time: isoTime(receipt.time),
  }
}

function checkFields({ standing, member, failure }: CheckedBallot): BallotFields {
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
    successor: member.successor,
    phase,
    status,
    height,
    time: isoTime(standing.time),
  }
}

function sayStanding(
  { standing, member, changes }: CheckedBallot,
  isByTracker: boolean,
  context: CommandContext,
): void {
  const { tracker, height, time, counts, isOnBoard, isStruckOff } = standing
  const name = oneLine(member.title)
  const listed = counts
    ? 'is on the board and is the one that counts for its credential'
    : 'does not count, although it is on the board'
  const facts = compact([
    isStruckOff && 'It does not count, because its voter was struck off after voting on paper.',
    statusText(standing, member),
    ...changes,
    isByTracker && counts && WHAT_A_TRACKER_PROVES,
  ])

  const certified = `At height ${height} (${localTime(time)}), certified by a quorum, this ballot ${isOnBoard ? listed : 'is not on the board'}.`
  const outcome = counts ? 'This ballot counts.' : 'This ballot does not count.'
  context.say(
    inPipe(`${name}\n\n  ${tracker}\n`, certified, ...facts),
    atTerminal(`${name}, ballot`, `  ${tracker}`, ...facts, '', `${outcome} Verified at block ${height}.`),
  )
}

const NOT_OPENED = 'The election has not opened yet.'

function statusText({ status, isStruckOff, whyInvalid }: FullStanding, member: Member): string {
  const closing = localTime(member.closesAt)
  const closed = `The election closed on ${closing}`
  const isLast = isStruckOff || whyInvalid || member.terms.oneBallot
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

/** Says what the argument of `receipt check` is. A file can have the form of a tracker, and then wins. */
async function classifyArgument(
  text: string,
  election: string | undefined,
): Promise<'file' | 'name' | 'tracker'> {
  if (idIn(text) !== undefined && (election !== undefined || !(await pathExists(text)))) return 'tracker'
  if (election !== undefined)
    throw usageError(
      '--election needs a tracker, which has 43 characters of base64; a receipt names its election',
    )
  return isBallotName(text) ? 'name' : 'file'
}

function idIn(tracker: string): Uint8Array | undefined {
  try {
    return ballotIdOf(tracker)
  } catch {
    return undefined
  }
}

/** Returns the ballot of a tracker or of a QR code's text. `election` is any id of the tracker's election. */
async function findBallot(
  { client, trust }: NetworkConnection,
  text: string,
  election: string | undefined,
): Promise<FoundBallot> {
  const ballotId = idIn(text)
  if (ballotId !== undefined)
    return { uuid: await fetchElectionOfBallot(client, ballotId, election), ballotId }

  const name = orFail(parseBallotName(text))
  if (equalBytes(name.networkId, trust.networkId)) return name
  throw new OfficeError(
    'wrong-network',
    `the ballot is of network ${toHex(name.networkId)}, but the genesis file is of another one; ` +
      'use the genesis file of that network',
  )
}

/**
 * Returns the election whose board must be asked. A ballot names its election, and its hash is the tracker. But
 * peers can deny that they have a ballot, and only an election's board proves that it is missing.
 */
async function fetchElectionOfBallot(
  client: Client,
  ballotId: Uint8Array,
  election: string | undefined,
): Promise<string> {
  const [transaction, group] = await Promise.all([
    client.transaction(ballotId),
    election === undefined ? undefined : fetchWholeModel(client, election),
  ])
  if (transaction?.kind === 'ballot') {
    const { uuid } = transaction.ballot
    if (group === undefined || group.lineage.some((member) => member.uuid === uuid)) return uuid
    throw new OfficeError('ballot-missing', `this ballot is of election ${uuid}, and not of ${election}`)
  }

  const [only, ...others] = group?.selected ?? []
  if (only !== undefined && others.length === 0) return only.uuid
  const id = group === undefined ? "the election's id" : 'the id of one ballot paper, motion or electorate'
  throw new OfficeError(
    'ballot-missing',
    'the peers show no ballot with this tracker; compare it again. ' +
      `For a certified answer, repeat the command with --election and ${id}`,
  )
}
