/**
 * Writes the ballots of a ranked or graded question for people who count by hand. The ballots come from the
 * election's archive, which is audited first.
 */

import { mistakesOf } from '../../../../client/counting/explain.ts'
import { present } from '../../../../core/base/present.ts'
import { sourceOfShared } from '../../audit/file-source.ts'
import { requireKind } from '../../audit/named-files.ts'
import { requireSound } from '../../audit/require-sound.ts'
import { companionNote } from '../../audit/sidecar-files.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError, ofFile } from '../../base/error.ts'
import { readInput, requireFree, writeStacks } from '../../base/files/read-write.ts'
import { ARCHIVE_BYTES_MAX, BALLOTS_IN_FILE_MAX } from '../../base/limits.ts'
import { readArchivedRankings } from '../../counting/ballots/archive.ts'
import { loadArchiveFacts } from './archive.ts'
import { auditFile } from './audit-file.ts'
import { type BallotsContent, streamBallots } from './ballots-page.ts'

export interface PrintOptions {
  readonly out: string
  /** The number of the question, from 1. Optional if only one question is ranked or graded. */
  readonly question?: number
}

export interface PrintedBallots extends BallotsContent {
  readonly files: readonly string[]
}

/** Writes the ballots, each on a page of its own, in files of at most {@link BALLOTS_IN_FILE_MAX} ballots. */
export async function printBallots(
  file: string,
  { out, question }: PrintOptions,
  reporter: Reporter,
): Promise<PrintedBallots> {
  await requireFree(out)

  // Read first, because the audit of an archive that is too large takes minutes.
  const bytes = await readInput(file, ARCHIVE_BYTES_MAX)
  requireKind(file, sourceOfShared(bytes), 'archive')
  const { report, companion: checked } = await auditFile(file, {}, reporter)
  requireSound(file, report)

  const read = ofFile(file, readArchivedRankings(bytes, question))
  const { title = '', answers, ballots, grades, method, archived } = read
  const note = companionNote(checked.status)
  if (note !== undefined && method !== undefined && mistakesOf(method) !== undefined)
    throw new OfficeError('rankings-invalid', `${file}: ${note}`)
  const rule = archived && checked.companion?.rules?.questions[archived.index]

  const content: BallotsContent = {
    election: report.name,
    uuid: report.election,
    question: title,
    answers,
    ballots,
    ...present({ number: question, grades, method }),
    ...(rule?.kind === 'ranked' && { mistakes: rule.mistakes }),
    record: loadArchiveFacts(bytes).hash,
  }

  const size = { pages: ballots.length, most: BALLOTS_IN_FILE_MAX }
  return {
    ...content,
    files: await writeStacks(out, size, (from, upTo) => streamBallots(content, from, upTo), 0o644),
  }
}
