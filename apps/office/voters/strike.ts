/**
 * Strikes off voters who voted on paper. Voters who are already struck off are skipped, so a registrar can
 * run the command again with a longer list or after an interruption.
 *
 * If the roll comes from an exchange, registers contain only tickets, and nobody knows which credential
 * belongs to which voter. The trustees then open each struck-off ticket: they decrypt the credential that was
 * handed in with it (`core/ledger/tickets/tickets.ts`).
 */

import { asResult, type CertifiedElection } from '../../../client/index.ts'
import { equalBytes, toHex } from '../../../core/base/index.ts'
import { exchangeIn, groupOf } from '../../../core/election/internal.ts'
import {
  currentCredential,
  type ElectionRecord,
  hasResult,
  isDraft,
  isRoster,
  MIN_BATCH_TICKETS,
  provisionsOf,
  signTransaction,
  splitStrikes,
  splitTicketStrikes,
  statusOf,
  type Transaction,
  type TransactionOf,
  takesStrikes,
  type Unsigned,
} from '../../../core/ledger/index.ts'
import { isFailure, OfficeError, orFail } from '../error.ts'
import { PROPAGATION_MS } from '../limits.ts'
import type { Connection } from '../network.ts'
import { type OfficeOptions, type SigningKey, withOffice } from '../offices.ts'
import { type Prompter, slowProgress } from '../prompter.ts'
import { rankingsText } from '../records/paper-text.ts'
import { fetchAdded } from '../spares/added.ts'
import { oneLine } from '../text.ts'
import { DoubtfulRefusal, send } from '../transact.ts'
import { canBeExchanged, fingerprintOf, fixedRegisters, heldExchanges } from './fixed-registers.ts'
import { listed, type PaperVoter, readPaperVoters, warnOfRepeated } from './paper-voters.ts'
import { linesIn, readRegisterFile } from './register.ts'
import { withoutUnusedRegisters } from './unused-registers.ts'
import type { VoterOptions } from './voter-list.ts'

export interface StrikeOptions extends OfficeOptions, VoterOptions {
  readonly register?: readonly string[]
  /**
   * The path of the list of all voters. The list is used to detect when a voter in a register has the same
   * name as a voter who is in no register.
   */
  readonly voters?: string
  /** Whether to accept a register other than the one that this registrar used to sign the roll. */
  readonly despiteRegister?: boolean
}

/**
 * The outcome of striking voters off. `lists` is the number of lists sent that struck off at least one new
 * voter. `record` is the election's record afterwards.
 */
interface Struck {
  readonly lists: number
  readonly record: ElectionRecord
  /** The voters who could not be struck off because they are on no roll. All other voters are struck off. */
  readonly leftOut: readonly LeftOut[]
}

export interface LeftOut extends PaperVoter {
  readonly code: 'unknown-credential' | 'unknown-ticket'
}

/** Maximum number of lists to send before waiting until they are final. That many take up a few blocks. */
const LISTS_AT_ONCE = 16

/** The number of voters in the file, and the outcome. `struck` is undefined if the user declined. */
interface Strike {
  readonly voters: number
  readonly struck?: Struck
}

/** Reads a file that lists the voters who voted on paper, and strikes them off if the user agrees. */
export async function strikeVoters(
  uuid: string,
  file: string,
  given: StrikeOptions,
  prompter: Prompter,
): Promise<Strike> {
  const options = {
    ...given,
    register: await withoutUnusedRegisters(uuid, given.register ?? [], given, prompter),
  }
  const added = await fetchAdded(uuid, options, prompter)
  const voters = await readPaperVoters(uuid, file, options.register, { ...options, added }, prompter)
  warnOfRepeated(file, voters, prompter)
  const strike = await strikePaperVoters(uuid, voters, file, options, prompter)
  requireAllStruck(strike.struck)
  return strike
}

/** Fails if any voter could not be struck off. The error names the voters. */
export function requireAllStruck(struck: Pick<Struck, 'leftOut'> | undefined): void {
  const [first] = struck?.leftOut ?? []
  if (first === undefined) return
  const faults = struck!.leftOut.map(({ name, credential, code }) =>
    code === 'unknown-ticket'
      ? `"${name}" is not on the roll of this election or of its exchanges; ` +
        'is this the register of an exchange that was held?'
      : `"${name}" is not on the roll of this election: ` +
        `the credential ${toHex(credential)} is not on the roll`,
  )
  throw new OfficeError(first.code, `${listed(faults)}. You have struck off all other voters of the list`)
}

/**
 * Strikes off `voters` if the user agrees. `source` is the name of the file that they were read from, and is
 * shown in the prompt.
 */
export function strikePaperVoters(
  uuid: string,
  voters: readonly PaperVoter[],
  source: string,
  options: StrikeOptions,
  prompter: Prompter,
): Promise<Strike> {
  return withOffice('registrar', options, prompter, async (connection, registrar) => {
    const before = await connection.client.election(uuid)
    requireOpen(before.record)
    const doubts = await checkRegisters(connection, before, registrar, options)
    const named = await splitByKind(connection, before, voters, prompter)
    const what = [
      `${voters.length} voters in ${source} will be struck off the election ` +
        `"${oneLine(before.record.draft.name)}".`,
      ...namesText(voters),
      ...(await weightsText(connection, before.record, voters)),
      ...(await invalidCodesText(connection, before.record, voters)),
      ...doubts,
      ...ticketsText(named.tickets.length),
      ...rankingsText(before.record),
      'After that, no electronic ballot from them counts. This cannot be undone.',
    ]
    if (!(await prompter.agrees(what.join('\n')))) return { voters: voters.length }
    const struck = await strikeOff(connection, before.record, named, registrar, options.timeout, prompter)
    return { voters: voters.length, struck }
  })
}

const STRIKE_ADVICE =
  'so no voter was struck off. Give that register. If you know why this one differs, add --despite-register'

/**
 * Fails unless every register is one that the registrar used when signing the roll. If no fingerprint was
 * saved at that time, or if `despiteRegister` is set, skips the check and returns a warning.
 */
export async function checkRegisters(
  { client }: Pick<Connection, 'client'>,
  election: CertifiedElection,
  registrar: SigningKey,
  {
    key,
    register: files = [],
    despiteRegister = false,
  }: Pick<StrikeOptions, 'key' | 'register' | 'despiteRegister'>,
  advice: string = STRIKE_ADVICE,
): Promise<readonly string[]> {
  if (files.length === 0) return []
  const { record } = election
  const exchanges = heldExchanges(await client.exchanges(election))
  // If the roll comes from exchanges, accept only the exchanges' registers. The shuffle hides who has which
  // credential, so a register for the roll itself must be forged, even if its fingerprint was saved.
  const isExchanged = canBeExchanged(exchanges, record.roll?.voters ?? 0)
  const fixed = await fixedRegisters(key, isExchanged ? exchanges : [record])
  if (fixed.size === 0 || despiteRegister)
    return [
      'NOT CHECKED: whether this is the register from the time when the roll was signed. ' +
        'Use only a register that you made, or have kept since then. ' +
        'With a newer one, its maker chooses whose ballots are taken out.',
    ]
  for (const file of files)
    if (!fixed.has(fingerprintOf(linesIn(await readRegisterFile(record.draft.uuid, file)), registrar)))
      throw new OfficeError(
        'register-differs',
        `${file} is not the register that you compared when you signed the roll, ${advice}`,
      )
  return []
}

const UNCONFIRMED = '. NOT CHECKED: no list of your own (--voters) shows that this is the same person'

/** Lists every name for the user to check, because a workbook can display one name but contain another. */
export function namesText(voters: readonly PaperVoter[]): readonly string[] {
  const nameless = voters.filter(({ isNameless }) => isNameless).length
  return [
    ...voters.map(({ name, label = name, registered, isUnconfirmed }) => {
      const warning = isUnconfirmed ? UNCONFIRMED : ''
      return registered ? `  "${name}" is ${registered}${warning}` : `  ${label}`
    }),
    ...(nameless === 0
      ? []
      : [
          `NOT CHECKED: whose ballots ${nameless} of them are. ` +
            'The file has only their credentials or telephone codes, and no register names them.',
        ]),
  ]
}

/** Lists each scanned code's weight, because a voter could show the code of a voter with fewer votes. */
async function weightsText(
  { client }: Pick<Connection, 'client'>,
  { draft, roll }: ElectionRecord,
  voters: readonly PaperVoter[],
): Promise<readonly string[]> {
  const lines: string[] = []
  for (const { name, credential } of roll?.isWeighted ? voters.filter(({ isCode }) => isCode) : []) {
    const standing = await client.voter(draft.uuid, credential)
    if (standing.isOnRoll) lines.push(`  "${name}" has weight ${standing.weight}`)
  }
  return lines.length === 0 ? [] : ['For each code, hand out a paper ballot of its weight only:', ...lines]
}

/** Names scanned codes that are not valid now. A thief can show a code that was replaced. */
async function invalidCodesText(
  { client }: Pick<Connection, 'client'>,
  record: ElectionRecord,
  voters: readonly PaperVoter[],
): Promise<readonly string[]> {
  const lines: string[] = []
  for (const { name, credential } of provisionsOf(record).spares ? voters.filter(({ isCode }) => isCode) : [])
    if ((await client.status(record.draft.uuid, credential)).whyInvalid !== undefined)
      lines.push(`NOT VALID: "${name}" is revoked or an unused spare. Hand out no paper ballot for it.`)
  return lines
}

/** The voters to strike off, split into those identified by a credential and those identified by a ticket. */
interface Named {
  readonly credentials: readonly PaperVoter[]
  readonly tickets: readonly PaperVoter[]
  /** The exchanges that took place and have a result. */
  readonly held: readonly ElectionRecord[]
}

/**
 * Splits the voters into those with a credential on the election's roll and those with a ticket for an
 * exchange. If a voter has several tickets, uses the ticket for the exchange that took place.
 */
async function splitByKind(
  { client }: Pick<Connection, 'client'>,
  election: CertifiedElection,
  voters: readonly PaperVoter[],
  prompter: Prompter,
): Promise<Named> {
  const exchanges = await client.exchanges(election)
  if (exchanges.length === 0 && voters.every(({ others }) => others === undefined))
    return { credentials: voters, tickets: [], held: [] }
  const { uuid } = election.record.draft
  const held = heldExchanges(exchanges).filter(hasResult)
  const isExchanged = canBeExchanged(heldExchanges(exchanges), election.record.roll?.voters ?? 0)
  const tell = slowProgress(prompter)
  const [credentials, tickets]: [PaperVoter[], PaperVoter[]] = [[], []]
  for (const [i, voter] of voters.entries()) {
    const { name, credential: first, others = [], isCode } = voter
    // A scanned code is always a credential, even if the same public key is also another voter's ticket.
    if (isCode) {
      credentials.push({ name, credential: first })
      continue
    }
    const onRollOf = async (where: string): Promise<Uint8Array | undefined> => {
      for (const credential of [first, ...others])
        if ((await client.voter(where, credential)).isOnRoll) return credential
      return undefined
    }
    // After an exchange, the register maps a name to a ticket, not to a credential. So search the election's
    // roll only if the file has a bare public key instead of a name.
    const credential = isExchanged && name !== toHex(first) ? undefined : await onRollOf(uuid)
    // A bare public key can be both this voter's ticket and a credential that another voter handed in. In
    // that case, strike it off both as a ticket and as a credential.
    let ticket: Uint8Array | undefined
    if (credential !== undefined || others.length > 0)
      for (const { draft } of held) ticket ??= await onRollOf(draft.uuid)
    if (credential !== undefined || exchanges.length === 0)
      credentials.push({ name, credential: credential ?? first })
    if (ticket !== undefined || (credential === undefined && exchanges.length > 0))
      tickets.push({ name, credential: ticket ?? first })
    tell(() => `${i + 1} of ${voters.length} voters looked up`)
  }
  return { credentials, tickets, held }
}

function ticketsText(tickets: number): readonly string[] {
  return tickets === 0
    ? []
    : [
        `Nobody knows the credentials of ${tickets} of them. So the trustees open their tickets ` +
          `in batches of at least ${MIN_BATCH_TICKETS} of the same exchange, and the rest after the closing.`,
        "A ticket that is opened alone shows its voter's credential, and whether a ballot was cast with it.",
      ]
}

/** Fails unless voters can be struck off now. */
export function requireOpen(record: ElectionRecord): void {
  const { draft } = record
  if (isRoster(record))
    throw new OfficeError(
      'refused',
      'a meeting has no votes on paper: a member who is struck off its roster could still vote on every ' +
        "motion. To revoke a member's code, use psephos change remove",
    )
  if (takesStrikes(record)) return
  throw new OfficeError(
    'wrong-phase',
    isDraft(record)
      ? `election ${draft.uuid} is not ready; strike off voters once it has its key and its roll`
      : `election ${draft.uuid} has the status ${statusOf(record)}; ` +
          'voters can only be struck off before the count begins',
  )
}

/** Packs credentials and tickets into lists of paper voters, sends them, and waits until they are final. */
export async function strikeOff(
  connection: Pick<Connection, 'client' | 'trust'>,
  before: ElectionRecord,
  { credentials, tickets, held }: Named,
  { publicKey, privateKey }: SigningKey,
  timeoutS: number,
  prompter: Prompter,
): Promise<Struck> {
  const { draft } = before
  const number = draft.registrars.findIndex((key) => equalBytes(key, publicKey))
  const listsIn = ({ paper, tickets }: ElectionRecord): number =>
    (paper?.lists[number] ?? 0) + (tickets?.lists[number] ?? 0)
  const keysOf = (voters: readonly PaperVoter[]): readonly Uint8Array[] => [
    ...new Map(voters.map(({ credential }) => [toHex(credential), credential])).values(),
  ]
  const removed = credentials.filter(({ credential }) => currentCredential(before, credential) === undefined)
  const lists = [
    ...splitStrikes(draft.uuid, publicKey, keysOf(credentials.filter((one) => !removed.includes(one)))),
    ...splitTicketStrikes(draft.uuid, publicKey, keysOf(tickets)),
  ]
  const names = new Map([...credentials, ...tickets].map(({ name, credential }) => [toHex(credential), name]))
  const leftOut: LeftOut[] = removed.map((one) => ({ ...one, code: 'unknown-credential' }))
  let sent = 0
  let pending: List[] = []
  let record = before
  let doubt: DoubtfulRefusal | undefined
  // Peers cannot prove which voters a registrar has already listed. So `already-struck` could be a lie unless
  // most peers say it. Send the remaining lists anyway, and throw the doubtful refusal at the end.
  const noteDoubt = (error: unknown): Awaited<ReturnType<typeof sendKnown>> => {
    if (!(error instanceof DoubtfulRefusal && error.code === 'already-struck')) throw error
    doubt = error
    return { taken: [], unknown: [] }
  }
  for (const [i, list] of lists.entries()) {
    const { taken, unknown } = await sendKnown(connection, list, held, privateKey).catch(noteDoubt)
    sent += taken.length
    pending.push(...taken)
    const code = list.kind === 'rollStrike' ? 'unknown-credential' : 'unknown-ticket'
    for (const credential of unknown) leftOut.push({ name: names.get(toHex(credential))!, credential, code })
    if ((i + 1) % LISTS_AT_ONCE !== 0 && i + 1 < lists.length) continue
    const isDone = (now: ElectionRecord): boolean => listsIn(now) >= listsIn(before) + sent
    const signed = pending.map((one) => signTransaction(connection.trust.networkId, one, privateKey))
    record = await waitForLists(connection, draft.uuid, signed, isDone, timeoutS)
    pending = []
    prompter.progress(`list ${i + 1} of ${lists.length} is final`)
  }
  if (doubt !== undefined) throw doubt
  return { record, lists: sent, leftOut }
}

const UNKNOWN: readonly string[] = ['unknown-credential', 'unknown-ticket', 'strike-invalid']

type List = Unsigned<TransactionOf<'rollStrike'>> | Unsigned<TransactionOf<'ticketStrike'>>

/** Sends a list of paper voters. If it is refused because some are on no roll, resends it without them. */
async function sendKnown(
  connection: Pick<Connection, 'client' | 'trust'>,
  list: List,
  held: readonly ElectionRecord[],
  privateKey: SigningKey['privateKey'],
): Promise<{ readonly taken: readonly List[]; readonly unknown: readonly Uint8Array[] }> {
  try {
    return { taken: (await sendList(connection, list, privateKey)) ? [list] : [], unknown: [] }
  } catch (error) {
    if (!(isFailure(error) && UNKNOWN.includes(error.code))) throw error
  }
  const keys = list.kind === 'rollStrike' ? list.credentials : list.tickets
  const [known, unknown]: [Uint8Array[], Uint8Array[]] = [[], []]
  for (const key of keys) {
    const places = list.kind === 'rollStrike' ? [list.uuid] : exchangesFor(key, held)
    let isOnRoll = false
    for (const place of places) isOnRoll ||= await isOfVoter(connection, place, key)
    const kind = isOnRoll ? known : unknown
    kind.push(key)
  }
  const rest = list.kind === 'rollStrike' ? { ...list, credentials: known } : { ...list, tickets: known }
  return { taken: known.length > 0 && (await sendList(connection, rest, privateKey)) ? [rest] : [], unknown }
}

/** Returns the exchanges for the group that a ticket belongs to. The ledger searches only these for it. */
function exchangesFor(ticket: Uint8Array, held: readonly ElectionRecord[]): readonly string[] {
  return held.flatMap(({ draft }) => {
    const stated = exchangeIn(draft.questions)
    return stated !== undefined && groupOf(ticket, stated.groups) === stated.group ? [draft.uuid] : []
  })
}

/** Signs and sends a list. Returns false if all its voters are already struck off. */
async function sendList(
  connection: Pick<Connection, 'client' | 'trust'>,
  list: List,
  privateKey: SigningKey['privateKey'],
): Promise<boolean> {
  try {
    await send(connection, [signTransaction(connection.trust.networkId, list, privateKey)])
    return true
  } catch (error) {
    if (!isFailure(error)) throw error
    if (error.code === 'already-struck' && !(error instanceof DoubtfulRefusal)) return false
    if (error.code !== 'wrong-version') throw error
    throw new OfficeError(
      error.code,
      'the network does not know tickets yet: its validators must decide on protocol version 3 (psephos ' +
        'governance propose upgrade). Until then, only voters who bring their credential can vote on paper',
      error,
    )
  }
}

/** Whether a voter has or had this credential. Unused spares and removed voters do not count. */
async function isOfVoter(
  { client }: Pick<Connection, 'client'>,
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
  { client }: Pick<Connection, 'client'>,
  uuid: string,
  lists: readonly Transaction[],
  isDone: (record: ElectionRecord) => boolean,
  timeoutS: number,
): Promise<ElectionRecord> {
  const until = performance.now() + timeoutS * 1000
  for (;;) {
    const left = Math.max(0, Math.ceil(until - performance.now()))
    const read = await asResult(client.waitFor(uuid, isDone, Math.min(left, PROPAGATION_MS)))
    if (read.ok || read.error.code !== 'not-final-in-time') return orFail(read).record
    if (await areNeedless({ client }, lists)) return (await client.election(uuid)).record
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
  connection: Pick<Connection, 'client'>,
  lists: readonly Transaction[],
): Promise<boolean> {
  const isKnown = (error: unknown): boolean =>
    isFailure(error, 'already-struck') && !(error instanceof DoubtfulRefusal)
  for (const list of lists) if (!(await send(connection, [list]).then(() => false, isKnown))) return false
  return true
}
