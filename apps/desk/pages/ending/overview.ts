/** Fills the table of the vote for the release and the declaration. Papers that are left out keep their rows. */
import { type ChangeLocale, reconciliationView } from '../../../../client/changes/index.ts'
import { currentRecords, type ElectionGroup, reconciliationOf } from '../../../../client/index.ts'
import { answerNames } from '../../../../client/rules/index.ts'
import { caveatLines, type OverviewPaper } from '../../../../client/verdict/index.ts'
import { type ElectionRecord, isRoster } from '../../../../core/ledger/index.ts'
import type { DeclaredContest } from '../../../office/acts/index.ts'
import type { Html } from '../../../office/base/index.ts'
import {
  isolated,
  type OverviewLocale,
  overviewHtml,
  overviewPaper,
} from '../../../office/documents/index.ts'
import { loadChangeLocale } from '../changes/parts.ts'
import type { DeskPageRequest } from '../page.ts'
import { loadTableLocale } from '../results/tables.ts'

export async function loadOverviewLocale(
  texts: DeskPageRequest['texts'],
  record: ElectionRecord,
): Promise<OverviewLocale & { readonly changes: ChangeLocale }> {
  return { ...(await loadTableLocale(texts)), changes: await loadChangeLocale(texts, record) }
}

/** Draws the figures to compare of the `released` papers. Paper totals show only once they are agreed. */
export async function checksHtml(
  { texts }: DeskPageRequest,
  all: readonly ElectionRecord[],
  released: readonly ElectionRecord[],
): Promise<Html> {
  const words = await loadOverviewLocale(texts, all[0]!)
  const papers = all
    .filter((record) => !isRoster(record))
    .map((record) => ({
      ...overviewPaper(record, words),
      ...(released.includes(record)
        ? describeChecks(record, words.changes)
        : { notes: [texts.ending.leftOut] }),
    }))
  return overviewHtml(papers, words)
}

function describeChecks(record: ElectionRecord, words: ChangeLocale): OverviewPaper {
  const figures = reconciliationOf(record)
  const { struckOff, paperBallots = struckOff, toBeSealed } = figures
  const { rows } = reconciliationView(figures, words)
  const checks = rows
    .filter(({ name }) => ['cast', 'counting', 'struckOff', 'paperBallots'].includes(name))
    .map(({ name, ...row }) => ({ ...row, differs: name === 'paperBallots' && paperBallots !== struckOff }))

  const notes = rows
    .filter(({ name }) => (name === 'halfSigned' || name === 'waitingTickets') && figures[name] > 0)
    .map(({ label, value }) => `${label}: ${value}`)
  if (toBeSealed !== undefined)
    notes.push(words.changes.reconciliation.staysSealed({ ballots: words.format.number(toBeSealed) }))
  return { checks, notes }
}

/** Draws the results that a declaration would fix. Its lots stay in sight, because no count can check them. */
export async function contestsHtml(
  { texts }: DeskPageRequest,
  group: ElectionGroup,
  contests: readonly DeclaredContest[],
): Promise<Html> {
  const all = currentRecords(group)
  const words = await loadOverviewLocale(texts, all[0]!)
  const paperOf = ({ decision, lots }: DeclaredContest): OverviewPaper => {
    const orders = lots.map(({ question, order }) => {
      const names = answerNames(decision.questions[question]!.question)
      return `${texts.ending.lot.order} ${words.verdicts.format.names(order.map((i) => isolated(names[i]!)))}`
    })
    return { decision, notes: [...caveatLines(decision, words.verdicts), ...orders] }
  }

  if (group.kind === 'poll' || all.length === 1) return overviewHtml(contests.map(paperOf), words)
  const papers = all
    .filter((record) => !isRoster(record))
    .map((record) => {
      const contest = contests.find(({ election }) => election === record.draft.uuid)
      return contest
        ? { ...paperOf(contest), name: record.draft.name }
        : { ...overviewPaper(record, words), notes: [texts.ending.leftOut] }
    })
  return overviewHtml(papers, words)
}
