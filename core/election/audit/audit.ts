/**
 * Audits an archive (specification 3.5). The audit verifies everything that can be verified without a secret,
 * and reports which checks fail and where.
 *
 * The audit is stricter than the official Belenios tool. That tool's `election verify` (releases 3.0 to
 * 3.3.0) accepts archives with forged, copied, dropped and late ballots, and merely leaves these ballots out
 * of the count.
 *
 * The audit accepts the archive of an unfinished election, and notes which parts are still missing.
 *
 * An archive alone does not prove that its decryptions are correct (`factors.ts`). The audit takes the
 * missing proofs from a second file (`proofs-file.ts`).
 *
 * An audit of one archive cannot detect the following changes, because the changed archive is still valid:
 * - changing the timestamp in the header, which no hash covers;
 * - removing a ballot that did not count because the voter replaced it;
 * - removing any ballot before the election is tallied;
 * - reordering the ballots of different voters;
 * - changing the credential or weight of a voter who did not vote;
 * - changing the election or its roll before the first ballot is cast;
 * - attributing a shuffle to another trustee, one that did not shuffle.
 * Each of these changes, except the first, alters the hash of the board's last event. That is why validators
 * certify this hash as the board grows, and why `compareArchives` compares two copies of an archive.
 */

import { type ByteSource, sourceOf } from '../archive/read-tar.ts'
import { findWeightFault } from '../voters/roll.ts'
import { type BallotAudit, openBallots } from './ballots.ts'
import { type BoardEnd, openBoard } from './board.ts'
import { type AuditChecklist, CHECK_IDS, createChecklist } from './checklist.ts'
import { type AuditVerifier, createExaminer } from './examine.ts'
import type { FileLocation } from './files.ts'
import { type AuditFiles, countLimitLines, findLimitWork } from './limits.ts'
import { auditOutcome } from './outcome.ts'
import { splitOutcomes } from './question-outcomes.ts'
import type { AuditReport } from './report.ts'
import { type BadCredential, findBadCredential, rollAt } from './roll.ts'
import { auditSetup, failRoll } from './setup.ts'
import { BALLOTS_AT_ONCE, type BallotWork, ballotCount, createBallotWork } from './work.ts'

export type AuditProgress = (ballotsVerified: number, ballots: number) => void

/** An audit whose ballots are still to be examined. */
export interface OpenAudit extends Omit<BallotAudit, 'counted' | 'dropRoll'> {
  /** The board's last event; undefined if the archive has no events. */
  readonly head: BoardEnd | undefined
  /** The position of the roll in the archive; undefined if the roll is missing or unreadable. */
  readonly roll: FileLocation | undefined
  /** Receives the result of `findBadCredential` for the roll. Call this only if `rollElsewhere` was set. */
  judgeRoll(bad: BadCredential | undefined): void
  /** Creates the report. Call this after every ballot has been examined. */
  report(): AuditReport
}

export interface AuditHelp extends AuditFiles {
  /** Called with the list of ballots to examine, as soon as that list is known. */
  readonly onWork?: (work: BallotWork) => void
  /**
   * Whether the caller checks the roll's credentials itself. The caller must then call `judgeRoll` before
   * `take`.
   */
  readonly rollElsewhere?: boolean
}

/**
 * Verifies the archive of a finished or unfinished election. `verify` optionally replaces `verifyBallots`,
 * and must behave the same way. `proofs` is the content of the file that proves the decryption factors
 * correct. Without that file, the report lists the trustees who decrypted as `unproven`. A budget's limits
 * are checked only if `companion` has the content of the companion's file.
 */
export function auditArchive(
  archive: Uint8Array | ByteSource,
  onProgress?: AuditProgress,
  verify?: AuditVerifier,
  proofs?: Uint8Array,
  companion?: Uint8Array,
): AuditReport {
  const audit = openAudit(archive, { proofs, companion })
  const examine = createExaminer(audit.work, verify)
  const ballots = ballotCount(audit.work)

  while (audit.done < ballots) {
    audit.take(examine(audit.done, Math.min(audit.done + BALLOTS_AT_ONCE, ballots)))
    onProgress?.(audit.done, ballots)
  }
  return audit.report()
}

/** Begins an audit without examining the ballots. The caller examines them, on any number of cores. */
export function openAudit(
  archive: Uint8Array | ByteSource,
  { onWork, rollElsewhere = false, ...files }: AuditHelp = {},
): OpenAudit {
  const checklist = createChecklist()
  const source = archive instanceof Uint8Array ? sourceOf(archive) : archive
  const board = openBoard(source, checklist)
  if (board === undefined) {
    const work = createBallotWork(source, undefined, 0, new Uint32Array(), false)
    for (const id of CHECK_IDS) if (id !== 'A01') checklist.unchecked(id, 'the archive cannot be read')
    const report = (): AuditReport => buildReport(checklist, {})
    return { work, head: undefined, done: 0, roll: undefined, take: () => {}, judgeRoll: () => {}, report }
  }

  const setup = auditSetup(board, checklist)
  const { work: limited, ...needs } = setup.election
    ? findLimitWork(setup.election, board.ballotCount, files, checklist)
    : {}
  const ballots = openBallots(board, setup, checklist, limited)
  onWork?.(ballots.work)

  const { roll } = setup
  const judgeRoll = (bad: BadCredential | undefined): void => {
    const refused = bad?.refused ?? (roll && findWeightFault(roll.totalWeight))
    if (refused === undefined || refused.ok) return
    failRoll(refused.error, checklist)
    ballots.dropRoll()
  }
  // Other threads can examine ballots while this thread checks the roll.
  if (roll !== undefined && !rollElsewhere) judgeRoll(findBadCredential(rollAt(source, roll.place)))

  // Check only the names of the files that come before the ballots. A ballot's file names are checked when
  // the ballot is examined.
  const { count, run } = board.files
  board.checkNames(0, run.from)

  return {
    work: ballots.work,
    head: board.head,
    get done() {
      return ballots.done
    },
    roll: roll?.place,
    take: ballots.take,
    judgeRoll,
    report: () => {
      board.checkNames(run.from + 2 * run.headers.length, count)
      const counted = ballots.counted()
      const { result, ...outcome } = auditOutcome(board, setup, counted, files.proofs, checklist)
      board.reportUnused()
      // Without a result, the file of proofs may simply be newer than the archive.
      if (limited && result !== undefined && countLimitLines(limited) > board.ballotCount)
        checklist.fail('A21', 'the file of proofs has more limit proofs than the archive has ballots')

      const { uuid: election = '', name = '', questions = [] } = setup.election ?? {}
      return buildReport(checklist, {
        election,
        name,
        ballots: ballotCount(ballots.work),
        counted: counted?.count ?? 0,
        ...(counted && { countedWeight: counted.totalWeight }),
        ...(setup.election && { description: setup.election.description }),
        ...(roll && {
          roll: {
            voters: roll.voters,
            totalWeight: roll.totalWeight,
            isWeighted: roll.weights !== undefined,
          },
        }),
        ...splitOutcomes(questions, result),
        ...outcome,
        ...needs,
      })
    },
  }
}

function buildReport(checklist: AuditChecklist, findings: Partial<AuditReport>): AuditReport {
  const checks = checklist.checks()
  const ok = checks.every((check) => check.ok)
  return {
    ok,
    election: '',
    name: '',
    ballots: 0,
    counted: 0,
    questions: [],
    outcomes: [],
    ...findings,
    checks,
  }
}
