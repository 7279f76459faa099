/** Creates the function that examines the ballots of an audit task. It works on any thread. */
import { createExaminer, type ExaminedBallots } from '../../../core/election/audit/examine.ts'
import { systemRandom } from '../../../node/system/random.ts'
import type { AuditTask } from './audit-task.ts'
import { fileSource, sourceOfShared } from './file-source.ts'

/**
 * Maximum number of bytes read at once from a file of hints. This covers one batch of ballots, if the
 * election has only a few answers.
 */
const HINTS_PIECE_BYTES: number = 256 * 1024

export function createTaskExaminer({
  archive,
  work,
  hints,
}: Omit<AuditTask, 'taken'>): (from: number, to: number) => ExaminedBallots {
  const source = hints && fileSource(hints.path, hints.file, hints.length, HINTS_PIECE_BYTES)
  return createExaminer(
    { ...work, archive: sourceOfShared(archive) },
    undefined,
    source && { source, random: systemRandom },
  )
}
