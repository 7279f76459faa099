/** Shows one registrar where its count of the paper ballots stands, and checks the figures that its clerk types. */

import { type Member, memberFor } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import type { PaperTotals } from '../../../../core/ledger/types/paper.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { type CountingSheet, findImbalance, sheetOf } from '../../counting/paper/paper-figures.ts'
import { readPaperRankings } from '../../counting/paper/paper-files.ts'
import {
  decryptTotalsKeys,
  isHiddenTotals,
  isReadTotals,
  withReadTotals,
} from '../../network/queries/hidden-totals.ts'
import { idOf, pendingIn, waitingActs } from '../../network/queries/request-status.ts'
import { standsFor } from '../../network/queries/sealed-totals.ts'
import {
  isRefused,
  lastTotals,
  type StatedTotals,
  type TotalsOutcome,
  totalsOutcome,
  totalsWarnings,
} from '../../network/queries/totals-status.ts'
import type { SigningKey } from '../../network/session.ts'
import { planTotals } from './paper-count.ts'
import type { TotalsPlan } from './totals-plan.ts'

export interface OwnCount {
  /** The election, with the waiting totals that this registrar can read. */
  readonly member: Member
  readonly sheet: CountingSheet
  /** This registrar's latest totals, and what has become of them. */
  readonly stated: StatedTotals | undefined
  readonly fate: TotalsOutcome | undefined
  /** The ids of the waiting totals that stay unread. */
  readonly unread: readonly string[]
  /** Whether this registrar has signed these totals, or those that leave a part of them sealed. */
  hasSigned(totals: PaperTotals): boolean
  /** Plans the stated totals once more, which compares them with those of the other registrars. */
  review(): TotalsPlan
  /** Returns why the network would refuse these totals. */
  findFaults(totals: PaperTotals): readonly Problem[]
  readRankings(bytes: Uint8Array, question: number): ReturnType<typeof readPaperRankings>
}

/** `reader` is the registrar's key, or the keys that {@link listTotalsKeys} has returned. */
export function openOwnCount(
  election: Member,
  registrar: Uint8Array,
  reader: SigningKey | readonly Uint8Array[],
  now: number,
): OwnCount {
  const record = withReadTotals(election.record, reader)
  const stated = lastTotals(record, registrar, now)
  return {
    member: memberFor(record),
    sheet: sheetOf(election),
    stated,
    fate: stated && totalsOutcome(record, stated),
    unread: waitingActs([record], now)
      .filter(({ request }) => isHiddenTotals(request.change))
      .map(idOf),
    hasSigned: (totals) => stated?.totals !== undefined && standsFor(record, stated.totals, totals),
    review: () => planTotals(record, registrar, stated!.totals!, now),
    findFaults(totals) {
      const imbalance = findImbalance(record, totals)
      return imbalance ? [imbalance] : totalsWarnings(record, totals).filter(isRefused)
    },
    readRankings: (bytes, question) => readPaperRankings(bytes, record, question),
  }
}

/** Decrypts the keys of the waiting totals, in hexadecimal. `tried` has the ids of all waiting totals. */
export function listTotalsKeys({ record }: Member, key: SigningKey): { keys: string[]; tried: string[] } {
  const waiting = pendingIn(record).filter(
    ({ request: { change } }) => isHiddenTotals(change) || isReadTotals(change),
  )
  return { keys: unique(decryptTotalsKeys(record, key).map(toHex)), tried: waiting.map(idOf) }
}
