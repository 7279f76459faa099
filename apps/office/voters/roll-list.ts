/** Compares a roll with a registrar's own list of voters and with the roll's registers. */

import type { Client } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { rollDigest, rollEntries } from '../../../core/election/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import type { ElectionRecord } from '../../../core/ledger/index.ts'
import { OfficeError, usageError } from '../error.ts'
import {
  noteHolders,
  otherExchanges,
  requireOneGroupEach,
  type Signer,
  splitRegisters,
} from '../exchange/groups.ts'
import { warn } from '../message.ts'
import type { Prompter } from '../prompter.ts'
import { correctedList, type OldFiles, originalRegister } from '../spares/copy.ts'
import { compareSpares, requireSpares } from '../spares/signed.ts'
import {
  type ComparedPeople,
  type ComparedVoter,
  compareNumbers,
  comparePeople,
  quotedNames,
} from './compare.ts'
import { canBeExchanged, fingerprintOf, fixRegisters, heldExchanges } from './fixed-registers.ts'
import { linesIn, type Registered, type RegisterFile, readRegisterFile } from './register.ts'
import { type RollFile, withoutSpares } from './roll.ts'
import type { SealedFor } from './seal.ts'
import { checkRegisters } from './strike.ts'
import type { VoterList, VoterOptions } from './voter-list.ts'
import { votersIn } from './voters-in.ts'

/** The files with which a registrar compares a roll. */
export interface ListOptions extends VoterOptions, Partial<OldFiles> {
  /** The path of the registrar's own list of voters. */
  readonly voters?: string
  /**
   * The paths of the registers, which say who holds each credential on the roll. Without them, only the
   * number of voters and their weights are compared.
   */
  readonly register?: readonly string[]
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
}

/** The result of a comparison with the list of voters. */
export interface Comparison {
  readonly compared: 'nothing' | 'numbers' | 'people'
  /** The voters on the roll, if `compared` is `people`. */
  readonly people: readonly ComparedVoter[]
  /** The lines of the spares in the registers. */
  readonly spares?: readonly ComparedVoter[]
  /** The lines of each register, with its spares. */
  readonly registers: readonly (readonly Registered[])[]
}

/**
 * The election or exchange that a roll belongs to. `signer` is the registrar who is about to sign, if any.
 */
export interface RollPlace {
  readonly client: Client
  readonly record: ElectionRecord
  readonly signer?: Signer
}

/** A roll, and the file that it was read from. */
interface ComparedRoll extends RollFile {
  readonly file: string
}

/**
 * Extends the options with `listed`, which holds the voters read from the `voters` file. `listed` is
 * undefined if the `voters` option is not set.
 */
export interface WithList {
  readonly listed: VoterList['voters'] | undefined
}

/**
 * Reads the list of voters and adds it to the options, so that later steps do not have to read and display
 * the list again.
 */
export async function withList<T extends ListOptions>(options: T, prompter: Prompter): Promise<T & WithList> {
  const list =
    options.voters === undefined
      ? undefined
      : await votersIn(options.voters, { ...options, isInUse: true }, prompter)
  return { ...options, listed: list?.voters }
}

/**
 * Compares a roll with the list of voters and the registers given in the options, and throws if they do not
 * match. If a registrar is signing, also saves the registers' fingerprints.
 */
export async function compareWithList(
  roll: ComparedRoll,
  place: RollPlace | undefined,
  options: ListOptions & WithList & { readonly despiteExchange?: boolean },
  prompter: Prompter,
): Promise<Comparison> {
  const { file, hash } = roll
  if (place !== undefined) requireSpares(roll, place.record, prompter)
  const list = await expectedVoters(place, options, prompter)
  const { voters: path, register: files = [], despiteExchange = false } = options
  if (path === undefined && files.length > 0)
    throw usageError('--register needs your own list of voters to compare it with: add --voters FILE')
  const mayOmit = options.missing === 'omit'
  if (mayOmit && files.length === 0)
    throw usageError('--missing omit names the voters who are left out: add --voters FILE --register FILE')
  if (path === undefined || list === undefined) return { compared: 'nothing', people: [], registers: [] }
  if (files.length === 0) {
    compareNumbers(file, withoutSpares(roll), path, list)
    return { compared: 'numbers', people: [], registers: [] }
  }
  const entries = rollEntries(withoutSpares(roll))
  if (place !== undefined) await requireNoExchanges(place, entries.length)
  const { record, signer } = place ?? {}
  const uuid = record?.draft.uuid ?? ''
  const read: RegisterFile[] = []
  for (const one of files) read.push(await readRegisterFile(uuid, one))
  const all = read.map(({ people }) => people)
  const exchange = record && exchangeIn(record.draft.questions)
  const others = place === undefined ? [] : await otherExchanges(place.client, place.record)
  const { own: registers, given } = splitRegisters(all, hash, others, list, signer)
  const spares = compareSpares(
    roll,
    read.flatMap((one) => one.spares),
  )
  const found = comparePeople(entries, registers.flat(), list, exchange, mayOmit)
  const proofs = read.map((one) => one.proven())
  const own = proofs.filter((_, i) => registers.includes(all[i]!))
  const isOpen = !exchange && !record?.roll
  for (const [i, people] of all.entries())
    if (registers.includes(people))
      requireOwnRoll(roll, uuid, proofs[i], people.length + spares.length, isOpen)
  const people = found.voters
  const holders = exchange && {
    uuid,
    hash,
    exchange,
    people,
    tickets: entries.map(({ credential }) => toHex(credential)),
  }
  const groups = { others, given, list, signer, despiteExchange }
  const comparedRolls = holders === undefined ? [] : await requireOneGroupEach(holders, groups, prompter)
  warnOfGaps(found, prompter)
  if (options.unproven !== 'trust')
    await judgeUnproven(
      files.filter((_, i) => proofs[i] === undefined),
      options,
      signer !== undefined,
      prompter,
    )
  if (isOpen) await judgeParts(own, signer !== undefined, prompter)
  const whole = read.filter((one) => registers.includes(one.people)).map(linesIn)
  if (signer !== undefined && record !== undefined) {
    if (record.roll === undefined) await requireConsent(found, prompter)
    const fingerprints = whole.map((register) => fingerprintOf(register, signer.signingKey))
    await fixRegisters(signer.key, record, hash, fingerprints, prompter)
    if (holders !== undefined) await noteHolders(signer, holders, comparedRolls)
  }
  return { compared: 'people', people, spares, registers: whole }
}

/** Returns the registrar's list; for a corrected copy, after the changes of the cancelled election. */
async function expectedVoters(
  place: RollPlace | undefined,
  options: ListOptions & WithList,
  prompter: Prompter,
): Promise<WithList['listed']> {
  const { listed, oldRegister } = options
  if (oldRegister === undefined) return listed
  if (place === undefined || listed === undefined)
    throw usageError('--old-register needs the election and your list of voters (--voters)')
  const { client, record, signer } = place
  const book = await originalRegister(client, record, { oldRegister })
  const { draft, roll } = book.elections[0]!.record
  if (roll === undefined)
    throw usageError(
      `${draft.uuid} accepted no roll, so leave out --old-register. ` +
        'For a ballot paper, give a list with only the voters of that paper',
    )
  if (signer !== undefined) {
    // The old register says who was removed, so a later one could take any voter off the list.
    const original = await client.election(draft.uuid)
    const files = { key: signer.key, register: [oldRegister] }
    const advice = 'so nothing was signed. Give that one'
    for (const doubt of await checkRegisters(place, original, signer.signingKey, files, advice))
      prompter.warn(`${oldRegister}: ${doubt}`)
  }
  return correctedList(listed, book, prompter)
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
    throw new OfficeError(
      'register-unfit',
      `the register was made for election ${sealed?.uuid}, so its codes cannot vote in ${uuid}. ` +
        'Ask for new codes',
    )
  if (!comparesForm || lines !== roll.voters || sealed?.roll === undefined) return
  if (sealed.isWeighted !== roll.isWeighted || sealed.roll !== rollDigest(rollEntries(roll)))
    throw new OfficeError(
      'register-unfit',
      `${roll.file} is a changed copy of the roll that the register was made for. ` +
        'Take roll.json from the registrar who made the codes',
    )
}

/**
 * Warns if a sealed register covers only part of a roll, unless the rest of the roll comes from voters' own
 * entries. If `signs` is set, also asks whether to go on.
 */
async function judgeParts(
  proofs: readonly (Partial<SealedFor> | undefined)[],
  signs: boolean,
  prompter: Prompter,
): Promise<void> {
  const sealed = proofs.filter((proof) => proof?.roll !== undefined)
  const unproven = proofs.filter((proof) => proof === undefined)
  if (sealed.length === 0 || sealed.length + unproven.length === 1) return
  warn(prompter, (t) => t.partlySealed)
  if (signs && !(await prompter.confirms(['You are about to sign a roll that was put together from parts.'])))
    throw new OfficeError('not-confirmed', 'nothing was signed. Ask the registrar who made the codes')
}

/**
 * Warns about registers without a valid seal, because anybody could have written them. Asks for confirmation
 * before a registrar signs a roll that was checked against such a register.
 */
async function judgeUnproven(
  files: readonly string[],
  { unproven }: ListOptions,
  signs: boolean,
  prompter: Prompter,
): Promise<void> {
  if (files.length === 0) return
  if (unproven === 'refuse') throw new OfficeError('register-unproven', 'the register has no valid seal')
  for (const file of files) warn(prompter, (t) => t.unsealed({ file }))
  if (signs && !(await prompter.confirms(['You are about to rely on a register without a valid seal.'])))
    throw new OfficeError(
      'not-confirmed',
      'nothing was signed. Ask for the register as it was made with the codes',
    )
}

/**
 * Fails if the roll comes from exchanges. An exchange hides which voter owns which credential, so any
 * register for such a roll must be forged.
 */
async function requireNoExchanges({ client, record: { draft } }: RollPlace, voters: number): Promise<void> {
  const exchanges = await client.exchanges(await client.election(draft.uuid))
  if (!canBeExchanged(heldExchanges(exchanges), voters)) return
  throw new OfficeError(
    'register-unfit',
    `election ${draft.uuid} has exchanges, so no register can say whose credential is whose. ` +
      'Leave out --register. If another registrar sent you a register of this roll, tell the others',
  )
}

/**
 * Asks for confirmation before a registrar signs a roll that leaves out some voters, because an accepted roll
 * cannot be changed.
 */
async function requireConsent({ withoutTicket, omitted }: ComparedPeople, prompter: Prompter): Promise<void> {
  const what = 'You are about to sign a roll without these voters. Nobody can add them once it is accepted.'
  if (omitted.length + withoutTicket.length === 0) return
  if (await (omitted.length > 0 ? prompter.agrees(what) : prompter.confirms([what]))) return
  throw new OfficeError(
    'not-confirmed',
    'nothing was signed. Compare the roll with entries or evidence that you have collected yourself; ' +
      'to sign without being asked, add --yes',
  )
}

/**
 * Warns about voters without a ticket or credential. Also warns about voter numbers and e-mail addresses that
 * are in the register but not in the list of voters.
 */
function warnOfGaps({ withoutTicket, omitted, aliased }: ComparedPeople, prompter: Prompter): void {
  if (withoutTicket.length > 0)
    warn(prompter, (t) => t.withoutTicket({ count: withoutTicket.length, names: quotedNames(withoutTicket) }))
  // Name every omitted voter. If the warning were cut short, the roll's author could hide an omission in the
  // part that is not shown.
  if (omitted.length > 0)
    warn(prompter, (t) =>
      t.omitted({ count: omitted.length, names: omitted.map((name) => `"${name}"`).join(', ') }),
    )
  if (aliased.length > 0)
    warn(prompter, (t) => t.aliased({ count: aliased.length, names: quotedNames(aliased) }))
}
