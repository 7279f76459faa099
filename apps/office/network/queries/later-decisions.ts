/**
 * Finds the decisions that have outdated a waiting request. Its signers meant another situation, so no plan adds
 * a signature, and the registrars must ask again.
 *
 * The record has the time of each decision, but of a request only its expiry. So the expiry tells up to when the
 * asker knew the election's course: it lies a fixed time after that moment.
 *
 * The ledger itself voids a closing after another closing, a release after any change or strike, and a
 * declaration after new totals. A request about a voter, a candidate or a seat keeps its reason.
 *
 * Remaining risks:
 * - The ledger still takes a signature under an outdated request, such as one from an earlier release.
 * - Earlier releases only round the expiry, so a decision of up to six hours before their request outdates it, too.
 *   Other programs can choose any expiry.
 * - Strikes have no time in the record, so they outdate nothing here. The plan of totals compares with them.
 */

import { madeText } from '../../../../client/changes/lines.ts'
import { type ChangeLocale, changeTime } from '../../../../client/changes/texts.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { madeChanges } from '../../../../core/ledger/record/course.ts'
import { isMeetingMotion } from '../../../../core/ledger/record/series.ts'
import { hasResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, MadeChange, WholeAct } from '../../../../core/ledger/types.ts'
import { PROMPT_REQUEST_MS, REQUEST_MS } from '../../base/limits.ts'

type Kind = WholeAct['kind']

/** A request in one election. `whole` has its id in the ledger, from protocol version 5 on. */
interface RequestPart {
  readonly record: ElectionRecord
  readonly request: { readonly change: WholeAct; readonly expiresAt: number }
  readonly whole?: { readonly id: Uint8Array } | undefined
}

/** An act that the registrars have made in an election. */
export type Decision = { readonly record: ElectionRecord; readonly time: number } & (
  | { readonly kind: Kind; readonly made: MadeChange }
  | { readonly kind: 'unstrike' | 'totals' | 'release' }
)

/** For each kind of request, the decisions that answer its question in another way, or change its figures. */
const OUTDATED_BY: Readonly<Partial<Record<Kind, readonly Kind[]>>> = {
  cancel: ['move', 'close', 'withdraw', 'cancel', 'unstrike', 'totals', 'release'],
  move: ['cancel', 'release'],
  totals: ['move', 'unstrike'],
}

/** Returns the decisions that have outdated a request, the oldest first. Its other parts may be in `group`. */
export function findLaterDecisions(
  { record, request, whole }: RequestPart,
  group: readonly ElectionRecord[],
): readonly Decision[] {
  const { kind } = request.change
  const others = group.filter(
    ({ draft, requests }) =>
      draft.uuid !== record.draft.uuid &&
      requests?.waiting.some(({ id }) => whole && equalBytes(id, whole.id)),
  )

  // The result drops all waiting cancellations.
  const droppedUntil = kind === 'cancel' && hasResult(record) ? (record.ending?.count?.begunAt ?? 0) : 0
  const knownUntil = Math.max(droppedUntil, request.expiresAt - lifetimeOf(kind) - stepOf(kind))
  return listDecisions([record, ...others], kind).filter(({ time }) => time > knownUntil)
}

/** Returns the expiry of a new request. It is rounded, so that registrars who ask at once make the same one. */
export function chooseExpiry(records: readonly ElectionRecord[], kind: Kind, now: number): number {
  const step = stepOf(kind)
  const knownUntil = Math.max(
    (Math.ceil(now / step) - 1) * step,
    listDecisions(records, kind).at(-1)?.time ?? 0,
  )
  return knownUntil + step + lifetimeOf(kind)
}

function lifetimeOf(kind: Kind): number {
  return kind === 'open' || kind === 'close' ? PROMPT_REQUEST_MS : REQUEST_MS
}

function stepOf(kind: Kind): number {
  return lifetimeOf(kind) / 12
}

/** Leaves out the motions of a meeting, whose requests have expiries of their own and last only minutes. */
function listDecisions(records: readonly ElectionRecord[], asked: Kind): readonly Decision[] {
  const kinds = OUTDATED_BY[asked]
  if (kinds === undefined) return []

  return records
    .filter((record) => !isMeetingMotion(record))
    .flatMap((record): readonly Decision[] => [
      ...madeChanges(record)
        // No totals can precede the move of a closing that was still to come, unless the voting was reopened.
        .filter(
          ({ time, request: { change } }) =>
            !(asked === 'totals' && change.kind === 'move' && time < change.from),
        )
        .map((made) => ({
          record,
          kind: made.request.change.kind,
          time: made.time,
          made,
        })),
      ...(record.unstrikes ?? []).map(({ time }) => ({ record, kind: 'unstrike', time }) as const),
      ...(['totals', 'release'] as const).flatMap((kind) => {
        const time = record.ending?.[kind]?.time
        return time === undefined ? [] : [{ record, kind, time }]
      }),
    ])
    .filter(({ kind }) => kinds.includes(kind))
    .sort((a, b) => a.time - b.time)
}

/** Describes decisions in the words of an election's history. A decision for several elections has one line. */
export function describeDecisions(decisions: readonly Decision[], locale: ChangeLocale): readonly string[] {
  const t = locale.changes
  const lines = decisions.map((decision) =>
    'made' in decision
      ? madeText(decision.made, decision.record, locale)
      : t.made({ time: changeTime(decision.time, locale), change: t.kinds[decision.kind], hasBallot: false }),
  )
  return unique(lines)
}
