/** Shows the figures that registrars compare before they release a count. */

import { reconciliationView } from '../../../../client/changes/count.ts'
import type { ChangeLocale } from '../../../../client/changes/texts.ts'
import { type Member, memberFor } from '../../../../client/group/member.ts'
import { reconciliationOf } from '../../../../client/result/reconciliation.ts'
import type { OverviewPaper } from '../../../../client/verdict/overview.ts'
import { latestCountStartOf, provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { indent, oneLine, pairs } from '../../base/format/text.ts'
import { type MemberOrRecord, recordsIn, toRecord } from '../../network/queries/records.ts'
import { signaturesUnder } from '../../network/queries/signatures.ts'
import { drawPapers, overviewPaper } from '../requests/overview.ts'
import type { AnyPlan } from '../requests/plan.ts'
import { inZoneOf, type Part, type View, type Viewer } from '../view.ts'

/** `group` has all elections of the vote. */
export function viewRelease(
  { requests, problems }: AnyPlan,
  group: readonly Member[],
  { now }: Viewer,
): Partial<View> {
  const records = recordsIn(requests)
  const hasDeadline = records.some(latestCountStartOf)
  const hasPaper = records.some((record) => provisionsOf(record).paper !== false)
  return {
    title: say.totals.release,
    parts: [
      listChecks(records, group),
      hasPaper && !problems.some(({ code }) => code === 'paper-differs') && say.totals.compare,
      hasDeadline && say.release.deadline,
    ],
    forGood: say.release.forGood,
    // A signature lapses one day, but the registrars can then sign again.
    signatures: { ...signaturesUnder(requests, now), ...(!hasDeadline && { deadline: undefined }) },
  }
}

/** The plan's problem has the number of sealed ballots. */
export function viewOpening(): Partial<View> {
  const { open, opening, openedForGood } = say.release
  return { title: open, action: open, parts: [opening], forGood: openedForGood }
}

/** Draws the figures of the `released` papers. The others keep their rows. Paper totals show once they are agreed. */
export function listChecks(elections: readonly MemberOrRecord[], group: readonly Member[] = []): Part {
  const released = elections.map(toRecord)
  const all = group.length > 0 ? group : released.map(memberFor)
  return (t, anyZone) => {
    const locale = inZoneOf(all[0]!, anyZone)
    const papers = all
      .filter(({ isVotedOn }) => isVotedOn)
      .map(({ record, uuid }) => {
        const own = released.find(({ draft }) => draft.uuid === uuid)
        return {
          ...overviewPaper(record, locale),
          ...(own ? describeChecks(own, locale) : { notes: [t.request.leftOut] }),
        }
      })

    const lines = released.flatMap((record) => {
      const { heading, rows, doubts, lines } = reconciliationView(reconciliationOf(record), locale)
      const figures = pairs(rows.map(({ label, value }) => [label, value] as const))
      return [
        released.length > 1 ? oneLine(record.draft.name) : heading,
        indent([figures, ...doubts, ...lines].join('\n')),
      ]
    })
    return { drawing: drawPapers(papers, locale), lines }
  }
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
