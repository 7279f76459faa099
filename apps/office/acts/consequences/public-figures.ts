/** Reads what an observer can subtract: earlier paper totals, and the weights of the voters behind each figure. */

import type { Client } from '../../../../client/connection/client.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { signatureIn } from '../../../../client/records/registrars.ts'
import { namedByEnough } from '../../../../client/records/strikes.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { groupBy, indexBy } from '../../../../core/base/collections.ts'
import { collect, tabulate } from '../../../../core/base/lists.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import { agreedTotals, areSameTotals } from '../../../../core/ledger/paper/paper-totals.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { WeightFacts } from '../../../../core/ledger/trustee/held-count.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type LookUpReporter, lookUpVoters } from '../../register/turnout/double-votes.ts'
import type { PaperStatement, PublicStatement } from './secrecy.ts'

type History = Awaited<ReturnType<Client['acts']>>
type HistoryAct = History['acts'][number]

export interface PaperHistory extends Omit<PaperStatement, 'totals'> {
  /** The totals that have been public in the election or its originals, also if they were retracted. */
  readonly earlier: PublicStatement[]
}

/** Fetches all public statements about an election's paper ballots, and its present strikes. */
export async function fetchPaperHistory(client: Client, record: ElectionRecord): Promise<PaperHistory> {
  const { earlier, ...strikes } = await fetchStatements(client, record, true)
  for (const original of await readOriginals(client, record))
    earlier.push(...(await fetchStatements(client, original.record, false)).earlier)
  return { ...strikes, earlier }
}

async function fetchStatements(
  client: Client,
  { draft: { uuid } }: ElectionRecord,
  isOwn: boolean,
): Promise<PaperHistory> {
  const history = await client.acts(uuid)
  const { read, acts, genesis } = history
  const roll = await fetchUnequalRoll(client, history)
  const weights = new Map(roll?.map(({ credential, weight }) => [toHex(credential), Number(weight)]))
  const listStrikes = (index: number): Omit<PaperStatement, 'totals'> => {
    const keys = [...namedByEnough(read.record, { genesis, acts: acts.slice(0, index) })]
    return { strikes: keys.length, weights: roll && collect(keys, (key) => weights.get(key)) }
  }

  const agreed = agreedTotals(read.record)
  const earlier: PublicStatement[] = []
  const requests = new Set<string | undefined>()
  for (const [index, act] of acts.entries()) {
    const id = act.request?.id ?? act.transaction
    if (act.kind !== 'paperTotals' || requests.has(id)) continue
    requests.add(id)

    const transaction = await fetchTransaction(client, act)
    const isSignature = transaction.kind === 'request' || transaction.kind === 'paperTotals'
    const signed = isSignature ? signatureIn(transaction, uuid).act : undefined
    const { sealed: _, ...totals } = (signed?.kind === 'totals' && signed.totals) || refuseAnswer(act)
    // From protocol version 7 on, only agreed totals are public.
    const isAgreed =
      applies('secrecy', read.record) || (agreed !== undefined && areSameTotals(agreed, totals))
    earlier.push({ totals, ...listStrikes(index), isAgreed, isOwn })
  }
  return { earlier, ...listStrikes(acts.length) }
}

function refuseAnswer({ height }: HistoryAct): never {
  throw new Refusal('untrusted-answer', say.striking.unshown({ height: `${height}` }))
}

/** Fetches what a trustee knows about the weights of a tally. */
export async function fetchWeightFacts(client: Client, record: ElectionRecord): Promise<WeightFacts> {
  const { acts } = await client.acts(record.draft.uuid)
  // The ledger takes no signature under a release that is made, so the last one has made it.
  const last = acts.findLast(({ kind, request }) => kind === 'request' && request?.kind === 'release')
  const weights = await fetchOnlineWeights(client, record)
  return { weights, releaseReason: record.ending?.release && last?.request?.reason }
}

/** Fetches the weights of the online ballots that count; none if all voters have one weight. */
export async function fetchOnlineWeights(
  client: Client,
  record: ElectionRecord,
  reporter?: LookUpReporter,
): Promise<readonly number[]> {
  if (!record.roll?.isWeighted) return []
  const roll = await fetchUnequalRoll(client, await client.acts(record.draft.uuid))
  if (roll === undefined) return []

  // The ballots with the commonest weight follow from the turnout.
  const [commonest, ...rarer] = [...groupBy(roll, ({ weight }) => weight)].sort(
    ([weight, entries], [otherWeight, others]) =>
      others.length - entries.length || Number(weight - otherWeight),
  )
  const credentials = rarer.flatMap(([, entries]) => entries.map(({ credential }) => credential))

  // Without the record's changes, each code is looked up for itself, and not for the spare that replaced it.
  const voters = await lookUpVoters(client, { draft: record.draft }, credentials, reporter)
  const known = voters.flatMap((voter) => (voter.isOnRoll && voter.tracker ? [Number(voter.weight)] : []))
  return [...known, ...tabulate(record.voted - known.length, () => Number(commonest?.[0]))]
}

/** Fetches the entries of the accepted roll; undefined if they all have one weight. */
async function fetchUnequalRoll(
  client: Client,
  { read: { record }, acts }: History,
): Promise<readonly RollEntry[] | undefined> {
  if (!record.roll?.isWeighted) return undefined
  const [hash, registrar] = [toHex(record.roll.hash), toHex(record.roll.registrar)]
  const parts = acts.filter(
    ({ kind, roll, by }) => kind === 'rollChunk' && roll?.hash === hash && by?.publicKey === registrar,
  )

  // A part that its registrar has sent again replaces the earlier one.
  const entries: RollEntry[] = []
  for (const act of indexBy(parts, (part) => part.roll?.index).values()) {
    const chunk = await fetchTransaction(client, act)
    if (chunk.kind === 'rollChunk') entries.push(...chunk.entries)
  }
  return entries.some(({ weight }) => weight !== entries[0]?.weight) ? entries : undefined
}

async function fetchTransaction(client: Client, act: HistoryAct): Promise<Transaction> {
  const id = fromHex(act.transaction ?? '', 32)
  return (id && (await client.transaction(id))) ?? refuseAnswer(act)
}
