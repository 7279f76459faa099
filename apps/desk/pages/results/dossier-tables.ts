/** Writes the files of a dossier that follow from a result. `psephos verify` writes them again, and compares. */

import type { GroupResult } from '../../../../client/queries/group-result.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import type { DecidedQuestion } from '../../../../client/verdict/types.ts'
import { utf8 } from '../../../../core/base/bytes.ts'
import { createBallotWriters } from '../../../office/documents/results/ballots-file.ts'
import { formatBudgetFile, isBudget } from '../../../office/documents/results/budget-file.ts'
import { textsFor } from '../../languages.ts'
import { fileOf, type PublicFile } from '../../model/public-files.ts'
import { describeGaps, resultTable } from './tables.ts'

/** Returns the workbook and the files of ballots. `poll` is given if the figures are its sum. */
export async function writeDossierTables(
  figures: ElectionFigures,
  language: string,
  timeZone: string,
  poll?: GroupResult,
): Promise<readonly PublicFile[]> {
  const texts = { ...(await textsFor(language)), timeZone }
  const table = await resultTable(texts, figures, poll && describeGaps(texts, poll))
  return [fileOf('result.xlsx', table), ...writeRecountFiles(figures)]
}

/** Writes each question's files, such as `question-1.blt`. */
export function writeRecountFiles(figures: ElectionFigures): readonly PublicFile[] {
  return decide(figures).questions.flatMap((question, i) =>
    Object.entries(createWriters(question, figures)).map(([ending, write]) =>
      fileOf(`question-${i + 1}.${ending}`, utf8(write())),
    ),
  )
}

/**
 * Returns the writers of a question's files, by their endings. A question without a verdict has none, because
 * another program would name winners from them.
 */
function createWriters(
  decided: DecidedQuestion,
  figures: ElectionFigures,
): Readonly<Record<string, () => string>> {
  const { verdict } = decided

  if (decided.kind === 'numbers') {
    if (verdict.kind !== 'count' || verdict.status === 'tied') return {}
    return { ...createBallotWriters(decided, figures, decided.question.question) }
  }
  return isBudget(decided) && verdict.kind === 'budget'
    ? { pb: () => formatBudgetFile(decided, figures) }
    : {}
}
