/**
 * Strikes off voters who voted on paper. Voters who are already struck off are skipped, so a registrar can
 * run the command again with a longer list or after an interruption.
 *
 * The file follows a strike in order. A *box* is one election or ballot paper, with its register.
 * 1. A command calls `checkRegisters`, so that it finds the voters in the signed registers. A desk has its own.
 * 2. `planStrikes` chooses the boxes, and finds each voter's key in them.
 * 3. The front end shows the plan with its consequences (`../consequences/`), and the registrar approves it.
 * 4. `sendStrikePlan` packs the keys into lists, signs each list with `signImmediateAct`, and sends it.
 *
 * If the roll comes from an exchange, registers contain only tickets, and nobody knows which credential
 * belongs to which voter. The trustees then open each struck-off ticket: they decrypt the credential that was
 * handed in with it (`core/ledger/tickets/tickets.ts`).
 *
 * Remaining risks (docs/security/risks.md):
 * - If the register and `missing.csv` both lack a person, a line without a number can strike off that
 *   person's namesake. A current list of voters (`--voters`) prevents this.
 * - If the registrar has compared no register at the signing, one without a seal causes only a warning.
 * - If a script signs a reserve's roll without its register, the maker can withhold it to prevent strikes.
 * - Strikes that a registrar sends in many small lists slow down reports.
 */

import { asResult, type CertifiedElection } from '../../../../client/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import { exchangeIn, groupOf } from '../../../../core/election/internal.ts'
import {
  canStrikeVotersOff,
  chunkVotersIntoStrikeActs,
  currentCredential,
  type ElectionRecord,
  hasResult,
  isBeforeCount,
  isCorrectedElectionCopy,
  isDraft,
  isRoster,
  provisionsOf,
  registrarSeatOf,
  type Strike,
  statusOf,
  type Transaction,
} from '../../../../core/ledger/index.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { type Reporter, throttleProgress } from '../../base/diagnostics/reporter.ts'
import { isFailure, OfficeError, orFail } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { PROPAGATION_MS } from '../../base/limits.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningKey, SigningSession } from '../../network/session.ts'
import { send, UnconfirmedRejectionError } from '../../network/transactions.ts'
import { quotedNames } from '../../register/codes/compare.ts'
import {
  canBeExchanged,
  fingerprintOf,
  heldExchanges,
  loadFixedRegisters,
} from '../../register/codes/fixed-registers.ts'
import { linesIn, type RegisterReader, readRegisterFile } from '../../register/codes/register.ts'
import { credentialIn, type RegisterElection } from '../../register/codes/voter-register.ts'
import { takesPaperCodes } from '../../register/turnout/paper-codes.ts'
import { type CopyDecisions, joinErrors, type PaperVoter } from '../../register/turnout/paper-voters.ts'
import type { ActPlan, ApprovedPlan, PlannedAct } from '../plan.ts'
import { signImmediateAct } from '../requests/send.ts'

/** Maximum number of lists to send before waiting until they are final. That many take up a few blocks. */
const LISTS_AT_ONCE = 16

/** A voter's public key in one election. */
interface StruckKey {
  readonly voter: PaperVoter
  readonly key: Uint8Array
}

/** The strikes of one election. */
type Strikes = Readonly<Record<'credentials' | 'tickets', readonly StruckKey[]>>

/** `content` and `records` are in the order of `elections`. */
export interface StrikePlan extends ActPlan<readonly Strikes[]> {
  readonly act: 'strike' | 'strike-retraction'
  readonly records: readonly ElectionRecord[]
  /** Whether the registrars can together take all these strikes back. An opened ticket stays open. */
  readonly canBeUndone: boolean
}

const STRIKE_ADVICE =
  'so no voter was struck off. Give that register. If you know why this one differs, add --despite-register'

/**
 * Fails unless every register is one that the registrar used when signing the roll. If no fingerprint was
 * saved at that time, or if `despiteRegister` is set, skips the check and returns a warning.
 */
export async function checkRegisters(
  { client }: Pick<NetworkConnection, 'client'>,
  election: CertifiedElection,
  registrar: SigningKey,
  {
    key,
    register: files = [],
    despiteRegister = false,
    readRegister = readRegisterFile,
  }: {
    readonly key: string
    readonly register?: readonly string[]
    readonly despiteRegister?: boolean
    readonly readRegister?: RegisterReader
  },
  advice: string = STRIKE_ADVICE,
): Promise<readonly string[]> {
  if (files.length === 0) return []

  const { record } = election
  const exchanges = heldExchanges(await client.exchanges(election))
  // If the roll comes from exchanges, accept only the exchanges' registers. The shuffle hides who has which
  // credential, so a register for the roll itself must be forged, even if its fingerprint was saved.
  const isExchanged = canBeExchanged(exchanges, record.roll?.voters ?? 0)
  const fixed = await loadFixedRegisters(key, isExchanged ? exchanges : [record])
  if (fixed.size === 0 || despiteRegister)
    return [
      'Not checked: whether this is the register from the time when the roll was signed. ' +
        'Use only a register that you made, or have kept since then. ' +
        'With a newer one, its maker chooses whose ballots are taken out.',
    ]

  for (const file of files)
    if (!fixed.has(fingerprintOf(linesIn(await readRegister(record.draft.uuid, file)), registrar)))
      throw new OfficeError(
        'register-differs',
        `${file} is not the register that you compared when you signed the roll, ${advice}`,
      )
  return []
}

/** Plans to strike voters off in each box that has them and is still open. */
export async function planStrikes(
  connection: Pick<NetworkConnection, 'client'>,
  boxes: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  const plan = await planOpenBoxes(connection, boxes, voters, reporter)
  if (plan.records.every(takesPaperCodes) || !voters.some((voter) => voter.isCode || voter.citesCode))
    return plan
  throw new OfficeError(
    'paper-code-invalid',
    "the list has codes from voters' telephones. In an election with return codes, a cheating page could " +
      'have made them, so nobody was struck off. Give a list with the names of the paper voters',
  )
}

async function planOpenBoxes(
  connection: Pick<NetworkConnection, 'client'>,
  boxes: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  requireCurrent(boxes.map(({ read }) => read.record))
  const strangers = voters.filter(({ credential }) => !boxes.some((box) => credentialIn(box, credential)))
  if (strangers.length > 0)
    throw new OfficeError(
      'unknown-credential',
      `no ballot paper that takes place has ${quotedNames(strangers.map(({ name }) => name))}, ` +
        'so nobody was struck off; take them off the list',
    )

  const withVoters = boxes.filter(
    (box) => !box.credentials || voters.some((voter) => credentialIn(box, voter.credential)),
  )
  const open = withVoters.filter(({ read }) => isBeforeCount(read.record) && !isDraftOfCopy(read.record))
  for (const { read } of open.length > 0 ? open : withVoters) requireOpen(read.record)

  const problems: Problem[] = []
  for (const box of boxes) {
    const paper = oneLine(box.read.record.draft.name)
    const names = box.unmatched?.join(', ')
    if (names)
      problems.push({ code: 'people-unmatched', message: (t) => t.papers.unmatched({ paper, names }) })
    if (!withVoters.includes(box) || open.includes(box)) continue
    if (isDraft(box.read.record))
      problems.push({ code: 'paper-not-ready', message: (t) => t.papers.notReady({ paper }) })
    else problems.push({ code: 'paper-closed', message: (t) => t.papers.closed({ paper }) })
  }

  const content = await Promise.all(open.map((box) => lookUpKeys(connection, box, voters, reporter)))
  const records = open.map(({ read }) => read.record)
  const elections = records.map(({ draft }) => draft.uuid)
  const canBeUndone = content.every(({ tickets }) => tickets.length === 0)
  const acts = records.map((record, i): PlannedAct => {
    const named = (content[i]?.credentials ?? []).map(({ voter, key }) => ({
      name: voter.label ?? voter.name,
      key,
    }))
    return { record, act: { kind: 'strike', voters: named } }
  })
  return { act: 'strike', office: 'registrar', elections, content, problems, acts, records, canBeUndone }
}

export function isDraftOfCopy(record: ElectionRecord): boolean {
  return isDraft(record) && isCorrectedElectionCopy(record)
}

/** Fails unless voters can be struck off now. */
function requireOpen(record: ElectionRecord): void {
  const { draft } = record
  if (isRoster(record))
    throw new OfficeError(
      'refused',
      'a meeting has no votes on paper: a member who is struck off its roster could still vote on every ' +
        "motion. To revoke a member's code, use psephos change remove",
    )
  if (provisionsOf(record).paper === false)
    throw new OfficeError(
      'refused',
      `the draft of election ${draft.uuid} says that there are no paper ballots`,
    )

  if (canStrikeVotersOff(record)) return
  throw new OfficeError(
    'wrong-phase',
    isDraft(record)
      ? `election ${draft.uuid} is not ready; strike off voters once it has its key and its roll`
      : `election ${draft.uuid} has the status ${statusOf(record)}; ` +
          'voters can only be struck off before the count begins',
  )
}

/**
 * Splits the voters into those with a credential on the election's roll and those with a ticket for an
 * exchange. If a voter has several tickets, uses the ticket for the exchange that took place.
 */
async function lookUpKeys(
  { client }: Pick<NetworkConnection, 'client'>,
  box: RegisterElection,
  voters: readonly PaperVoter[],
  reporter: Pick<Reporter, 'progress'> = { progress: () => {} },
): Promise<Strikes> {
  const { read: election } = box
  const exchanges = await client.exchanges(election)
  const { uuid } = election.record.draft
  const held = heldExchanges(exchanges).filter(hasResult)
  const isExchanged = canBeExchanged(heldExchanges(exchanges), election.record.roll?.voters ?? 0)

  const reportProgress = throttleProgress(reporter)
  const credentials: StruckKey[] = []
  const tickets: StruckKey[] = []
  for (const [i, voter] of voters.entries()) {
    const { name, others = [], isCode } = voter
    const first = credentialIn(box, voter.credential)
    if (first === undefined || isPaperBallotFor(box, voter.copies) !== 'yes') continue
    // A scanned code is always a credential, even if the same public key is also another voter's ticket.
    if (isCode || box.credentials || exchanges.length + others.length === 0) {
      credentials.push({ voter, key: first })
      continue
    }

    const findOnRoll = async (where: string): Promise<Uint8Array | undefined> => {
      for (const credential of [first, ...others])
        if ((await client.voter(where, credential)).isOnRoll) return credential
      return undefined
    }

    // After an exchange, the register maps a name to a ticket, not to a credential. So search the election's
    // roll only if the file has a bare public key instead of a name.
    const credential = isExchanged && name !== toHex(first) ? undefined : await findOnRoll(uuid)

    // A bare public key can be both this voter's ticket and a credential that another voter handed in. In
    // that case, strike it off both as a ticket and as a credential.
    let ticket: Uint8Array | undefined
    if (credential !== undefined || others.length > 0)
      for (const { draft } of held) ticket ??= await findOnRoll(draft.uuid)

    if (credential !== undefined || exchanges.length === 0)
      credentials.push({ voter, key: credential ?? first })
    if (ticket !== undefined || (credential === undefined && exchanges.length > 0))
      tickets.push({ voter, key: ticket ?? first })
    reportProgress(() => `${i + 1} of ${voters.length} voters looked up`)
  }
  return { credentials, tickets }
}

/** Says whether a voter's paper ballot is for a box. Undefined if no clerk has decided. */
export function isPaperBallotFor(
  { read, credentials }: RegisterElection,
  copies?: CopyDecisions,
): CopyDecisions[string] | undefined {
  if (!copies || !isCorrectedElectionCopy(read.record)) return 'yes'
  return copies[read.record.draft.uuid] ?? (credentials ? undefined : 'yes')
}

/** Plans to take back this registrar's signature under the strikes of these voters. A made strike stays. */
export async function planStrikeRetraction(
  connection: Pick<NetworkConnection, 'client'>,
  boxes: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  reporter?: Reporter,
): Promise<StrikePlan> {
  // An earlier release may have signed a strike for a paper code, which must stay retractable.
  const plan = await planOpenBoxes(connection, boxes, voters, reporter)
  return { ...plan, act: 'strike-retraction', acts: [] }
}

/** The outcome in one election. */
export interface StrikeOutcome {
  /** Number of sent lists that named at least one new voter. */
  readonly lists: number
  readonly record: ElectionRecord
  /** The voters who are on no roll. All other voters are struck off. */
  readonly leftOut: readonly LeftOut[]
}

interface LeftOut extends StruckKey {
  readonly code: 'unknown-credential' | 'unknown-ticket'
}

/** Signs or retracts the strikes of each election, and waits until they are final. */
export async function sendStrikePlan(
  plan: ApprovedPlan<StrikePlan>,
  session: SigningSession,
): Promise<readonly StrikeOutcome[]> {
  const outcomes: StrikeOutcome[] = []
  for (const [i, strikes] of plan.content.entries())
    outcomes.push(await strikeOff(session, plan.records[i]!, strikes, plan.act === 'strike-retraction'))
  return outcomes
}

/** Packs credentials and tickets into lists of paper voters, sends them, and waits until they are final. */
async function strikeOff(
  session: SigningSession,
  planned: ElectionRecord,
  { credentials, tickets }: Strikes,
  isRetraction: boolean,
): Promise<StrikeOutcome> {
  const { publicKey } = session.key
  const { uuid } = planned.draft
  let read = await session.client.election(uuid)
  const before = read.record
  const seat = registrarSeatOf(before, publicKey)

  const countLists = ({ paper, tickets }: ElectionRecord): number =>
    (paper?.lists[seat] ?? 0) + (tickets?.lists[seat] ?? 0)
  const listDistinctKeys = (strikes: readonly StruckKey[]): readonly Uint8Array[] => [
    ...new Map(strikes.map(({ key }) => [toHex(key), key])).values(),
  ]
  const removed = credentials.filter(({ key }) => currentCredential(before, key) === undefined)
  const valid = credentials.filter((strike) => !removed.includes(strike))
  const lists = [
    ...chunkVotersIntoStrikeActs(before, publicKey, 'strike', listDistinctKeys(valid)),
    ...chunkVotersIntoStrikeActs(before, publicKey, 'ticketStrike', listDistinctKeys(tickets)),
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
    const step = read.record.requests?.strikeSteps[seat] ?? 0
    return signImmediateAct(session, read, { ...list, step }, isRetraction)
  }

  for (const [i, list] of lists.entries()) {
    const { taken, unknown } = await sendKnownVoters(session, uuid, list, sign).catch(noteDoubt)
    sent += taken.length
    pending.push(...taken)

    const code = list.kind === 'strike' ? 'unknown-credential' : 'unknown-ticket'
    const missed = new Set(unknown.map(toHex))
    for (const strike of list.kind === 'strike' ? credentials : tickets)
      if (missed.has(toHex(strike.key))) leftOut.push({ ...strike, code })

    // Each retraction advances the step that the next list must name.
    if (!isRetraction && (i + 1) % LISTS_AT_ONCE !== 0 && i + 1 < lists.length) continue
    read = await waitForLists(session, uuid, pending, (now) => countLists(now) >= countLists(before) + sent)
    pending = []
    session.reporter.progress(`list ${i + 1} of ${lists.length} is final`)
  }

  if (doubt !== undefined) throw doubt
  return { record: read.record, lists: sent, leftOut }
}

const UNKNOWN_VOTER_CODES: readonly string[] = ['unknown-credential', 'unknown-ticket', 'strike-invalid']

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
    if (!(isFailure(error) && UNKNOWN_VOTER_CODES.includes(error.code))) throw error
  }

  const { client } = session
  const held = heldExchanges(await client.exchanges(await client.election(uuid))).filter(hasResult)
  const known: Uint8Array[] = []
  const unknown: Uint8Array[] = []
  for (const key of list.voters) {
    const rolls = list.kind === 'strike' ? [uuid] : exchangesFor(key, held)
    let isOnRoll = false
    for (const roll of rolls) isOnRoll ||= await hasVoter(session, roll, key)
    if (isOnRoll) known.push(key)
    else unknown.push(key)
  }
  return { taken: known.length > 0 ? await sendList(session, sign({ ...list, voters: known })) : [], unknown }
}

/** Returns the exchanges for the group that a ticket belongs to. The ledger searches only these for it. */
function exchangesFor(ticket: Uint8Array, held: readonly ElectionRecord[]): readonly string[] {
  return held.flatMap(({ draft }) => {
    const stated = exchangeIn(draft.questions)
    return stated !== undefined && groupOf(ticket, stated.groups) === stated.group ? [draft.uuid] : []
  })
}

/** Sends a list, and returns it. Returns none if it changes the strike of no voter. */
async function sendList(session: SigningSession, list: Transaction): Promise<readonly Transaction[]> {
  try {
    await send(session, [list])
    return [list]
  } catch (error) {
    if (isFailure(error, 'already-struck') && !(error instanceof UnconfirmedRejectionError)) return []
    throw error
  }
}

/** Whether a voter has or had this credential. Unused spares and removed voters do not count. */
async function hasVoter(
  { client }: Pick<NetworkConnection, 'client'>,
  uuid: string,
  key: Uint8Array,
): Promise<boolean> {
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
    const read = await asResult(client.waitFor(uuid, isDone, Math.min(left, PROPAGATION_MS)))
    if (read.ok || read.error.code !== 'not-final-in-time') return orFail(read)
    if (await areNeedless({ client }, lists)) return client.election(uuid)
    if (performance.now() >= until)
      throw new OfficeError(
        read.error.code,
        `the lists of voters are not final after ${timeoutS} seconds; repeat the command`,
      )
  }
}

/**
 * Whether all voters in the lists are already struck off. The function finds out by resending the lists. It
 * stops at the first list that the peers do not reject with `already-struck`.
 */
async function areNeedless(
  connection: Pick<NetworkConnection, 'client'>,
  lists: readonly Transaction[],
): Promise<boolean> {
  const isAlreadyStruck = (error: unknown): boolean =>
    isFailure(error, 'already-struck') && !(error instanceof UnconfirmedRejectionError)
  for (const list of lists)
    if (!(await send(connection, [list]).then(() => false, isAlreadyStruck))) return false
  return true
}

/** Fails if any voter could not be struck off. The error names the voters. */
export function requireAllStruck(outcomes: readonly StrikeOutcome[]): void {
  const leftOut = outcomes.flatMap((outcome) => outcome.leftOut)
  const [first] = leftOut
  if (first === undefined) return

  const faults = leftOut.map(({ voter: { name, credential }, code }) =>
    code === 'unknown-ticket'
      ? `"${name}" is not on the roll of this election or of its exchanges; ` +
        'is this the register of an exchange that was held?'
      : `"${name}" is not on the roll of this election: ` +
        `the credential ${toHex(credential)} is not on the roll`,
  )
  throw new OfficeError(
    first.code,
    `${joinErrors([...new Set(faults)])}. You have struck off all other voters of the list`,
  )
}
