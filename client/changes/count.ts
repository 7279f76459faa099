/**
 * Writes why the count of a closed election waits, and the figures that registrars check before it begins.
 */
import { compact } from '../../core/base/lists.ts'
import { present } from '../../core/base/present.ts'
import { awaitsCount } from '../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import type { BallotShortage } from '../queries/short-members.ts'
import { type ReconciliationFigures, reconciliationOf } from '../result/reconciliation.ts'
import { type ChangeLocale, changeTime } from './texts.ts'

/** A figure of the reconciliation, ready to be drawn. */
export interface ReconciliationRow {
  readonly name: keyof ChangeLocale['changes']['reconciliation']['rows']
  readonly label: string
  readonly value: string
}

export interface ReconciliationView {
  readonly heading: string
  readonly rows: readonly ReconciliationRow[]
  /** The figures that do not fit together. Draw them as warnings. */
  readonly doubts: readonly string[]
  /** Whether the count is released, why it waits, and until when. */
  readonly lines: readonly string[]
}

/** Returns a reconciliation in words. The rows about paper are left out if there is no sign of paper. */
export function reconciliationView(figures: ReconciliationFigures, locale: ChangeLocale): ReconciliationView {
  const { changes, format } = locale
  const t = changes.reconciliation
  const { eligible, cast, counting, leastBallots, struckOff, halfSigned, paperBallots, releasedAt } = figures

  const hasPaper = figures.lacksPaperTotals || paperBallots !== undefined || struckOff + halfSigned > 0
  const values = present({
    eligible,
    cast,
    counting: counting - (figures.toBeSealed ?? 0),
    leastBallots,
    ...(hasPaper && {
      struckOff,
      waitingTickets: figures.waitingTickets || undefined,
      halfSigned,
      paperBallots: paperBallots ?? t.notAgreed,
    }),
  })

  return {
    heading: t.heading,
    rows: (Object.entries(values) as [ReconciliationRow['name'], number | string][]).map(([name, value]) => ({
      name,
      label: t.rows[name],
      value: typeof value === 'string' ? value : format.number(value),
    })),
    doubts: listDoubts(figures, locale),
    lines: compact([
      releasedAt !== undefined && t.released({ time: changeTime(releasedAt, locale) }),
      ...awaitedLines(figures, locale),
    ]),
  }
}

function listDoubts(
  { struckOff, halfSigned, cutOffStrikes, paperBallots = struckOff, toBeSealed }: ReconciliationFigures,
  { changes: { reconciliation: t }, format }: ChangeLocale,
): readonly string[] {
  return compact([
    cutOffStrikes > 0
      ? t.cutOff({ voters: format.number(cutOffStrikes) })
      : halfSigned > 0 && t.unfinished({ voters: format.number(halfSigned) }),
    paperBallots !== struckOff &&
      t.differs({ ballots: format.number(paperBallots), voters: format.number(struckOff) }),
    toBeSealed !== undefined && t.staysSealed({ ballots: format.number(toBeSealed) }),
  ])
}

/** Says "Library has 2 ballots and needs 3." Leave out `name` if the page's title names the election. */
export function shortageText(
  name: string | undefined,
  { ballots, minimum, isFatal }: BallotShortage,
  locale: ChangeLocale,
): string {
  const sentence = isFatal ? locale.changes.shortage : locale.changes.sealingShortage
  const subject = name === undefined ? locale.changes.thisElection : locale.name(name)
  return sentence({ name: subject, ballots, minimum: locale.format.number(minimum) })
}

/** Says why the count of a closed election waits, and what happens at its deadline. */
export function awaitedLines(
  { awaits, deadline, toBeSealed, isReleased }: ReconciliationFigures,
  locale: ChangeLocale,
): readonly string[] {
  // The record keeps its reason to wait until the block after the release.
  if (awaits === undefined || (awaits === 'release' && isReleased)) return []

  const t = locale.changes
  const fails = awaits === 'ballots' && toBeSealed === undefined
  const why = awaits === 'ballots' && !fails ? t.course.seals : t.awaited[awaits]
  // The others may have later deadlines, and the counts begin together.
  if (awaits === 'others' || deadline === undefined) return [why]
  return [why, (fails ? t.course.failsAt : t.course.deadline)({ time: changeTime(deadline, locale) })]
}

/** Says that the voting has ended and why the count waits. `papers` are all ballot papers of the vote. */
export function waitLines(
  election: ElectionRecord,
  locale: ChangeLocale,
  papers: readonly ElectionRecord[] = [election],
): readonly string[] {
  const { heldUntil: deadline, reopenUntil = 0 } = election.course ?? {}
  if (deadline === undefined || !awaitsCount(election)) return []

  const t = locale.changes.course
  const awaits = election.ending?.awaits
  const figures = reconciliationOf(election)
  if (awaits !== undefined)
    return [t.closed, ...awaitedLines(figures, locale), ...releaseLines(figures, papers, locale)]
  const sentence = reopenUntil >= deadline ? t.heldByOutage : t.heldByOthers
  return [sentence({ time: changeTime(deadline, locale) })]
}

/** Says that the awaited release is made, or which ballots it would seal. */
function releaseLines(
  { awaits, releasedAt }: ReconciliationFigures,
  papers: readonly ElectionRecord[],
  locale: ChangeLocale,
): readonly string[] {
  if (awaits !== 'release') return []
  const t = locale.changes.reconciliation
  if (releasedAt !== undefined) return [t.released({ time: changeTime(releasedAt, locale) })]

  const counts = papers.flatMap((paper) => {
    const { toBeSealed } = reconciliationOf(paper)
    if (toBeSealed === undefined) return []
    return locale.format.number(toBeSealed) + (papers.length > 1 ? ` (${locale.name(paper.draft.name)})` : '')
  })
  return counts.length === 0 ? [] : [t.staysSealed({ ballots: locale.format.names(counts) })]
}
