/** Checks whether a ballot counts, and says why not. */

import type { ReceiptContent, Standing } from '../../../client/api.ts'
import { courseLines } from '../../../client/changes/lines.ts'
import { asResult } from '../../../client/error.ts'
import type { Member } from '../../../client/group/member.ts'
import type { BallotName } from '../../../client/queries/ballot-name.ts'
import { invalidText } from '../../../client/queries/status.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { isOfFormerValidators } from '../../../client/voting/receipt-status.ts'
import { notOpenText } from '../../../client/voting/rejections.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { type ElectionStatus, hasEndedWithoutResult, statusOf } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { OfficeError, orFail } from '../base/error.ts'
import { ENGLISH_CHANGES } from '../base/format/english.ts'
import { oneLine } from '../base/format/text.ts'
import type { NetworkConnection } from '../network/connection.ts'
import { fetchMember } from '../network/queries/members.ts'

export type FoundBallot = Pick<BallotName, 'uuid' | 'ballotId'>

export type FullStanding = Standing & { readonly status: ElectionStatus }

export interface CheckedBallot {
  readonly standing: FullStanding
  readonly member: Member
  /** Says how the election differs from its draft. */
  readonly changes: readonly string[]
  /** Why the ballot does not count. */
  readonly failure: OfficeError | undefined
}

/** A ballot that the nodes have deleted, so that only its receipt and its election's record tell of it. */
export interface DisposedBallot extends Omit<CheckedBallot, 'standing' | 'changes'> {
  readonly receipt: ReceiptContent
  /** Whether former validators could have signed the receipt. */
  readonly isOld: boolean
  readonly disposedAt: number
}

/** Reads the status of the ballot with the receipt `text`. Without one, `find` identifies it. */
export async function checkBallot(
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
  const member = orFail(await asResult(fetchMember(client, found?.uuid ?? receipt!.election)))
  const { record, disposedAt } = member
  const isOld = (): boolean => isOfFormerValidators(text!, { trust, light: client.light })

  if (receipt && !read.ok && disposedAt !== undefined) {
    const failure = explainNoCount(member.status, member.isSealed, record)
    return { receipt, isOld: isOld(), disposedAt, member, failure }
  }

  const proved = orFail(read)
  const standing = { status: statusOf({ ...record, phase: proved.phase }), ...proved }
  const held = receipt && { ...receipt, isOld: !proved.isOnBoard && isOld() }
  return {
    standing,
    member,
    changes: courseLines(record, ENGLISH_CHANGES).map(oneLine),
    failure: explainUncounted(standing, held, record),
  }
}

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
