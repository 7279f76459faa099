/** Writes a result as a table for spreadsheet programs. */

import { POLL_HEADING, pollRows, resultHeading, resultRows } from '../../../client/counting/index.ts'
import type { CertifiedPoll } from '../../../client/index.ts'
import type { Counts } from '../../../core/election/index.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { requireFree } from '../files.ts'
import { writeTable } from '../spreadsheet.ts'
import { tableFormatOf } from '../table-format.ts'

/** Fails if a table cannot be written to this path. */
export async function requireTablePath(path: string): Promise<void> {
  tableFormatOf(path)
  await requireFree(path)
}

/** Writes the result of an election. */
export async function saveResult(
  { record, result }: { readonly record: ElectionRecord; readonly result: Counts },
  path: string,
): Promise<void> {
  await writeTable(path, resultHeading(record.draft.questions), resultRows(record, result), 0o644)
}

/** Writes the sum of a poll and the result of each electorate. */
export async function savePollResult(poll: CertifiedPoll, path: string): Promise<void> {
  const questions = poll.electorates[0]?.read.record.draft.questions ?? []
  await writeTable(path, resultHeading(questions, POLL_HEADING), pollRows(poll), 0o644)
}
