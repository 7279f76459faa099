/**
 * Works out which voters enough registrars have struck off. The record only counts them, so this file replays
 * the registrars' lists by the ledger's own rule.
 */
import { equalBytes, fromHex, toHex } from '../../core/base/bytes.ts'
import { indexesWhere } from '../../core/base/lists.ts'
import { applyStrikeSignature } from '../../core/ledger/paper/waiting-strikes.ts'
import { applies } from '../../core/ledger/protocol-version.ts'
import { currentCredential } from '../../core/ledger/record/course.ts'
import { registrarsOf } from '../../core/ledger/record/registrars.ts'
import type { ElectionRecord, WaitingStrike } from '../../core/ledger/types.ts'
import { agreementsIn, seatOfAuthor, withSuccessions } from './registrars.ts'
import type { ElectionRecords, RecordedAct } from './types.ts'

type History = Pick<ElectionRecords, 'acts' | 'genesis'>

/** Returns the current credentials, in hexadecimal, of the struck-off voters. Skips removed voters. */
export function namedByEnough(record: ElectionRecord, history: History): Set<string> {
  return madeStrikes(record, history, ({ kind, struck, retracted }) =>
    (kind === 'rollStrike' ? struck : retracted)?.flatMap((hex) => voterOf(record, hex) ?? []),
  )
}

function voterOf(record: ElectionRecord, hex: string): string | undefined {
  if (record.changes === undefined) return hex
  const current = currentCredential(record, fromHex(hex)!)
  return current && toHex(current)
}

/** Returns the voters whose strike stands. `votersOf` gives the voters of a list or of its retraction. */
export function madeStrikes(
  record: ElectionRecord,
  { acts, genesis }: History,
  votersOf: (act: RecordedAct) => readonly string[] | undefined,
): Set<string> {
  const agreements = agreementsIn(record, acts)
  const agreedAt = new Map(agreements.map(({ places, act }) => [places.at(-1), act]))
  const successions = agreements.filter(({ act }) => act.kind === 'succeed')

  const made = new Set<string>()
  const waiting = new Map<string, WaitingStrike | undefined>()
  for (const [index, act] of acts.entries()) {
    const agreed = agreedAt.get(index)
    if (agreed?.kind === 'unstrike') {
      for (const key of agreed.voters) made.delete(voterOf(record, toHex(key)) ?? '')
      for (const key of agreed.tickets) made.delete(toHex(key))
    }

    const voters = votersOf(act)
    const seat = voters === undefined ? -1 : seatOfAuthor(record, act)
    if (voters === undefined || seat < 0) continue

    // In an older election, a signature outlasts its key and never lapses: its act has no `signedAt`.
    const isStrict = applies('requests', record)
    const passed = successions.filter(({ places }) => isStrict && (places.at(-1) ?? index) < index)
    const then = withSuccessions(record, passed.length)
    const { registrars } = genesis.at(act.height)
    const vacant = indexesWhere(
      registrarsOf(then),
      (key) => isStrict && !registrars.some(({ publicKey }) => equalBytes(publicKey, key)),
    )

    const by = { seat, vacant, isRetraction: act.kind === 'strikeRetraction', time: act.signedAt ?? 0 }
    for (const voter of voters) {
      const signed = made.has(voter) ? undefined : applyStrikeSignature(then, waiting.get(voter), by)
      if (signed?.isMade) made.add(voter)
      if (signed !== undefined) waiting.set(voter, signed.waiting)
    }
  }
  return made
}
