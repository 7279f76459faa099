/** Writes the files with which other programs can count rankings, grades and budgets again. */
import type { ElectionFigures } from '../../../../client/index.ts'
import { type DecidedQuestion, decide } from '../../../../client/verdict/index.ts'
import { utf8 } from '../../../../core/base/index.ts'
import { createBallotWriters } from '../../../office/output/results/ballots-file.ts'
import { formatBudgetFile, isBudget } from '../../../office/output/results/budget-file.ts'
import type { PublicFile } from '../../model/public-files.ts'

/** Writes each question's files, such as `question-1.blt`. */
export function writeRecountFiles(
  figures: ElectionFigures,
): readonly (PublicFile & { readonly content: readonly [Uint8Array] })[] {
  return decide(figures).questions.flatMap((one, i) =>
    Object.entries(writersOf(one, figures)).map(([ending, write]) => {
      const [name, bytes] = [`question-${i + 1}.${ending}`, utf8(write())]
      return { id: name, name, bytes: bytes.length, content: [bytes] as const }
    }),
  )
}

/**
 * Returns the writers of a question's files, by their endings. A question without a verdict has none, because
 * another program would name winners from them.
 */
function writersOf(one: DecidedQuestion, figures: ElectionFigures): Readonly<Record<string, () => string>> {
  const { verdict } = one
  const title = one.question.question
  if (one.kind === 'numbers') {
    if (verdict.kind !== 'count' || verdict.status === 'tied') return {}
    return { ...createBallotWriters(one, figures, title) }
  }
  return isBudget(one) && verdict.kind === 'budget' ? { pb: () => formatBudgetFile(one, figures) } : {}
}
