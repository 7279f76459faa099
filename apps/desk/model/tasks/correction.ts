/**
 * The one task of a correction. The ledger fixes the order of its stages: the registrars cancel the faulty
 * ballot, the administrator publishes the copy, and the registrars sign its roll. The clerk edits before all that.
 */

import type { Member } from '../../../../client/group/member.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import { beginsCorrection } from '../../../office/acts/requests/announcement.ts'
import { isCorrectable } from '../../../office/acts/standing.ts'
import { requestsOf, type SignatureRequest } from '../../../office/network/queries/requests.ts'
import { CONTEST_MS } from '../../limits.ts'
import { isSameKey } from '../../store/keys.ts'
import type { DeskElection } from '../desk-election.ts'
import { dueTasks, tasksOf } from './index.ts'
import { SAFEKEEPING } from './safekeeping.ts'
import { awaiting, type ElectionSnapshot, isRegistrar, signing, type TaskStatus, todo } from './task.ts'

/** The id of the follow-up with which a clerk leaves a ballot cancelled. */
export const GIVEN_UP = 'correction'

export interface PendingCorrection {
  /** The election or ballot paper with the mistake. */
  readonly original: Member
  /** The uuid of this desk's unpublished draft. */
  readonly edit?: string | undefined
  /** The published copy. It takes the original's place when its roll is accepted. */
  readonly copy?: DeskElection | undefined
  /** Whether a copy from this desk has missed its opening. */
  readonly hasLapsed?: boolean
}

export type CorrectionStage = 'edit' | 'cancel' | 'publish' | 'roll'

export function isAdministratorOf(member: Member, { administrator }: ElectionSnapshot): boolean {
  return isSameKey(administrator, member.administrator)
}

/** Whether a correction is begun, and neither finished nor given up. */
export function isUnfinished(correction: PendingCorrection, { now, files }: ElectionSnapshot): boolean {
  const { original, edit, copy, hasLapsed = false } = correction
  if (!isCorrectable(original, now)) return false
  if (edit !== undefined || copy !== undefined) return true
  if (!hasEndedWithoutResult(original)) return cancellationsOf(correction, now).length > 0

  if (files.followedUp?.[original.uuid]?.includes(GIVEN_UP)) return false
  if (now >= Math.max(original.closesAt, (original.cancelledAt ?? 0) + CONTEST_MS)) return false
  // Registrars void a result in order to vote again.
  if (original.isVoided) return true
  // Papers without a roll are drafted anew as a whole, so no copy follows their withdrawal.
  if (original.roll === undefined && original.series !== undefined) return hasLapsed
  return hasLapsed || original.changes.some(({ request }) => beginsCorrection(request))
}

/** Returns the waiting requests that make room for the copy. At the desk with the edit, any reason does. */
export function cancellationsOf(
  { original, edit }: PendingCorrection,
  now: number,
): readonly SignatureRequest[] {
  return requestsOf([original], now).filter(
    ({ asked, missing, waiting }) =>
      missing > 0 &&
      asked?.change.kind === 'cancel' &&
      (waiting?.whole?.elections ?? 1) === 1 &&
      (edit !== undefined || beginsCorrection(asked)),
  )
}

export function correctionStage(correction: PendingCorrection, now: number): CorrectionStage {
  const { original, edit, copy } = correction
  if (hasEndedWithoutResult(original)) return copy !== undefined && edit === undefined ? 'roll' : 'publish'
  const canWithdraw = edit !== undefined && original.roll === undefined
  return canWithdraw || cancellationsOf(correction, now).length === 0 ? 'edit' : 'cancel'
}

/** Returns the next step of an unfinished correction. In the stage `roll`, it is a task of the copy. */
export function correctionTask(correction: PendingCorrection, snapshot: ElectionSnapshot): TaskStatus {
  const { original, copy } = correction
  const { now, nameOf, isRemoved } = snapshot
  const waitingFor = (names: readonly string[]): TaskStatus => awaiting('correction', names, 1)

  switch (correctionStage(correction, now)) {
    case 'edit':
      return original.roll === undefined || (isRegistrar(snapshot) && !isRemoved)
        ? todo('correction')
        : waitingFor(original.registrars.map(nameOf))
    case 'cancel':
      return signing('correction', cancellationsOf(correction, now), snapshot)
    case 'publish':
      return isAdministratorOf(original, snapshot)
        ? todo('correction')
        : waitingFor([snapshot.administratorName ?? original.administratorName ?? ''])
    case 'roll': {
      const steps = tasksOf(copy!.snapshot).filter(
        ({ part, id }) => (part === 'before' && !SAFEKEEPING.includes(id)) || id === 'successor',
      )
      return (
        dueTasks(copy!.snapshot, steps)[0] ?? steps.find(({ state }) => state === 'awaited') ?? waitingFor([])
      )
    }
  }
}
