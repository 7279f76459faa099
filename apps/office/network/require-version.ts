/**
 * Officers need protocol version 6 or later; nodes, voters and readers do not. Each plan assumes the rules of
 * version 6, so older networks and elections are refused here. An election keeps the rules under which it was
 * drafted. A new election needs version 7, because the default terms rely on its sealing of small subtotals.
 */

import type { CertifiedGovernance } from '../../../client/types.ts'
import { applies } from '../../../core/ledger/protocol-version.ts'
import { hasEnded } from '../../../core/ledger/record/status.ts'
import type { WholeAct } from '../../../core/ledger/types.ts'
import { say } from '../base/diagnostics/message.ts'
import { Refusal, refusal } from '../base/diagnostics/refusal.ts'
import { type MemberOrRecord, toRecord } from './queries/records.ts'

/** Returns the protocol version in force at the height of this certified answer. */
export function versionIn({ governance, height }: CertifiedGovernance): number {
  const { upgrade, version } = governance
  return upgrade !== undefined && height >= upgrade.from ? upgrade.version : version
}

/** Whether officers can draft new elections on a network of this version. */
export function canDraftIn(version: number): boolean {
  return applies('secrecy', version)
}

/** Refuses a new election on an older network. */
export function findDraftingFault(version?: number): ReturnType<typeof refusal<'wrong-version'>> | undefined {
  if (version === undefined || canDraftIn(version)) return undefined
  return refusal('wrong-version', say.draft['needs-version']({ version: `${version}` }), 'upgrade-protocol')
}

/** Whether a network's version, or the one under which an election was drafted, is below 6. */
export function isTooOld(subject: number | MemberOrRecord): boolean {
  if (typeof subject === 'number') return !applies('reconciliation', subject)
  return !applies('reconciliation', toRecord(subject))
}

/** Fails with `wrong-version` on an older network. */
export function requireCurrentNetwork(read: CertifiedGovernance): void {
  const version = versionIn(read)
  if (!isTooOld(version)) return
  throw new Refusal('wrong-version', say.connection.oldNetwork({ version: `${version}` }), 'upgrade-network')
}

/** Fails with `wrong-version` if one of these elections is older. */
export function requireCurrent(elections: readonly MemberOrRecord[]): void {
  const old = elections.find(isTooOld)
  if (old === undefined) return
  const { uuid, name } = toRecord(old).draft
  throw new Refusal('wrong-version', say.connection.oldElection({ uuid, name }))
}

/** Like {@link requireCurrent}, but an ended election of any version takes its disposal, and the successors for it. */
export function requireCurrentFor(
  kind: WholeAct['kind'] | undefined,
  elections: readonly MemberOrRecord[],
): void {
  requireCurrent(elections.filter((election) => !(servesDisposal(kind) && hasEnded(election))))
}

/** Whether an act is a disposal, or fills a seat that a disposal can need. */
export function servesDisposal(kind: string | undefined): boolean {
  return kind === 'dispose' || kind === 'succeed'
}
