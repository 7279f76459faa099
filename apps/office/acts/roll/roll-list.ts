/** Compares a roll with a registrar's own list of voters and with the roll's registers. */

import type { Client } from '../../../../client/connection/client.ts'
import { memberFor } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { countWhere } from '../../../../core/base/lists.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { rollEntries } from '../../../../core/election/voters/roll.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { requireEligible } from '../../importing/drafts/eligible.ts'
import { rescale } from '../../importing/voters/scale.ts'
import type { VoterList } from '../../importing/voters/voter-list.ts'
import type { VotersFile } from '../../importing/voters/voters-file.ts'
import { fetchExchanges } from '../../network/queries/records.ts'
import { correctList, loadOriginalRegister, type OldFiles } from '../../register/codes/changes/copy.ts'
import {
  type ComparedPeople,
  type ComparedVoter,
  compareNumbers,
  comparePeople,
  quotedNames,
  type VoterMark,
} from '../../register/codes/compare.ts'
import { canBeExchanged, heldExchanges } from '../../register/codes/fixed-registers.ts'
import { linesIn, type RegisterEntry, readRegisterFile } from '../../register/codes/register.ts'
import { letterCounts, type RollFile, rollOfPeople } from '../../register/codes/roll.ts'
import type { SealedFor } from '../../register/codes/seal.ts'
import { compareSpares, requireSpares } from '../../register/codes/signed-roll.ts'
import { weightsOf } from '../../register/codes/weight-report.ts'
import {
  otherExchanges,
  type RollSigner,
  requireOneGroupEach,
  splitRegisters,
  type TicketHolders,
} from '../../register/rolls/exchange/groups.ts'
import type { ProblemCollector } from '../../register/rolls/problem-collector.ts'
import { checkRegisters } from '../strike/registers.ts'
import { isSealedRoll, withFingerprint } from './maker.ts'

/** The files with which a registrar compares a roll. */
export interface ListInput extends Partial<OldFiles> {
  /** The registrar's own list of voters. */
  readonly list?: Pick<VotersFile, 'path' | 'voters' | 'otherColumns'> | undefined
  /**
   * The paths of the registers, which say who holds each credential on the roll. Without them, only the
   * number of voters and their weights are compared.
   */
  readonly register?: readonly string[] | undefined
  /**
   * If set to `omit`, people on the list of voters are allowed to be missing from the roll. A warning names
   * them.
   */
  readonly missing?: 'omit'
  /**
   * How to treat a register without a valid seal (`seal.ts`): `refuse` throws, and `trust` accepts it. The
   * default is a warning.
   */
  readonly unproven?: 'refuse' | 'trust'
  /** Whether to sign a roll without checking it against the election's exchanges. */
  readonly despiteExchange?: boolean
  /** The registrar's key, if the notes beside it are to be compared and continued. */
  readonly signer?: RollSigner | undefined
}

/** The result of a comparison with the list of voters. */
export interface RollComparison {
  readonly roll: RollFile
  readonly compared: 'nothing' | 'numbers' | 'people'
  /** The marks that the register gives its voters, but the list has for none. */
  readonly unlisted: readonly VoterMark[]
  /** The voters on the roll, if `compared` is `people`. */
  readonly people: readonly ComparedVoter[]
  /** The lines that a registrar keeps of the registers: `people`, and those that belong to no person. */
  readonly lines: readonly ComparedVoter[]
  /** The lines of each register, with its spares. */
  readonly registers: readonly (readonly RegisterEntry[])[]
  /** For an exchange: its ticket holders, and the rolls of other groups that they were compared with. */
  readonly groups?: { readonly holders: TicketHolders; readonly comparedRolls: readonly string[] } | undefined
}

/** The election or exchange that a roll belongs to. */
export interface RollTarget {
  readonly client: Client
  readonly record: ElectionRecord
}

/** A roll, and the file that it was read from. */
interface ComparedRoll extends RollFile {
  readonly file: string
}

const { errors } = say.roll

const NO_PEOPLE = { unlisted: [], people: [], lines: [], registers: [] }

/** Compares a roll with the list of voters and the registers, and throws if they do not match. */
export async function compareWithList(
  roll: ComparedRoll,
  target: RollTarget | undefined,
  options: ListInput,
  collector: ProblemCollector,
): Promise<RollComparison> {
  const { file, hash } = roll
  if (target) requireSpares(roll, target.record, collector.under('no-spares'))
  const expected = await fetchExpectedVoters(target, options, collector.under('original-voters'))
  const list = expected && rescale(expected, roll.weightScale)

  const { register: files = [], despiteExchange, signer } = options
  const path = options.list?.path
  if (path === undefined && files.length > 0)
    throw new Refusal('usage', errors.needsList({ about: 'register' }), 'add-voters')
  const mayOmit = options.missing === 'omit'
  if (mayOmit && files.length === 0)
    throw new Refusal('usage', errors.needsList({ about: 'omitted' }), 'add-lists')

  if (path === undefined || list === undefined) {
    requireEligibleUnlisted(roll, target)
    return { roll, compared: 'nothing', ...NO_PEOPLE }
  }
  if (files.length === 0) {
    compareNumbers(file, rollOfPeople(roll), path, list)
    return { roll, compared: 'numbers', ...NO_PEOPLE }
  }

  const entries = rollEntries(rollOfPeople(roll))
  if (target) await requireNoExchanges(target, entries.length)
  const record = target?.record
  const uuid = record?.draft.uuid ?? ''
  const loaded = await Array.fromAsync(files, (path) => readRegisterFile(uuid, path))

  const exchange = record && exchangeIn(record.draft.questions)
  const others = target ? await otherExchanges(target.client, target.record) : []
  const { own: registers, given } = splitRegisters(
    loaded.map(({ people }) => people),
    hash,
    others,
    list,
    signer,
  )
  const spares = compareSpares(roll, loaded)
  const compared = comparePeople(entries, registers.flat(), list, exchange, mayOmit)
  // A quorum must count all listed people, also if the roll leaves some out, or is that of an exchange.
  if (target && (exchange || compared.omitted.length > 0))
    requireEligible(
      (exchange ? await target.client.election(exchange.election) : target).record,
      weightsOf(list),
    )
  const own = loaded.filter(({ people }) => registers.includes(people))
  const proofs = new Map(loaded.map((register) => [register, register.proven()]))
  const isOpen = !exchange && !record?.roll
  for (const register of own)
    requireOwnRoll(roll, uuid, proofs.get(register), register.people.length + spares.length, isOpen)
  const fingerprinted = record && provisionsOf(record).maker ? withFingerprint(roll, uuid, loaded) : roll

  const people = compared.voters
  const holders = exchange && {
    uuid,
    hash,
    exchange,
    people,
    tickets: entries.map(({ credential }) => toHex(credential)),
  }
  const rivals = { others, given, list, signer, despiteExchange }
  const groups = holders && {
    holders,
    comparedRolls: await requireOneGroupEach(holders, rivals, collector.under('other-groups')),
  }

  noteGaps(compared, collector)
  // Anybody could have written a register without a valid seal.
  const unproven =
    options.unproven === 'trust' ? [] : files.filter((_, i) => proofs.get(loaded[i]!) === undefined)
  if (unproven.length > 0 && options.unproven === 'refuse')
    throw new Refusal('register-unproven', errors.unproven)
  for (const unsealed of unproven) collector.add('unsealed', say.unsealed({ file: unsealed }))
  if (isOpen && isPartlySealed(own.map((register) => proofs.get(register))))
    collector.add('partly-sealed', say.partlySealed)

  return {
    roll: fingerprinted,
    compared: 'people',
    unlisted: compared.unlisted,
    people,
    lines: [...people, ...spares],
    registers: own.map(linesIn),
    groups,
  }
}

/** A roll without spares may have only those who enrolled. Only a list of voters shows that it has all. */
function requireEligibleUnlisted(roll: RollFile, target: RollTarget | undefined): void {
  if (target === undefined || letterCounts(roll).spareLetters > 0) return
  requireEligible(target.record, [], new Refusal('eligible-missing', errors.mayOmit, 'add-voters'))
}

/** Returns the registrar's list; for a corrected copy, after the changes of the cancelled election. */
async function fetchExpectedVoters(
  target: RollTarget | undefined,
  options: ListInput,
  reporter: Reporter,
): Promise<VoterList['voters'] | undefined> {
  const { oldRegister, signer } = options
  const listed = options.list?.voters
  if (oldRegister === undefined) return listed
  if (target === undefined || listed === undefined)
    throw new Refusal('usage', errors.needsList({ about: 'original' }), 'add-voters')

  const { client, record } = target
  const book = await loadOriginalRegister(client, memberFor(record), { ...options, oldRegister })
  const { draft, roll } = book.elections[0]!.record
  if (roll === undefined)
    throw new Refusal('usage', errors.noOldRegister({ election: draft.uuid }), 'omit-old-register')

  if (signer !== undefined) {
    // The old register says who was removed, so a later one could take any voter off the list.
    const original = await client.election(draft.uuid)
    const files = { key: signer.key, register: [oldRegister] }
    for (const doubt of await checkRegisters(target, original, signer.signingKey, files))
      reporter.warn(`${oldRegister}: ${doubt}`)
  }

  // A register of enrolments lacks the voters who did not enrol, and they may enrol for the copy.
  const isPartial = !provisionsOf(record).spares && !(await readRegisterFile('', oldRegister)).hasSeal
  return correctList(listed, { ...book, isClosed: book.isClosed && !isPartial }, reporter)
}

/**
 * Fails if a sealed register was made for another election. If `comparesForm` is set, also fails if the roll
 * has changed since the register was sealed. The roll counts as changed if a weight differs, or if the roll
 * was rewritten in its other form (with or without weights of 1, see `roll-forms.ts`).
 */
function requireOwnRoll(
  roll: ComparedRoll,
  uuid: string,
  sealed: Partial<SealedFor> | undefined,
  lines: number,
  comparesForm: boolean,
): void {
  if (uuid !== '' && (sealed?.uuid ?? uuid) !== uuid)
    throw new Refusal('register-unfit', errors.otherElection({ sealed: sealed!.uuid!, election: uuid }))

  if (!comparesForm || lines !== roll.voters || sealed?.roll === undefined) return
  if (!isSealedRoll(sealed, roll))
    throw new Refusal('register-unfit', errors.changedCopy({ file: roll.file }))
}

/**
 * Fails if the roll comes from exchanges. An exchange hides which voter owns which credential, so any
 * register for such a roll must be forged.
 */
async function requireNoExchanges({ client, record: { draft } }: RollTarget, voters: number): Promise<void> {
  const exchanges = await fetchExchanges(client, draft.uuid)
  if (!canBeExchanged(heldExchanges(exchanges), voters)) return
  throw new Refusal('register-unfit', errors.forgedRegister({ election: draft.uuid }), 'omit-register')
}

/**
 * Warns about voters without a ticket or credential. Also warns about voter numbers and e-mail addresses that
 * are in the register but not in the list of voters.
 */
function noteGaps({ withoutTicket, omitted, aliased }: ComparedPeople, collector: ProblemCollector): void {
  if (withoutTicket.length > 0)
    collector.add(
      'without-ticket',
      say.withoutTicket({ count: withoutTicket.length, names: quotedNames(withoutTicket) }),
    )
  // Name every omitted voter. If the warning were cut short, the roll's author could hide an omission in the
  // part that is not shown.
  if (omitted.length > 0)
    collector.add(
      'omitted',
      say.omitted({ count: omitted.length, names: omitted.map((name) => `"${name}"`).join(', ') }),
      'strike-with-list',
    )
  if (aliased.length > 0)
    collector.add('aliased', say.aliased({ count: aliased.length, names: quotedNames(aliased) }))
}

/** Whether a sealed register covers only a part of a roll, and the rest does not come from voters' own entries. */
function isPartlySealed(proofs: readonly (Partial<SealedFor> | undefined)[]): boolean {
  const sealed = countWhere(proofs, (proof) => proof?.roll !== undefined)
  return sealed > 0 && sealed + countWhere(proofs, (proof) => proof === undefined) > 1
}
