/** Implements `psephos verify UUID` and `psephos compare A.bel B.bel`. */

import type { UrnCounts } from '../../../client/archive/urn.ts'
import { allRecords, currentRecords, type ElectionGroup } from '../../../client/queries/group.ts'
import { addFigures, recordFigures } from '../../../client/queries/record-figures.ts'
import { pollDifferences } from '../../../client/queries/results.ts'
import { hasPaperBallots } from '../../../client/result/figures.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { collect, compact } from '../../../core/base/lists.ts'
import { compareArchives } from '../../../core/election/archive/compare.ts'
import type { AuditReport } from '../../../core/election/audit/report.ts'
import { madeChanges, provisionsOf } from '../../../core/ledger/record/course.ts'
import { isRoster } from '../../../core/ledger/record/series.ts'
import {
  hasEndedWithoutResult,
  isCancelledAfterCount,
  isOpenOrAwaitingCount,
  statusOf,
} from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { withArchiveFile } from '../../office/audit/file-source.ts'
import { auditText } from '../../office/audit/timed-audit.ts'
import { auditFailure, type VerifyOptions, verifyElection } from '../../office/audit/verify.ts'
import { warn } from '../../office/base/diagnostics/message.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import { changedLines, courseFields } from '../../office/documents/text/course.ts'
import { groupField } from '../../office/documents/text/group-text.ts'
import { pollVerdictLines, soundDecision } from '../../office/documents/text/records-text.ts'
import { requireAddable } from '../../office/network/queries/other-questions.ts'
import { descriptionMessages } from '../../office/network/queries/polls.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { describePresentValidators, withKnownValidators } from './known-validators.ts'
import type { FileOptions } from './verify-file.ts'

/** The JSON of a verification, and the first problem that it found. */
interface Verified {
  readonly json: object
  readonly problem: string | undefined
  /** The record that was verified, unless `json` is about a group. */
  readonly record?: ElectionRecord
}

export async function runVerify(id: string, options: FileOptions, context: CommandContext): Promise<void> {
  // Ids have only letters and digits, unlike the path of a file.
  if (/[./\\]/.test(id)) return (await import('./verify-file.ts')).runVerifyFile(id, options, context)
  if (options.archive !== undefined) throw usageError('--archive needs the file of a declaration, not an id')

  const group = await withNetwork(options, context, ({ client }) => client.group(id))
  requireAddable(pollDifferences(group))
  const { json, problem } = await (group.kind === 'election'
    ? verifyPart(id, options, context)
    : verifyGroup(group, options, context))

  for (const message of descriptionMessages(group)) warn(context, message)
  context.end(json)
  if (problem !== undefined) throw auditFailure(problem)
}

async function verifyGroup(
  group: ElectionGroup,
  options: VerifyOptions,
  context: CommandContext,
): Promise<Verified> {
  const { id, kind, name, missing } = group
  const parts: Verified[] = []
  const unopened = [...missing]
  for (const { draft, board } of allRecords(group).filter((record) => !isRoster(record))) {
    if (board === undefined) unopened.push(draft.name)
    else {
      const { problem, ...verified } = await verifyPart(draft.uuid, options, context)
      parts.push({ ...verified, problem: problem && `${draft.uuid}: ${problem}` })
      context.say('\n')
    }
  }
  if (parts.length === 0) throw new OfficeError('not-open', `no part of ${id} has opened yet`)

  const problems = collect(parts, ({ problem }) => problem)
  const records = currentRecords(group).map(
    (certified) =>
      parts.find(({ record }) => record?.draft.uuid === certified.draft.uuid)?.record ?? certified,
  )
  const sum = addFigures(kind === 'poll' && problems.length === 0 ? records.map(recordFigures) : [])
  context.say(
    ...pollVerdictLines(id, sum),
    `${oneLine(name)}: ${parts.length - problems.length} of ${parts.length + unopened.length} parts are verified.`,
    ...unopened.map((part) => `Not opened, and so without ballots: ${oneLine(part)}`),
  )
  if (kind === 'meeting')
    context.say(
      "Not verified: the changes to the list of members, and whether each motion's roll follows that list. " +
        'Only the registrars can link the rolls, and enough of them have to sign each roll.',
    )

  const members = parts.map(({ json }) => json)
  return {
    json: { ok: problems.length === 0, ...groupField(group), name, ...soundDecision(sum), members, unopened },
    problem: problems[0],
  }
}

async function verifyPart(uuid: string, options: VerifyOptions, context: CommandContext): Promise<Verified> {
  const { certified, genesis, urn, audit, problem } = await verifyElection(
    (use) => withKnownValidators(options, context, use),
    uuid,
    options,
    context,
  )
  const { height, time, record } = certified
  const { phase, board } = record
  const hasPaper = hasPaperBallots(recordFigures(record))
  const isEarly = problem === undefined && isOpenOrAwaitingCount(record) && (record.paper?.withdrawn ?? 0) > 0
  const counted = isEarly ? record.voted : audit.report.counted

  context.say(
    auditText(
      audit,
      hasEndedWithoutResult(record) && !isCancelledAfterCount(record) ? 'void' : counted,
      context,
    ),
  )
  const hasRevoked = madeChanges(record).some(({ hadBallot }) => hadBallot)
  const whose = hasRevoked ? 'revoked codes and of any struck-off voters' : 'struck-off voters'
  if (hasPaper && audit.report.result !== undefined)
    context.say(
      '\nThe checks cover only the electronic votes. Registrars count the paper ballots and state the totals.',
    )
  if (isEarly)
    context.say(
      `The ballots of ${whose} do not count. They are taken off the board after the closing. Until ` +
        'that is done, the number of counted ballots is the one that the validators certified.',
    )

  if (problem === undefined) {
    context.say(
      `\n${verifiedText(audit.report)}.`,
      `At height ${height} (${localTime(time)}), a quorum of the ${genesis.validators.length} ` +
        `validators of "${genesis.network}" certified that this is the record of the election.`,
      describePresentValidators(genesis),
    )
    if (urn) context.say(urnText(urn))
    for (const line of [...changedLines(record, time), ...checkedLines(record)]) context.say(line)
  }

  const json = {
    ...audit.summary,
    lacksPaperBallots: hasPaper || undefined,
    ok: problem === undefined,
    phase,
    status: statusOf(record),
    ...courseFields(record),
    height,
    time: isoTime(time),
    validators: genesis.validators.map(({ name }) => name),
    urn,
    board: board && { height: board.height, hash: toHex(board.hash) },
  }
  return { json, problem, record }
}

function urnText({ ballots, leftOut, revoked = 0, sealed = 0, struck }: UrnCounts): string {
  const onPaper =
    `${leftOut - revoked} of them are not in the record, ` +
    'because their voters voted on paper. The command has checked each of these ballots: enough ' +
    `registrars have signed that its voter was struck off. They struck off ${struck} voters in all.`
  return compact([
    `${ballots} electronic ballots were cast, including any that were replaced.`,
    leftOut > revoked && onPaper,
    revoked > 0 && `The record leaves out ${revoked} whose code enough registrars have revoked.`,
    sealed > 0 && `The ballots of ${count(sealed, 'voter')} stayed sealed, because the draft demands more.`,
  ]).join(' ')
}

/** Says what was verified about the provisions and changes. */
function checkedLines(record: ElectionRecord): readonly string[] {
  const { spares, oneBallot } = provisionsOf(record)
  const isHeld = !hasEndedWithoutResult(record)
  return compact([
    madeChanges(record).length > 0 && 'Enough registrars have signed each change.',
    record.unstrikes && 'Enough registrars have signed for each strike that was taken back.',
    record.ending?.declaration && 'Enough registrars have signed the declaration.',
    isHeld && !!spares && 'By the certified order of ballots, no spare code voted before it was given out.',
    isHeld && oneBallot && 'No code cast more than one ballot.',
  ])
}

function verifiedText({ result, unproven }: AuditReport): string {
  if (unproven !== undefined)
    return (
      'Everything published was verified here, ' +
      'but decryptions from before protocol version 4 have no full proof'
    )
  return result === undefined
    ? 'Everything published so far was verified here'
    : 'Everything was verified here: roll, keys, every ballot, the tally, every decryption and the result'
}

/**
 * Compares two archives, and lists everything from the earlier one that is missing or changed in the later
 * one. Fails with `board-changed` if it finds such a difference. In `belenios-tool`, this check is called
 * verify-diff.
 */
export async function runCompare(
  earlier: string,
  later: string,
  _options: object,
  context: CommandContext,
): Promise<void> {
  const differences = orFail(
    withArchiveFile(earlier, (before) => withArchiveFile(later, (after) => compareArchives(before, after))),
  )

  context.say(
    differences.length === 0
      ? `${later} extends ${earlier}: nothing is missing, changed or moved.`
      : `${later} does not extend ${earlier}:\n\n${differences.map((line) => `  ${line}`).join('\n')}`,
  )
  context.end({ ok: differences.length === 0, differences })

  const [first, ...more] = differences
  if (first === undefined) return
  const others = more.length === 0 ? '' : ', and there are more differences'
  throw new OfficeError(
    'board-changed',
    `${first}${others}; keep both files: ` +
      'if both are from the same election and no voter was struck off or code revoked, ' +
      'they are evidence that its record was changed; psephos verify checks an election with paper ballots',
  )
}
