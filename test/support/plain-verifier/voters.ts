/** Who may vote after all strikes and changes ("Paper beside electronic ballots", "Changes of plans"). */
import { ofKind, statedTotals } from './acts.ts'
import { demand, demandSame, type Hex } from './basics.ts'
import {
  type PlainChangeRequest,
  type PlainPaperTotals,
  type PlainRecord,
  type PlainRollEntry,
  REQUEST,
} from './record.ts'
import type { PlainAct } from './transactions.ts'

export interface PlainVoters {
  /** The credentials that are struck off or revoked. */
  readonly struck: ReadonlySet<Hex>
  /** The weight of the voters who are struck off. */
  readonly struckWeight: number
  /** For each spare, the number of ballots before it was given out; infinite if it never was. */
  readonly validFrom: ReadonlyMap<Hex, number>
}

/** What enough registrars have signed. */
export interface PlainDecided {
  readonly changes: readonly PlainChangeRequest[]
  readonly totals: PlainPaperTotals | undefined
  /** Whether the voter who has had these credentials, in this order, is struck off. */
  isOnPaper(credentials: readonly Hex[]): boolean
}

/** Reads the changes, strikes and totals of an election of protocol version 4. */
export function decidedInVersion4(record: PlainRecord, acts: readonly PlainAct[]): PlainDecided {
  // Signatures under `close` and `move` can become void without a transaction, so the record may lack these.
  const listed = new Set(record.changes?.[0]?.made.map(({ request }) => REQUEST.root(request)))
  return {
    changes: signedChanges(record, acts).filter(
      (one) => !/^0[34]/.test(one.change) || listed.has(REQUEST.root(one)),
    ),
    totals: statedTotals(record, acts),
    isOnPaper: (all) => {
      const strikes = ofKind(acts, 16).filter(({ credentials }) =>
        credentials!.some((one) => all.includes(one)),
      )
      return new Set(strikes.map(({ seat }) => seat)).size >= record.draft.registrarThreshold
    },
  }
}

/** Returns the requests with enough signatures, in the order of their last ones. */
function signedChanges({ draft }: PlainRecord, acts: readonly PlainAct[]): PlainChangeRequest[] {
  const signers = new Map<Hex, Set<Hex>>()
  const signed = new Map<Hex, PlainChangeRequest>()
  for (const { author, request, isRetraction } of ofKind(acts, 29)) {
    const root = REQUEST.root(request!)
    const own = signers.get(root) ?? new Set()
    signers.set(root, own)
    if (isRetraction) own.delete(author)
    else own.add(author)
    signed.delete(root)
    if (own.size >= draft.registrarThreshold) signed.set(root, request!)
  }
  return [...signed.values()]
}

/** Returns the credential that a change revokes, and the spare that it gives out. */
export function credentialsIn(change: Hex): { revoked?: Hex; spare?: Hex } {
  const [kind, first, second] = [change.slice(0, 2), change.slice(2, 66), change.slice(66)]
  if (kind === '05' || kind === '06') return { revoked: first, spare: second }
  if (kind === '07') return { spare: first }
  return kind === '08' ? { revoked: first } : {}
}

/** Checks the record's changes and eligible voters against the registrars' transactions. */
export function votersAfter(
  record: PlainRecord,
  roll: readonly PlainRollEntry[],
  spares: readonly number[],
  decided: PlainDecided,
): PlainVoters {
  const made = record.changes?.[0]?.made ?? []
  const requests = made.map(({ request }) => request)
  demandSame(requests, decided.changes, 'the registrars did not sign the changes')
  const weights = new Map(roll.map(({ credential, weight }) => [credential, weight]))
  const validFrom = new Map(spares.map((place) => [roll[place]!.credential, Infinity]))
  /** For each valid credential, all credentials that its voter has had. */
  const valid = new Map([...weights.keys()].filter((one) => !validFrom.has(one)).map((one) => [one, [one]]))
  const struck = new Set<Hex>()
  for (const { request, ballots } of made) {
    const { revoked, spare } = credentialsIn(request.change)
    const earlier = revoked === undefined ? [] : valid.get(revoked)
    demand(earlier, 'a change revokes a credential that is not valid')
    if (revoked !== undefined) {
      valid.delete(revoked)
      struck.add(revoked)
    }
    if (spare === undefined) continue
    demand(validFrom.get(spare) === Infinity, 'a change gives out no unused spare')
    demand(weights.get(revoked ?? spare) === weights.get(spare), 'a spare has another weight than its voter')
    validFrom.set(spare, ballots)
    valid.set(spare, [...earlier, spare])
  }
  const { voters, totalWeight } = record.course?.[0]?.eligible[0] ?? record.roll[0]!
  const weight = [...valid.keys()].reduce((sum, one) => sum + weights.get(one)!, 0)
  demandSame([voters, totalWeight], [valid.size, weight], 'the record has other eligible voters')
  const onPaper = [...valid].flatMap(([credential, all]) => (decided.isOnPaper(all) ? [credential] : []))
  const struckWeight = onPaper.reduce((sum, one) => sum + weights.get(one)!, 0)
  return { struck: new Set([...struck, ...onPaper]), struckWeight, validFrom }
}
