/** Offers the files with which other programs can count rankings, grades and budgets again. */
import type { ElectionFigures } from '../../../../client/index.ts'
import { type DecidedQuestion, decide } from '../../../../client/verdict/index.ts'
import { utf8 } from '../../../../core/base/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { type Html, html, userText } from '../../../office/format/html.ts'
import { createBallotWriters } from '../../../office/output/results/ballots-file.ts'
import { formatBudgetFile, isBudget } from '../../../office/output/results/budget-file.ts'
import { link, list, paragraph, stack } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import type { PageResponse } from '../page.ts'

interface RecountFile {
  readonly name: string
  readonly question: string
  readonly write: () => string
}

/** Lists the files as links; undefined if there are none. `addressOf` gets the name of a file. */
export function recountFilesHtml(
  texts: Texts,
  figures: ElectionFigures,
  addressOf: (name: string) => string,
): Html | undefined {
  const links = recountFiles(figures).map(
    ({ name, question }) => html`${link(addressOf(name), name)} (${userText(question)})`,
  )
  return links.length === 0
    ? undefined
    : stack([paragraph(texts.afterwards.result.otherPrograms), list(links)])
}

/** Returns the download of a file; undefined if the result has no file of this name. */
export function recountDownload(
  figures: ElectionFigures,
  name: string | undefined,
): PageResponse | undefined {
  if (name === undefined) return undefined
  const file = recountFiles(figures).find((one) => one.name === name)
  return file && savedFile(file.name, utf8(file.write()))
}

function recountFiles(figures: ElectionFigures): readonly RecountFile[] {
  return decide(figures).questions.flatMap((one, i) =>
    Object.entries(writersOf(one, figures)).map(([ending, write]) => ({
      name: `question-${i + 1}.${ending}`,
      question: one.question.question,
      write,
    })),
  )
}

/**
 * Returns the writers of a question's files, by their endings. A question without a verdict has none, because
 * another program would name winners from them.
 */
function writersOf(
  one: DecidedQuestion,
  figures: ElectionFigures,
): Readonly<Record<string, RecountFile['write']>> {
  const { verdict } = one
  const title = one.question.question
  if (one.kind === 'numbers') {
    if (verdict.kind !== 'count' || verdict.status === 'tied') return {}
    return { ...createBallotWriters(one, figures, title) }
  }
  return isBudget(one) && verdict.kind === 'budget' ? { pb: () => formatBudgetFile(one, figures) } : {}
}
