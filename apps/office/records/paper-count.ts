/** Plans and signs a registrar's totals of the paper ballots, after the election has closed. */

import { equalBytes } from '../../../core/base/index.ts'
import {
  agreedTotals,
  applies,
  areSameTotals,
  type ElectionRecord,
  faultOfAct,
  faultOfTotals,
  type PaperTotals,
  type Request,
  requestId,
  requestToSign,
  seatOf,
  signTransaction,
  supportersOf,
  type WaitingRequest,
  waitingRequestsOf,
  wholeRequest,
} from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import { REQUEST_MS } from '../limits.ts'
import type { Session } from '../offices.ts'
import type { Approved, Plan } from '../plan.ts'
import { type Signatures, signaturesOf } from '../requests/signatures.ts'
import { sendAndWait } from '../transact.ts'
import {
  doubtsAbout,
  fateOf,
  lastTotals,
  revealsVotes,
  type StatedTotals,
  statedTotals,
} from './paper-standing.ts'

/** `number` counts this registrar's statements. */
export interface TotalsPlan extends Plan<{ readonly totals: PaperTotals; readonly number: number }> {
  /** Whether there is nothing to sign, because another signature of this registrar would change nothing. */
  readonly isStated: boolean
  /** This registrar's earlier totals, if they differ. */
  readonly replaced: PaperTotals | undefined
  /** The totals that count now, if they differ. */
  readonly agreed: PaperTotals | undefined
  readonly rivals: readonly StatedTotals[]
  readonly signatures: Signatures
}

/** Plans the statement of the registrar with this public key. Each ballot paper has totals of its own. */
export function planTotals(
  record: ElectionRecord,
  registrar: Uint8Array,
  totals: PaperTotals,
  time: number,
): TotalsPlan {
  const fault = totals.details && faultOfTotals(record, totals)
  if (fault !== undefined) throw new OfficeError('totals-invalid', fault)
  const last = lastTotals(record, registrar, time)
  const standing = statedTotals(record, time).filter((one) => fateOf(record, one) !== 'overruled')
  const same = standing.filter((one) => areSameTotals(one.totals, totals))
  const rivals = standing.filter((one) => one.registrar !== last?.registrar && !same.includes(one))
  const ifOther = (other?: PaperTotals): PaperTotals | undefined =>
    other && !areSameTotals(other, totals) ? other : undefined
  const problems = [...doubtsAbout(record, totals)]
  if (revealsVotes(totals)) problems.push({ code: 'totals-revealing', message: (t) => t.revealingTotals })
  if (rivals.length > 0) problems.push({ code: 'totals-differ', message: (t) => t.totals.differ })
  const signers = same.map((one) => one.registrar)
  return {
    act: 'totals',
    office: 'registrar',
    elections: [record.draft.uuid],
    content: { totals, number: (last?.number ?? 0) + 1 },
    problems,
    isStated: applies('requests', record)
      ? nextSignature(record, registrar, totals, time) === undefined
      : signers.includes(seatOf(record, registrar)),
    replaced: ifOther(last?.totals),
    agreed: ifOther(agreedTotals(record)),
    rivals,
    signatures: signaturesOf(record, signers),
  }
}

/**
 * Returns what a registrar must sign to stand for these totals; undefined if it does so already. To return to
 * the agreed totals, it retracts its signature under other ones.
 */
function nextSignature(
  record: ElectionRecord,
  registrar: Uint8Array,
  totals: PaperTotals,
  time: number,
): { readonly request: Request; readonly isRetraction: boolean } | undefined {
  const seat = seatOf(record, registrar)
  const waiting = waitingRequestsOf(record, time).filter(({ act }) => act.kind === 'totals')
  const own = waiting.find((one) => supportersOf(one).includes(seat))
  const whole = ({ id }: WaitingRequest): Request => wholeRequest([record], id)!
  if (fateOf(record, { registrar: seat, totals }) === 'agreed')
    return own && { request: whole(own), isRetraction: true }
  const alike = waiting.filter(({ act }) => act.kind === 'totals' && areSameTotals(act.totals, totals))
  // Registrars who began at the same moment may have made two requests for the same totals.
  const others = (one: WaitingRequest): number => supportersOf(one).filter((other) => other !== seat).length
  const [best] = alike
    .filter((one) => !one.retracted.includes(seat))
    .sort((one, other) => others(other) - others(one))
  if (best !== undefined) return best === own ? undefined : { request: whole(best), isRetraction: false }
  // The expiry is rounded, so that such registrars mostly make the same request.
  const step = REQUEST_MS / 12
  const expiresAt = Math.ceil((time + REQUEST_MS) / step) * step
  const parts = [{ uuid: record.draft.uuid, act: { kind: 'totals', totals } as const }]
  const request = requestToSign([record], { parts, reason: '', expiresAt }, registrar, time)
  return { request, isRetraction: false }
}

/** Publishes the totals, and returns the record that has them. */
export async function signTotals(plan: Approved<TotalsPlan>, session: Session): Promise<ElectionRecord> {
  const { publicKey: registrar, privateKey } = session.key
  const { record, time: blockTime } = await session.client.election(plan.elections[0]!)
  if (!applies('requests', record)) return signStatement(plan, session)
  // A network that rests has no recent block.
  const time = Math.max(blockTime, Date.now())
  const { totals } = plan.content
  const next = nextSignature(record, registrar, totals, time)
  if (next === undefined) return record
  const fault = next.isRetraction ? undefined : faultOfAct(record, { kind: 'totals', totals }, time)
  if (fault !== undefined) throw new OfficeError('totals-invalid', fault)
  const body = { kind: 'request', registrar, ...next } as const
  const transaction = signTransaction(session.trust.networkId, body, privateKey)
  const id = requestId(next.request)
  const isDone = (now: ElectionRecord): boolean => {
    const waiting = now.requests?.waiting.find((one) => equalBytes(one.id, id))
    if (waiting === undefined) return now.requests?.spent.some((one) => equalBytes(one.id, id)) ?? false
    return (next.isRetraction ? waiting.retracted : waiting.signers).includes(seatOf(now, registrar))
  }
  return (await sendAndWait(session, record.draft.uuid, [transaction], isDone, session.timeoutS)).record
}

/** Publishes the totals of an election that was drafted before protocol version 5. */
async function signStatement({ elections, content }: TotalsPlan, session: Session): Promise<ElectionRecord> {
  const { publicKey: registrar, privateKey } = session.key
  const body = { kind: 'paperTotals', uuid: elections[0]!, registrar, ...content } as const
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
