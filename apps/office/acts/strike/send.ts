/** Packs strikes into signed lists of voters, sends them, and waits until they are final. */

import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import { exchangeIn, groupOf } from '../../../../core/election/exchange/exchange.ts'
import { currentCredential } from '../../../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../../../core/ledger/record/registrars.ts'
import { hasResult } from '../../../../core/ledger/record/status.ts'
import { buildStrikeActs } from '../../../../core/ledger/requests/strikes.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import type { ElectionRecord, Strike } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure, orFail } from '../../base/error.ts'
import { PROPAGATION_MS } from '../../base/limits.ts'
import { uniqueBytes } from '../../base/lists.ts'
import { fetchExchanges } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { send, UnconfirmedRejectionError } from '../../network/transactions.ts'
import { heldExchanges } from '../../register/codes/fixed-registers.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import type { ActPlan, ApprovedPlan } from '../plan.ts'
import { signImmediateAct } from '../requests/send.ts'

/** Maximum number of lists to send before waiting until they are final. That many take up a few blocks. */
const LISTS_AT_ONCE = 16

/** A voter, with the voter's public key in one election. */
export interface StruckVoter {
  readonly voter: PaperVoter
  readonly key: Uint8Array
}

/** The strikes of one election. */
export type Strikes = Readonly<Record<'credentials' | 'tickets', readonly StruckVoter[]>>

/** The outcome in one election. */
export interface StrikeOutcome {
  /** Number of sent lists that named at least one new voter. */
  readonly lists: number
  readonly member: Member
  /** The voters who are on no roll. All other voters are struck off. */
  readonly leftOut: readonly LeftOut[]
}

interface LeftOut extends StruckVoter {
  readonly code: 'unknown-credential' | 'unknown-ticket'
}

/** Signs or retracts the strikes of each election, and waits until they are final. */
export async function sendStrikes(
  plan: ApprovedPlan<ActPlan<readonly Strikes[]>>,
  session: SigningSession,
): Promise<readonly StrikeOutcome[]> {
  return Array.fromAsync(plan.elections, (uuid, i) =>
    strikeOff(session, uuid, plan.content[i]!, plan.act === 'strike-retraction'),
  )
}

/** Packs credentials and tickets into lists of paper voters, sends them, and waits until they are final. */
async function strikeOff(
  session: SigningSession,
  uuid: string,
  { credentials, tickets }: Strikes,
  isRetraction: boolean,
): Promise<StrikeOutcome> {
  const { publicKey } = session.key
  let election = await session.client.election(uuid)
  const before = election.record
  const seat = registrarSeatOf(before, publicKey)

  const countLists = ({ paper, tickets }: ElectionRecord): number =>
    (paper?.lists[seat] ?? 0) + (tickets?.lists[seat] ?? 0)
  const removed = credentials.filter(({ key }) => currentCredential(before, key) === undefined)
  const valid = without(credentials, removed)
  const lists = [
    ...buildStrikeActs(before, publicKey, 'strike', distinctKeys(valid)),
    ...buildStrikeActs(before, publicKey, 'ticketStrike', distinctKeys(tickets)),
  ]

  const leftOut: LeftOut[] = removed.map((strike) => ({ ...strike, code: 'unknown-credential' }))
  let sent = 0
  let pending: Transaction[] = []
  let doubt: UnconfirmedRejectionError | undefined

  // Peers cannot prove which voters a registrar has already listed. So `already-struck` could be a lie unless
  // most peers say it. Send the remaining lists anyway, and throw the doubtful refusal at the end.
  const noteDoubt = (error: unknown): Awaited<ReturnType<typeof sendKnownVoters>> => {
    if (!(error instanceof UnconfirmedRejectionError && error.code === 'already-struck')) throw error
    doubt = error
    return { taken: [], unknown: [] }
  }

  const sign = (list: Strike): Transaction => {
    const step = election.record.requests?.strikeSteps[seat] ?? 0
    return signImmediateAct(session, election, { ...list, step }, isRetraction)
  }

  for (const [i, list] of lists.entries()) {
    const { taken, unknown } = await sendKnownVoters(session, uuid, list, sign).catch(noteDoubt)
    sent += taken.length
    pending.push(...taken)

    const missed = setOf(unknown, toHex)
    const code = list.kind === 'strike' ? 'unknown-credential' : 'unknown-ticket'
    for (const strike of list.kind === 'strike' ? credentials : tickets)
      if (missed.has(toHex(strike.key))) leftOut.push({ ...strike, code })

    // Each retraction advances the step that the next list must name.
    if (!isRetraction && (i + 1) % LISTS_AT_ONCE !== 0 && i + 1 < lists.length) continue
    election = await waitForLists(
      session,
      uuid,
      pending,
      (now) => countLists(now) >= countLists(before) + sent,
    )
    pending = []
    session.reporter.progress(`list ${i + 1} of ${lists.length} is final`)
  }

  if (doubt) throw doubt
  return { member: memberOf(election), lists: sent, leftOut }
}

/** Sends a list of paper voters. If it is refused because some are on no roll, resends it without them. */
async function sendKnownVoters(
  session: SigningSession,
  uuid: string,
  list: Strike,
  sign: (list: Strike) => Transaction,
): Promise<{ readonly taken: readonly Transaction[]; readonly unknown: readonly Uint8Array[] }> {
  try {
    return { taken: await sendList(session, sign(list)), unknown: [] }
  } catch (error) {
    if (!isFailure(error, 'unknown-credential', 'unknown-ticket', 'strike-invalid')) throw error
  }

  const held = heldExchanges(await fetchExchanges(session.client, uuid)).filter(hasResult)
  const known: Uint8Array[] = []
  for (const key of list.voters) {
    let isOnRoll = false
    for (const roll of list.kind === 'strike' ? [uuid] : exchangesFor(key, held))
      isOnRoll ||= await hasVoter(session.client, roll, key)
    if (isOnRoll) known.push(key)
  }
  const taken = known.length > 0 ? await sendList(session, sign({ ...list, voters: known })) : []
  return { taken, unknown: without(list.voters, known) }
}

/** Returns the exchanges for the group that a ticket belongs to. The ledger searches only these for it. */
function exchangesFor(ticket: Uint8Array, held: readonly ElectionRecord[]): readonly string[] {
  return held.flatMap(({ draft }) => {
    const stated = exchangeIn(draft.questions)
    return stated && groupOf(ticket, stated.groups) === stated.group ? [draft.uuid] : []
  })
}

/** Sends a list, and returns it. Returns none if it changes the strike of no voter. */
async function sendList(session: SigningSession, list: Transaction): Promise<readonly Transaction[]> {
  try {
    await send(session, [list])
    return [list]
  } catch (error) {
    if (isAlreadyStruck(error)) return []
    throw error
  }
}

/** Whether a voter has or had this credential. Unused spares and removed voters do not count. */
async function hasVoter(client: Client, uuid: string, key: Uint8Array): Promise<boolean> {
  const { isOnRoll, whyInvalid } = await client.status(uuid, key)
  if (whyInvalid !== 'replace' && whyInvalid !== 'proxy') return isOnRoll
  return currentCredential((await client.election(uuid)).record, key) !== undefined
}

/**
 * Waits until `isDone` returns true for the election's record, or until most peers say that all voters in the
 * lists are already struck off.
 *
 * The second condition is needed because peers can accept a list that never becomes final. That happens if
 * other registrars have sent lists with the same tickets, and their lists become final first.
 */
async function waitForLists(
  { client, timeoutS }: SigningSession,
  uuid: string,
  lists: readonly Transaction[],
  isDone: (record: ElectionRecord) => boolean,
): Promise<CertifiedElection> {
  const until = performance.now() + timeoutS * 1000
  for (;;) {
    const left = Math.max(0, Math.ceil(until - performance.now()))
    const final = await asResult(client.waitFor(uuid, isDone, Math.min(left, PROPAGATION_MS)))
    if (final.ok || final.error.code !== 'not-final-in-time') return orFail(final)
    // Resending the lists shows whether they are needless.
    let isNeedless = true
    for (const list of lists) isNeedless &&= await send({ client }, [list]).then(() => false, isAlreadyStruck)
    if (isNeedless) return client.election(uuid)
    if (performance.now() >= until)
      throw new Refusal(final.error.code, say.striking.notFinal({ seconds: timeoutS }))
  }
}

function isAlreadyStruck(error: unknown): boolean {
  return isFailure(error, 'already-struck') && !(error instanceof UnconfirmedRejectionError)
}

export function distinctKeys(strikes: readonly StruckVoter[]): readonly Uint8Array[] {
  return uniqueBytes(strikes.map(({ key }) => key))
}
