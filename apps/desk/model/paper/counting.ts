/** Reads how far this registrar is with the paper totals of each ballot paper of a vote. */

import type { Member } from '../../../../client/group/member.ts'
import { fromHex } from '../../../../core/base/bytes.ts'
import { collect, flatMapAsync, includesAll } from '../../../../core/base/lists.ts'
import { listTotalsKeys, type OwnCount, openOwnCount } from '../../../office/acts/paper/own-count.ts'
import { singleMember } from '../../../office/network/queries/selection.ts'
import type { SigningKey } from '../../../office/network/session.ts'
import { ElectionFolder } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { type JsonFile, versionOf } from '../../store/json-file.ts'
import { envelopesFile, type TypedTotals, typedFile } from '../../store/totals.ts'
import type { Desk } from '../desk.ts'
import { totalsTask } from '../tasks/after.ts'
import { type ElectionSnapshot, isRegistrar } from '../tasks/task.ts'
import { areBlank, hasEntries, stepOf, type TotalsStep, totalsOf } from './double-entry.ts'

/** This registrar's progress in typing and signing the totals of one ballot paper. */
export interface TotalsProgress extends OwnCount {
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
    if (!registrar || !isRegistrar(single) || state === 'blocked' || member.status === 'declared') return []

    const key = await desk.keyring.key('registrar')
    const folder = new ElectionFolder(desk.folder, member.uuid)
    const { keys, tried } = await envelopesFile(folder).read()
    const count = openOwnCount(member, registrar, key ?? collect(keys, (hex) => fromHex(hex)), now)
    const file = typedFile(folder)
    const typed = await file.read()
    const { sheet, stated, fate, unread } = count
    const own = totalsOf(sheet, typed)
    let step = stepOf(sheet, typed, own && count.hasSigned(own) ? own : stated?.totals)
    // Registrars who sign at the same moment can make two requests with equal totals. One must join the other.
    const hasUntried = !key && !includesAll(tried, unread)
    if (step === 'stated' && fate === 'waiting' && (hasUntried || !count.review().isStated))
      step = stepOf(sheet, typed)

    // An earlier desk can be between its two people.
    const isOnce = member.registrarThreshold > 1 && typed.first === undefined
    return [{ ...count, file, typed, step, isOnce, prefix: members.length > 1 ? `p${i + 1}-` : '' }]
  })
}

/** Keeps the keys of the totals that wait in an election, so that the desk can compare them without its passphrase. */
export async function saveTotalsKeys(desk: DeskFolder, member: Member, key: SigningKey): Promise<void> {
  const opened = listTotalsKeys(member, key)
  if (opened.tried.length > 0) await envelopesFile(new ElectionFolder(desk, member.uuid)).set(opened)
}

/** Returns the papers that the form asks for now. Papers that were left empty wait until the others are signed. */
export function papersToType(papers: readonly TotalsProgress[]): readonly TotalsProgress[] {
  const at = (wanted: TotalsStep): readonly TotalsProgress[] => papers.filter(({ step }) => step === wanted)
  const [first, second] = [at('first'), at('second')]
  if (second.length > 0) return second
  const isBegun = first.some(
    ({ typed }) => typed.isAgain || hasEntries(typed) || !areBlank(typed.drafts?.first),
  )
  return isBegun || at('sign').length === 0 ? first : []
}

/** Returns the hash by which a form notices another window's steps. It does not change while a person types. */
export function versionOfStep(papers: readonly TotalsProgress[]): string {
  return versionOf(papers.map(({ member, typed }) => [member.uuid, { ...typed, drafts: undefined }]))
}
