/** Reads how far this registrar is with the paper totals of each ballot paper of a vote. */

import { flatMapAsync } from '../../../../core/base/index.ts'
import { type ElectionRecord, statusOf } from '../../../../core/ledger/index.ts'
import { planTotals } from '../../../office/acts/index.ts'
import { type CountingSheet, sheetOf } from '../../../office/counting/index.ts'
import { lastTotals, totalsOutcome } from '../../../office/network/index.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { type JsonFile, versionOf } from '../../store/json-file.ts'
import { type TypedTotals, typedFile } from '../../store/totals.ts'
import { singleMember } from '../members.ts'
import { totalsTask } from '../tasks/after.ts'
import { type ElectionSnapshot, isRegistrar } from '../tasks/task.ts'
import { areBlank, hasEntries, progressOf, stepOf, type TotalsStep } from './double-entry.ts'

/** This registrar's progress in typing and signing the totals of one ballot paper. */
export interface TotalsProgress {
  readonly record: ElectionRecord
  readonly sheet: CountingSheet
  readonly registrar: Uint8Array
  readonly file: JsonFile<TypedTotals>
  readonly typed: TypedTotals
  readonly step: TotalsStep
  /** Whether one entry is enough at this desk, because another registrar must sign the same numbers. */
  readonly isOnce: boolean
  /** Begins the names of this paper's form fields. Empty if the vote has only one paper. */
  readonly prefix: string
}

/** Returns the papers whose totals this desk can state now. */
export async function loadCountings(
  desk: DeskFolder,
  snapshot: ElectionSnapshot,
): Promise<readonly TotalsProgress[]> {
  const { members, registrar, now } = snapshot
  return flatMapAsync(members, async (member, i): Promise<TotalsProgress[]> => {
    const { record } = member
    const single = { ...snapshot, ...singleMember(member) }
    const { state = 'blocked' } = totalsTask(single) ?? {}
    if (!registrar || !isRegistrar(single) || state === 'blocked' || statusOf(record) === 'declared')
      return []

    const file = typedFile(new ElectionFolder(desk, record.draft.uuid))
    const typed = await file.read()
    const sheet = sheetOf(record)
    const stated = lastTotals(record, registrar, now)
    const fate = stated && totalsOutcome(record, stated)
    let step = stepOf(sheet, typed, stated?.totals)
    // Registrars who sign at the same moment can make two requests with equal totals. One must join the other.
    if (
      step === 'stated' &&
      fate === 'waiting' &&
      !planTotals(record, registrar, stated!.totals, now).isStated
    )
      step = stepOf(sheet, typed, undefined)

    // An earlier desk can be between its two people.
    const isOnce = record.draft.registrarThreshold > 1 && typed.first === undefined
    return [
      { record, sheet, registrar, file, typed, step, isOnce, prefix: members.length > 1 ? `p${i + 1}-` : '' },
    ]
  })
}

/** Returns the papers that the form asks for now. Papers that were left empty wait until the others are signed. */
export function papersToType(papers: readonly TotalsProgress[]): readonly TotalsProgress[] {
  const at = (wanted: TotalsStep): readonly TotalsProgress[] => papers.filter(({ step }) => step === wanted)
  if (at('second').length > 0) return at('second')
  const isBegun = at('first').some(
    ({ typed }) => typed.isAgain || hasEntries(typed) || !areBlank(typed.drafts?.first),
  )
  return isBegun || at('sign').length === 0 ? at('first') : []
}

/** Returns the hash by which a form notices another window's steps. */
export function versionOfStep(papers: readonly TotalsProgress[]): string {
  return versionOf(papers.map(({ record, typed }) => [record.draft.uuid, progressOf(typed)]))
}
