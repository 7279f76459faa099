/** Writes what a draft says about changes of plans, and about the elections to which it is linked. */

import { compact } from '../../core/base/lists.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { MAX_SPARES } from '../../core/election/rules/limits.ts'
import { companionOf, type WithCompanion } from '../../core/ledger/record/companion.ts'
import { maxCountWaitMs, provisionsOf } from '../../core/ledger/record/course.ts'
import { countsEveryBallot, isDistrict } from '../../core/ledger/record/secrecy.ts'
import { type Membership, membershipOf } from '../../core/ledger/record/series.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'
import { type ChangeLocale, changeTime } from './texts.ts'

type Drafted = WithCompanion & Pick<ElectionRecord, 'reconciliation'>

/** Returns a sentence for each provision of a draft. */
export function provisionLines(election: Drafted, locale: ChangeLocale): readonly string[] {
  const t = locale.changes.provisions
  const { opensByHand, spares, withdrawals, oneBallot, returnCodes } = provisionsOf(election)
  const powers = compact([
    opensByHand && t.opensByHand,
    ...closingLines(election, locale),
    spares !== undefined && (spares < MAX_SPARES ? t.spares({ count: spares }) : t.listedSpares),
    withdrawals && t.withdrawals,
  ])

  return compact([
    ...countLines(election, locale),
    oneBallot && t.oneBallot,
    returnCodes && t.returnCodes,
    ...powers,
    powers.length > 0 && t.signatures({ count: election.draft.registrarThreshold }),
  ])
}

/** Says which ballots stay sealed, or that none do. Before protocol version 7, only the minimum holds. */
export function countingLine(
  election: WithCompanion & Pick<ElectionRecord, 'secrecy' | 'ending' | 'roll'>,
  { changes: { provisions: t }, format }: Pick<ChangeLocale, 'changes' | 'format'>,
): string | undefined {
  const { leastBallots, paper } = provisionsOf(election)
  if (exchangeIn(election.draft.questions)) return undefined
  if (leastBallots === undefined || countsEveryBallot(election)) return t.everyBallot

  const count = format.number(leastBallots)
  if ('phase' in election && !election.secrecy) return t.leastBallots({ count })
  const hasParts = paper !== false || isDistrict(election) || election.roll?.isWeighted !== false
  return t.subtotals({ count, hasParts })
}

function countLines(election: Drafted, { changes, format }: ChangeLocale): readonly string[] {
  const t = changes.provisions
  const { paper, release, reconcile, releaseMs, countMs, keepMs } = provisionsOf(election)
  const wait = { duration: format.duration(maxCountWaitMs(election)) }
  const releasing = election.reconciliation?.hasNoDeadline ? changes.awaited.release : t.release(wait)
  return compact([
    paper !== undefined && (paper ? t.paper : t.noPaper),
    release && (reconcile ? t.reconcile : releasing),
    !release && releaseMs !== undefined && t.longestWait(wait),
    // Without provisions, as in all early releases, there is nothing to list.
    companionOf(election).provisions && countingLine(election, { changes, format }),
    countMs !== undefined && t.longestCount({ duration: format.duration(countMs) }),
    keepMs !== undefined && t.keep({ days: Math.ceil(keepMs / 86_400_000) }),
  ])
}

function closingLines(election: WithCompanion, locale: ChangeLocale): readonly string[] {
  const { closing } = provisionsOf(election)
  if (closing === undefined) return []

  const t = locale.changes.provisions
  const { earliest, latest, reopenMs, leastVoters } = closing
  const { closesAt } = election.draft
  const count = locale.format.number(leastVoters)
  return compact([
    earliest < closesAt && t.earlier({ count, time: changeTime(earliest, locale) }),
    latest > closesAt && t.later({ time: changeTime(latest, locale) }),
    reopenMs > 0 && t.reopen({ duration: locale.format.duration(reopenMs) }),
  ])
}

/** Returns the sentences that name an election's series, and the election that it corrects. */
export function originLines(election: WithCompanion, locale: ChangeLocale): readonly string[] {
  const member = membershipOf(election)
  const { corrects } = companionOf(election)
  return compact([
    member !== undefined && memberLine(member, locale),
    corrects !== undefined && locale.changes.origin.corrects({ uuid: corrects }),
  ])
}

function memberLine({ number, series }: Membership, locale: ChangeLocale): string {
  const t = locale.changes.origin
  const name = locale.name(series.name)
  if (series.kind === 'papers') return t.paper({ name, number: number + 1, count: series.papers.length })
  return number === 0 ? t.roster({ name, count: series.motions }) : t.motion({ name, number })
}
