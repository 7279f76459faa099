/**
 * Officers need protocol version 6 or later; nodes, voters and readers do not. Each plan assumes the rules of
 * version 6, so older networks and elections are refused here. An election keeps the rules under which it was
 * drafted.
 */

import type { Member } from '../../../client/group/member.ts'
import type { CertifiedGovernance } from '../../../client/types.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { hasEnded } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord, WholeAct } from '../../../core/ledger/types.ts'
import { Refusal } from '../base/diagnostics/refusal.ts'
import { OfficeError } from '../base/error.ts'
import { oneLine } from '../base/format/text.ts'

/** Returns the protocol version in force at the height of this certified answer. */
export function versionIn({ governance, height }: CertifiedGovernance): number {
  const { upgrade, version } = governance
  return upgrade !== undefined && height >= upgrade.from ? upgrade.version : version
}

/** Whether the ledger's rules for new elections lack the sealing of small subtotals. */
export function lacksSecrecy(read: CertifiedGovernance): boolean {
  return !applies('secrecy', versionIn(read))
}

/** Whether a network's version, or the one under which an election was drafted, is below 6. */
export function isTooOld(subject: number | ElectionRecord | Member): boolean {
  if (typeof subject === 'number') return !applies('reconciliation', subject)
  return !applies('reconciliation', 'record' in subject ? subject.record : subject)
}

/** Fails with `wrong-version` on an older network. */
export function requireCurrentNetwork(read: CertifiedGovernance): void {
  const version = versionIn(read)
  if (!isTooOld(version)) return
  throw new Refusal(
    'wrong-version',
    `this network has protocol version ${version}, and this step needs version 6.`,
    'upgrade-network',
  )
}

/** Fails with `wrong-version` if one of these elections is older. */
export function requireCurrent(records: readonly ElectionRecord[]): void {
  const draft = records.find(isTooOld)?.draft
  if (draft === undefined) return
  throw new OfficeError(
    'wrong-version',
    `${draft.uuid} "${oneLine(draft.name)}" was drafted before protocol version 6. ` +
      'Finish this election with psephos 0.9',
  )
}

/** Like {@link requireCurrent}, but an ended election of any version takes its disposal, and the successors for it. */
export function requireCurrentFor(
  kind: WholeAct['kind'] | undefined,
  records: readonly ElectionRecord[],
): void {
  const servesDisposal = kind === 'dispose' || kind === 'succeed'
  requireCurrent(records.filter((record) => !(servesDisposal && hasEnded(record))))
}
