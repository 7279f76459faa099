/** Lists what a report says about an election besides its figures, so that a series can say shared things once. */
import { custodyOf } from '../../../../client/custody/holders.ts'
import { addTo } from '../../../../core/base/collections.ts'
import type { Html } from '../../base/format/html.ts'
import { type ChangeStatements, changeStatements } from './changes.ts'
import { custodyHtml } from './custody.ts'
import type { ReportContent } from './figures.ts'
import type { ReportLocale } from './locale.ts'
import { bold } from './markup.ts'
import { networkAndTime, statusHtml } from './rules.ts'

export type ReportStatements = ChangeStatements &
  Readonly<Record<'period' | 'status' | 'holders', readonly Html[]>>

/** Returns no statements for an archive that comes without the network's records. */
export function listStatements({ chain }: ReportContent, locale: ReportLocale): ReportStatements {
  if (chain === undefined) return byKind(() => [])
  const { read, genesis } = chain.records
  const period = networkAndTime(chain, locale)
  return {
    period: period ? [period] : [],
    status: [bold(statusHtml(read.record, locale))],
    holders: [custodyHtml(custodyOf(read, genesis), locale.custody)],
    ...changeStatements(chain.records, locale),
  }
}

/** Returns the statements that hold for each of two or more elections. */
export function sharedStatements([first, ...others]: readonly ReportStatements[]): ReportStatements {
  if (first === undefined || others.length === 0) return byKind(() => [])
  return others.reduce((shared, other) => dropStatements(shared, dropStatements(shared, other)), first)
}

/** Leaves out one equal statement for each stated one, because two acts of the same minute can read alike. */
export function dropStatements(statements: ReportStatements, stated: ReportStatements): ReportStatements {
  return byKind((kind) => {
    const counts = new Map<string, number>()
    for (const { text } of stated[kind]) addTo(counts, text)
    return statements[kind].filter(({ text }) => {
      addTo(counts, text, -1)
      return counts.get(text)! < 0
    })
  })
}

function byKind(of: (kind: keyof ReportStatements) => readonly Html[]): ReportStatements {
  return {
    period: of('period'),
    status: of('status'),
    holders: of('holders'),
    notes: of('notes'),
    provisions: of('provisions'),
    acts: of('acts'),
    outages: of('outages'),
  }
}
