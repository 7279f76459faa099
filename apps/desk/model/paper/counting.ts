/** Reads how far this registrar is with the paper totals of each ballot paper of a vote. */

import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { collect, flatMapAsync, unique } from '../../../../core/base/lists.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { planTotals } from '../../../office/acts/paper/paper-count.ts'
import { type CountingSheet, sheetOf } from '../../../office/counting/paper/paper-figures.ts'
import {
  decryptTotalsKeys,
  isHiddenTotals,
  isReadTotals,
  withReadTotals,
} from '../../../office/network/queries/hidden-totals.ts'
import { idOf, pendingIn, waitingActs } from '../../../office/network/queries/request-status.ts'
import { standsFor } from '../../../office/network/queries/sealed-totals.ts'
import { lastTotals, totalsOutcome } from '../../../office/network/queries/totals-status.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { type JsonFile, versionOf } from '../../store/json-file.ts'
import { envelopesFile, type TypedTotals, typedFile } from '../../store/totals.ts'
import type { Desk } from '../desk.ts'
import { singleMember } from '../members.ts'
import { totalsTask } from '../tasks/after.ts'
import { type ElectionSnapshot, isRegistrar } from '../tasks/task.ts'
import { areBlank, hasEntries, progressOf, stepOf, type TotalsStep, totalsOf } from './double-entry.ts'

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
  desk: Pick<Desk, 'folder' | 'keyring'>,
  snapshot: ElectionSnapshot,
): Promise<readonly TotalsProgress[]> {
  const { members, registrar, now } = snapshot
  return flatMapAsync(members, async (member, i): Promise<TotalsProgress[]> => {
    const single = { ...snapshot, ...singleMember(member) }
    const { state = 'blocked' } = totalsTask(single) ?? {}
    if (!registrar || !isRegistrar(single) || state === 'blocked' || statusOf(member.record) === 'declared')
      return []

    const key = await desk.keyring.key('registrar')
    const folder = new ElectionFolder(desk.folder, member.record.draft.uuid)
    const { keys, tried } = await envelopesFile(folder).read()
    const record = withReadTotals(member.record, key ?? collect(keys, (hex) => fromHex(hex)))
    const file = typedFile(folder)
    const typed = await file.read()
    const sheet = sheetOf(record)
    const stated = lastTotals(record, registrar, now)
    const fate = stated && totalsOutcome(record, stated)
    const own = totalsOf(sheet, typed)
    const isSigned = own && stated?.totals && standsFor(record, stated.totals, own)
    let step = stepOf(sheet, typed, isSigned ? own : stated?.totals)
    // Registrars who sign at the same moment can make two requests with equal totals. One must join the other.
    const hasUntried =
      key === undefined &&
      waitingActs([record], now).some(
        (waiting) => isHiddenTotals(waiting.request.change) && !tried.includes(idOf(waiting)),
      )
    if (
      step === 'stated' &&
      fate === 'waiting' &&
      (hasUntried || !planTotals(record, registrar, stated!.totals!, now).isStated)
    )
      step = stepOf(sheet, typed, undefined)

    // An earlier desk can be between its two people.
    const isOnce = record.draft.registrarThreshold > 1 && typed.first === undefined
    return [
      { record, sheet, registrar, file, typed, step, isOnce, prefix: members.length > 1 ? `p${i + 1}-` : '' },
    ]
  })
}

/** Keeps the keys of the totals that wait in a record, so that the desk can compare them without its passphrase. */
export async function saveTotalsKeys(
  desk: DeskFolder,
  record: ElectionRecord,
  key: SigningKey,
): Promise<void> {
  const waiting = pendingIn(record).filter(
    ({ request: { change } }) => isHiddenTotals(change) || isReadTotals(change),
  )
  if (waiting.length === 0) return

  const keys = unique(decryptTotalsKeys(record, key).map(toHex))
  const tried = waiting.map(idOf)
  await envelopesFile(new ElectionFolder(desk, record.draft.uuid)).change((saved) => ({
    ...saved,
    keys,
    tried,
  }))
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
