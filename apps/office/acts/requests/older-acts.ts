/**
 * Adapts the registrars' acts to older protocol versions, so that no plan or front end asks for a version.
 *
 * An election that was drafted before version 5 knows no transaction `request`. It takes each act in a transaction
 * of its own kind, which names no other election.
 */
import {
  applies,
  areSameTotals,
  type ElectionRecord,
  isPlanChange,
  type PaperTotals,
  type Request,
  signTransaction,
  type Transaction,
  type Unsigned,
  type WholeAct,
} from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../base/error.ts'
import { lastTotals } from '../../network/queries/totals-status.ts'
import type { SigningSession } from '../../network/session.ts'
import { sendAndWait } from '../../network/transactions.ts'

function isOlder(record: ElectionRecord): boolean {
  return !applies('requests', record)
}

/** Whether an act is made in all its elections in one step. Otherwise each election has a request of its own. */
export function isJoint({
  record,
  change,
}: {
  readonly record: ElectionRecord
  readonly change: WholeAct
}): boolean {
  return change.kind === 'succeed' || !isOlder(record)
}

/** Whether signatures under an election's roll and strikes can be retracted. */
export function isRetractable(record: ElectionRecord): boolean {
  return !isOlder(record)
}

/** Whether an election ends with a declaration. Before version 5, its count was final. */
export function takesDeclaration(record: ElectionRecord): boolean {
  return applies('endings', record)
}

/** Whether registrars can accept or void a result with uncertain ballots. Before version 6, it always stood. */
export function takesAcceptance(record: ElectionRecord): boolean {
  return applies('reconciliation', record)
}

/** Whether each motion of this roster has an earliest closing of its own. */
export function hasQuickMotions(roster: ElectionRecord): boolean {
  return applies('quickMotions', roster)
}

/** What a network offers for new acts and drafts. */
export interface NetworkOffers {
  readonly hasReleases: boolean
  readonly hasSuccessors: boolean
  /** Whether a succession is made without the signatures of vacant seats. */
  readonly skipsVacantSeats: boolean
  readonly letsCopiesChangeTrustees: boolean
}

/** Returns what a network of this protocol version offers. */
export function offersOf(version: number): NetworkOffers {
  return {
    hasReleases: applies('endings', version),
    hasSuccessors: applies('successors', version),
    skipsVacantSeats: applies('vacantSeats', version),
    letsCopiesChangeTrustees: applies('pollCopies', version),
  }
}

/** Returns what an older election takes instead of a request; undefined if it takes the request itself. */
export function toOlderBody(
  record: ElectionRecord,
  registrar: Uint8Array,
  { parts: [part], reason, expiresAt }: Request,
  isRetraction: boolean,
): Unsigned<Transaction> | undefined {
  if (part === undefined || !isOlder(record)) return undefined

  const { uuid, act } = part
  if (act.kind === 'strike') return { kind: 'rollStrike', uuid, registrar, credentials: act.voters }
  if (act.kind === 'ticketStrike') return { kind: 'ticketStrike', uuid, registrar, tickets: act.voters }
  if (!isPlanChange(act)) return undefined
  return { kind: 'change', uuid, registrar, request: { change: act, reason, expiresAt }, isRetraction }
}

/** Publishes a registrar's totals in an older election, and returns its record; undefined for any other election. */
export async function publishOlderTotals(
  session: SigningSession,
  before: ElectionRecord,
  statement: { readonly totals: PaperTotals; readonly number: number },
): Promise<ElectionRecord | undefined> {
  if (!isOlder(before)) return undefined

  const { publicKey: registrar, privateKey } = session.key
  const body = { kind: 'paperTotals', uuid: before.draft.uuid, registrar, ...statement } as const
  const transaction = signTransaction(session.trust.networkId, body, privateKey)
  const isStated = (now: ElectionRecord): boolean =>
    (lastTotals(now, registrar, 0)?.number ?? 0) >= body.number
  const { record, time } = await sendAndWait(session, body.uuid, [transaction], isStated, session.timeoutS)
  if (areSameTotals(lastTotals(record, registrar, time)!.totals, body.totals)) return record
  throw new OfficeError(
    'stale-totals',
    'an earlier count of yours became final first; state these totals again',
  )
}
