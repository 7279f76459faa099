/** Plans and signs a registrar's totals of the paper ballots, after the election has closed. */

import {
  agreedTotals,
  areSameTotals,
  type ElectionRecord,
  faultOfTotals,
  type PaperTotals,
  signTransaction,
} from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import type { Session } from '../offices.ts'
import type { Approved, Plan } from '../plan.ts'
import { type Signatures, signaturesOf } from '../requests/signatures.ts'
import { sendAndWait } from '../transact.ts'
import { doubtsAbout, fateOf, lastTotals, revealsVotes, type StatedTotals } from './paper-standing.ts'

/** `number` counts this registrar's statements. */
export interface TotalsPlan extends Plan<{ readonly totals: PaperTotals; readonly number: number }> {
  /** Whether this registrar's signature of the same totals still counts, so that there is nothing to sign. */
  readonly isStated: boolean
  /** This registrar's earlier totals, if they differ. */
  readonly replaced: PaperTotals | undefined
  /** The totals that count now, if they differ. */
  readonly agreed: PaperTotals | undefined
  readonly rivals: readonly StatedTotals[]
  readonly signatures: Signatures
}

/** Plans the statement of the registrar with this public key. Each ballot paper has totals of its own. */
export function planTotals(record: ElectionRecord, registrar: Uint8Array, totals: PaperTotals): TotalsPlan {
  const fault = totals.details && faultOfTotals(record, totals)
  if (fault !== undefined) throw new OfficeError('totals-invalid', fault)
  const last = lastTotals(record, registrar)
  const standing = (record.paper?.totals ?? []).filter((one) => fateOf(record, one) !== 'overruled')
  const same = standing.filter((one) => areSameTotals(one.totals, totals))
  const rivals = standing.filter((one) => one !== last && !same.includes(one))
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
    isStated: last !== undefined && same.includes(last),
    replaced: ifOther(last?.totals),
    agreed: ifOther(agreedTotals(record)),
    rivals,
    signatures: signaturesOf(record, signers),
  }
}

/** Publishes the totals, and returns the record that has them. */
export async function signTotals(
  { elections, content }: Approved<TotalsPlan>,
  session: Session,
): Promise<ElectionRecord> {
  const { publicKey: registrar, privateKey } = session.key
  const body = { kind: 'paperTotals', uuid: elections[0]!, registrar, ...content } as const
  const transaction = signTransaction(session.trust.networkId, body, privateKey)
  const isStated = (now: ElectionRecord): boolean => (lastTotals(now, registrar)?.number ?? 0) >= body.number
  const { record } = await sendAndWait(session, body.uuid, [transaction], isStated, session.timeoutS)
  if (areSameTotals(lastTotals(record, registrar)!.totals, body.totals)) return record
  throw new OfficeError(
    'stale-totals',
    'an earlier count of yours became final first; state these totals again',
  )
}
