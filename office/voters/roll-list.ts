/** Reads a registrar's own list of voters and the registers of a roll, and compares the roll with them. */
import { exchangeIn } from '../../election/any/index.ts'
import type { RollEntry } from '../../election/index.ts'
import type { ElectionRecord } from '../../ledger/index.ts'
import type { Desk } from '../desk.ts'
import { usageError } from '../error.ts'
import { type ComparedVoter, compareNumbers, comparePeople, quotedNames } from './compare.ts'
import { warnIfNotNoted } from './fixed-registers.ts'
import { type Registered, readRegister } from './register.ts'
import type { VoterOptions } from './voter-list.ts'
import { votersIn } from './voters-in.ts'

/** The files with which a registrar compares a roll. */
export interface ListOptions extends VoterOptions {
  /** The registrar's own list of voters. */
  readonly voters?: string
  /** The files that say who has which credential of the roll. Without them, only numbers and weights are compared. */
  readonly register?: readonly string[]
}

/** What was compared with the list of voters. */
export interface Comparison {
  readonly compared: 'nothing' | 'numbers' | 'people'
  /** The voters on the roll, if the people were compared. */
  readonly people: readonly ComparedVoter[]
  /** The content of each register. */
  readonly registers: readonly (readonly Registered[])[]
}

/** Compares as much as the options allow, and throws if something differs. `record` is the roll's election, if it is known. With the `key` of a signer, warns if the registers cannot be noted. */
export async function compareWithList(
  { file, entries }: { readonly file: string; readonly entries: readonly RollEntry[] },
  record: ElectionRecord | undefined,
  options: ListOptions & { readonly key?: string },
  desk: Desk,
): Promise<Comparison> {
  const { voters: path, register: files = [] } = options
  if (path === undefined && files.length > 0)
    throw usageError('--register needs your own list of voters to compare it with: add --voters FILE')
  if (path === undefined) return { compared: 'nothing', people: [], registers: [] }
  const { voters } = await votersIn(path, options, desk)
  if (files.length === 0) {
    compareNumbers(file, entries, path, voters)
    return { compared: 'numbers', people: [], registers: [] }
  }
  const registers: (readonly Registered[])[] = []
  for (const one of files) registers.push(await readRegister(record?.draft.uuid ?? '', one))
  const exchange = record && exchangeIn(record.draft.questions)
  const { voters: people, withoutTicket } = comparePeople(entries, registers.flat(), voters, exchange)
  if (withoutTicket.length > 0)
    desk.warn(
      `${withoutTicket.length} voters of this weight have no ticket for this exchange: ${quotedNames(withoutTicket)}. Make sure that they are in another group, or did not enrol.`,
    )
  if (options.key !== undefined && record !== undefined) await warnIfNotNoted(options.key, record, desk)
  return { compared: 'people', people, registers }
}
