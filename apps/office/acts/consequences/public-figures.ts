/** Reads what an observer can subtract: earlier paper totals, and the weights of the voters behind each figure. */
import {
  type Client,
  namedByEnough,
  readOriginals,
  signatureIn,
  type WeightFacts,
} from '../../../../client/index.ts'
import { collect, fromHex, groupBy, indexBy, tabulate, toHex } from '../../../../core/base/index.ts'
import { choiceCount, type RollEntry } from '../../../../core/election/index.ts'
import {
  agreedTotals,
  type ElectionRecord,
  type PaperTotals,
  type Transaction,
  votersOnPaper,
} from '../../../../core/ledger/index.ts'
import { OfficeError } from '../../base/error.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { type LookUpReporter, lookUpVoters } from '../../register/turnout/double-votes.ts'
import { MAX_WEIGHT_LOOKUPS } from './limits.ts'
import type { PaperStatement } from './secrecy.ts'

type History = Awaited<ReturnType<Client['acts']>>
type HistoryAct = History['acts'][number]

export interface EarlierStatement extends PaperStatement {
  /** Whether it does not fit the strikes, a strike was taken back after it, or a copy has moved its answers. */
  readonly isRearranged: boolean
}

export interface PaperHistory {
  /** The totals that any registrar has signed in the election or its originals, also if they were retracted. */
  readonly earlier: readonly EarlierStatement[]
  /** The totals that count in the election, or counted in its originals. */
  readonly agreed: readonly PaperTotals[]
  readonly struck: PaperStatement['struck']
}

/** Fetches all earlier statements about an election's paper ballots, and the weights of its paper voters. */
export async function fetchPaperHistory(client: Client, record: ElectionRecord): Promise<PaperHistory> {
  const history = await fetchStatements(client, record.draft.uuid)
  const earlier = [...history.earlier]
  const originals = recordsIn(await readOriginals(client, record))
  for (const original of originals) {
    const statements = (await fetchStatements(client, original.draft.uuid)).earlier
    const isRearranged = hasMovedAnswers(original, record)
    earlier.push(
      ...statements.map((statement) => (isRearranged ? { ...statement, isRearranged } : statement)),
    )
  }

  // Totals of another number of ballots than the present strikes are those of another box.
  const fitted = earlier.map((statement) =>
    statement.totals.ballots === votersOnPaper(record) ? statement : { ...statement, isRearranged: true },
  )
  const agreed = collect([record, ...originals], agreedTotals)
  return { ...history, earlier: fitted, agreed }
}

/** Whether a copy has other places for its choices. A corrected spelling moves nothing. */
function hasMovedAnswers(original: ElectionRecord, copy: ElectionRecord): boolean {
  const answersOf = ({ draft }: ElectionRecord) => draft.questions.flatMap(({ answers }) => answers.flat())
  const shapeOf = ({ draft }: ElectionRecord) => draft.questions.map(choiceCount).join()
  const [before, after] = [answersOf(original), answersOf(copy)]
  const isElsewhere = (answer: string, i: number): boolean => answer !== before[i] && before.includes(answer)
  return shapeOf(original) !== shapeOf(copy) || before.length !== after.length || after.some(isElsewhere)
}

async function fetchStatements(client: Client, uuid: string): Promise<Omit<PaperHistory, 'agreed'>> {
  const history = await client.acts(uuid)
  const { read, acts, genesis } = history
  const roll = await fetchUnequalRoll(client, history)
  const weights = new Map(roll?.map(({ credential, weight }) => [toHex(credential), Number(weight)]))

  const listStruckKeys = (index: number): readonly string[] => [
    ...namedByEnough(read.record, { genesis, acts: acts.slice(0, index) }),
  ]
  const listStruckWeights = (index: number): PaperStatement['struck'] =>
    roll && collect(listStruckKeys(index), (key) => weights.get(key))

  const earlier: EarlierStatement[] = []
  const requests = new Set<string | undefined>()
  for (const [index, act] of acts.entries()) {
    const id = act.request?.id ?? act.transaction
    if (act.kind !== 'paperTotals' || requests.has(id)) continue
    requests.add(id)

    const totals = extractTotals(await fetchTransaction(client, act), uuid)
    const isTakenBack = (read.record.unstrikes ?? []).some(({ time }) => time > (act.signedAt ?? 0))
    const fitsStrikes = listStruckKeys(index).length === totals.ballots
    earlier.push({ totals, struck: listStruckWeights(index), isRearranged: isTakenBack || !fitsStrikes })
  }
  return { earlier, struck: listStruckWeights(acts.length) }
}

function extractTotals(transaction: Transaction, uuid: string): PaperTotals {
  const isSignature = transaction.kind === 'request' || transaction.kind === 'paperTotals'
  const act = isSignature ? signatureIn(transaction, uuid).act : undefined
  if (act?.kind === 'totals') return act.totals
  throw new OfficeError(
    'untrusted-answer',
    `the peers show other paper totals of ${uuid} than its blocks have`,
  )
}

/** Fetches what a trustee knows about the weights of a tally. Beyond `maxLookUps`, it estimates them. */
export async function fetchWeightFacts(
  client: Client,
  record: ElectionRecord,
  maxLookUps?: number,
): Promise<WeightFacts> {
  const { acts } = await client.acts(record.draft.uuid)
  // The ledger takes no signature under a release that is made, so the last one has made it.
  const last = acts.findLast(({ kind, request }) => kind === 'request' && request?.kind === 'release')
  const weights = await fetchOnlineWeights(client, record, undefined, maxLookUps)
  return { weights, releaseReason: record.ending?.release && last?.request?.reason }
}

/**
 * Fetches the weights of the online ballots that count; none if all voters have one weight. On a large roll, only
 * the rarest weights are looked up, and the other ballots get the commonest.
 */
export async function fetchOnlineWeights(
  client: Client,
  record: ElectionRecord,
  reporter?: LookUpReporter,
  maxLookUps: number = MAX_WEIGHT_LOOKUPS,
): Promise<readonly number[]> {
  if (!record.roll?.isWeighted) return []
  const roll = await fetchUnequalRoll(client, await client.acts(record.draft.uuid))
  if (roll === undefined) return []

  // The ballots with the commonest weight follow from the turnout.
  const [commonest, ...rarer] = [...groupBy(roll, ({ weight }) => weight)].sort(
    ([weight, entries], [otherWeight, others]) =>
      others.length - entries.length || Number(weight - otherWeight),
  )
  const credentials = rarer
    .flatMap(([, entries]) => entries.map(({ credential }) => credential))
    .slice(-maxLookUps)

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
  const found = id && (await client.transaction(id))
  if (found !== undefined) return found
  throw new OfficeError(
    'untrusted-answer',
    `no peer shows a transaction of block ${act.height}; name other peers`,
  )
}
