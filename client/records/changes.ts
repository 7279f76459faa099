/** Links the changes in an election's record to the acts that made them. */
import { fromHex, toHex } from '../../core/base/index.ts'
import {
  type ChangeRequest,
  currentCredential,
  type ElectionDraft,
  type ElectionRecord,
  type MadeChange,
  madeChanges,
  provisionsOf,
} from '../../core/ledger/index.ts'
import { changeText, ENGLISH_CHANGES } from '../changes/index.ts'
import type { Act, ActRequest } from './types.ts'

export function actRequest({ change, reason, expiresAt }: ChangeRequest): ActRequest {
  const fields = Object.entries(change).map(([key, value]) => [
    key,
    value instanceof Uint8Array ? toHex(value) : value,
  ])
  return { ...Object.fromEntries(fields), reason, expiresAt }
}

/** Returns a text that is the same for two requests exactly if they are equal. */
export function requestKey(request: ActRequest): string {
  return JSON.stringify(request, Object.keys(request).sort())
}

/** Names a change. The reason comes last, because it is the signer's own text. */
export function requestText({ change, reason }: ChangeRequest, draft: ElectionDraft): string {
  const named = changeText(change, draft, { ...ENGLISH_CHANGES, timeZone: 'UTC' })
  return `${named}. ${reasonText(reason)}`
}

export function reasonText(reason: string): string {
  return ENGLISH_CHANGES.changes.reason({ reason })
}

/** Whether the draft provides for changes, or the election was cancelled. */
export function isChangeable(record: ElectionRecord): boolean {
  const { oneBallot: _, ...powers } = provisionsOf(record)
  return Object.keys(powers).length > 0 || madeChanges(record).length > 0
}

/** Returns, for each change, the indexes in `acts` of its signatures and retractions. The last one made it. */
export function actsOfChanges(
  record: ElectionRecord,
  acts: readonly Act[],
): ReadonlyMap<MadeChange, readonly number[]> {
  const places = new Map<string, readonly number[]>()
  for (const [place, { request, by }] of acts.entries()) {
    if (request === undefined || by === undefined) continue
    const key = requestKey(request)
    places.set(key, [...(places.get(key) ?? []), place])
  }
  return new Map(
    madeChanges(record).map((made) => [made, places.get(requestKey(actRequest(made.request))) ?? []]),
  )
}

/**
 * Returns the current credentials, in hexadecimal, of the voters whom enough registrars have named in their
 * lists. Like the ledger, it skips removed voters.
 */
export function namedByEnough(record: ElectionRecord, acts: readonly Act[]): Set<string> {
  const voterOf = (hex: string): string | undefined => {
    if (record.changes === undefined) return hex
    const current = currentCredential(record, fromHex(hex)!)
    return current && toHex(current)
  }
  const strikers = new Map<string, Set<string>>()
  for (const { kind, by, struck = [] } of acts) {
    if (kind !== 'rollStrike') continue
    for (const voter of struck.flatMap((hex) => voterOf(hex) ?? []))
      strikers.set(voter, (strikers.get(voter) ?? new Set()).add(by?.publicKey ?? ''))
  }
  const needed = record.draft.registrarThreshold
  return new Set([...strikers].flatMap(([voter, { size }]) => (size >= needed ? [voter] : [])))
}
