/**
 * Says what `psephos verify` has verified, and limits what it vouches for. Former validators can sign any chain that
 * begins with their time in office. So a change of validators counts only if the user's checkpoint lists it. A chain
 * that hides a change cannot be recognised, so the verdict names the validators on whom it rests.
 */

import type { UrnCounts } from '../../../../client/archive/urn.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { checkpointHeadOrGenesis, lastCheckpointChangeOf } from '../../../../client/light/checkpoint.ts'
import { recordFigures } from '../../../../client/queries/record-figures.ts'
import { hasPaperBallots } from '../../../../client/result/figures.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact } from '../../../../core/base/lists.ts'
import { listText } from '../../../../core/base/text.ts'
import type { AuditReport } from '../../../../core/election/audit/report.ts'
import { madeChanges, provisionsOf } from '../../../../core/ledger/record/course.ts'
import {
  hasEndedWithoutResult,
  isCancelledAfterCount,
  isOpenOrAwaitingCount,
} from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, Genesis } from '../../../../core/ledger/types.ts'
import { auditText } from '../../audit/timed-audit.ts'
import type { VerifiedElection } from '../../audit/verify.ts'
import { OfficeError } from '../../base/error.ts'
import { localTime } from '../../base/format/local-time.ts'
import { count, oneLine } from '../../base/format/text.ts'
import type { Wording } from '../../base/format/wording.ts'
import { hasOtherValidators } from '../../founding/checkpoint.ts'
import { changedLines, hasRevokedBallot, statusFields } from './course.ts'

/** Fails with `checkpoint-needed` if validators have signed this height who are in none of the user's files. */
export function requireKnownValidators(trust: TrustRoot, offices: CertifiedGenesis, height: number): void {
  const keys = offices.at(height).validators.map(({ publicKey }) => publicKey)
  if (height <= checkpointHeadOrGenesis(trust).height || !hasOtherValidators(trust, keys)) return

  const known = lastCheckpointChangeOf(trust) === undefined ? 'the genesis file' : 'your checkpoint'
  throw new OfficeError(
    'checkpoint-needed',
    `nothing was verified, because the validators have changed since ${known}, and the former ones could have ` +
      'forged all that follows. Get the current checkpoint.json from the pages of an institution that you trust. ' +
      'Put it beside the genesis file, or name it with --checkpoint FILE',
  )
}

/** Names the validators on whom a verdict rests, if the user knows of no later ones. */
function describePresentValidators({ validators }: Genesis): string {
  return (
    `This holds if the validators are still ${listText(validators.map(({ name }) => oneLine(name)))}. ` +
    'If the network has others by now, repeat the command with its current checkpoint.json.'
  )
}

/** Says on which validators a declaration of this height rests. */
export function describeSigners(trust: TrustRoot, offices: CertifiedGenesis, height: number): string {
  if (height > checkpointHeadOrGenesis(trust).height) return describePresentValidators(offices.at(height))
  return (
    'The validators have changed since. The former ones could have signed this later, with their old keys. ' +
    'To rule that out, verify the election by its id.'
  )
}

/** Describes the audit of a certified election. */
export function verifiedLines(
  { certified, genesis, urn, audit, problem }: VerifiedElection,
  wording: Wording,
): readonly string[] {
  const { height, time, record } = certified
  const isEarly = problem === undefined && isOpenOrAwaitingCount(record) && (record.paper?.withdrawn ?? 0) > 0
  const counted = isEarly ? record.voted : audit.report.counted
  const whose = hasRevokedBallot(record) ? 'revoked codes and of any struck-off voters' : 'struck-off voters'
  const findings = compact([
    auditText(
      audit,
      hasEndedWithoutResult(record) && !isCancelledAfterCount(record) ? 'void' : counted,
      wording,
    ),
    hasPaperBallots(recordFigures(record)) &&
      audit.report.result !== undefined &&
      '\nThe checks cover only the electronic votes. Registrars count the paper ballots and state the totals.',
    isEarly &&
      `The ballots of ${whose} do not count. They are taken off the board after the closing. Until ` +
        'that is done, the number of counted ballots is the one that the validators certified.',
  ])
  if (problem !== undefined) return findings

  return compact([
    ...findings,
    `\n${verifiedText(audit.report)}.`,
    `At height ${height} (${localTime(time)}), a quorum of the ${genesis.validators.length} ` +
      `validators of "${genesis.network}" certified that this is the record of the election.`,
    describePresentValidators(genesis),
    urn && urnText(urn),
    ...changedLines(record, time),
    ...checkedLines(record),
  ])
}

export function verifiedJson({ certified, genesis, urn, audit, problem }: VerifiedElection): object {
  const { height, time, record } = certified
  const { board } = record
  return {
    ...audit.summary,
    lacksPaperBallots: hasPaperBallots(recordFigures(record)) || undefined,
    ok: problem === undefined,
    ...statusFields(memberFor(record)),
    height,
    time: isoTime(time),
    validators: genesis.validators.map(({ name }) => name),
    urn,
    board: board && { height: board.height, hash: toHex(board.hash) },
  }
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
