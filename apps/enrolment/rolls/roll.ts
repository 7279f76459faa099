/**
 * Makes the rolls from the evidence of all enrolment servers. Also writes the registers, which say who owns
 * each credential or ticket on a roll.
 */

import { join } from 'node:path'
import { votesText } from '../../../client/format/votes.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { indexBy } from '../../../core/base/collections.ts'
import {
  collect,
  compact,
  countDistinct,
  countWhere,
  sortBy,
  unique,
  without,
} from '../../../core/base/lists.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import type { RollEntry } from '../../../core/election/types.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import { makePrivateDirectory, requireFree } from '../../office/base/files/read-write.ts'
import { writeTable } from '../../office/base/files/spreadsheet.ts'
import type { TableFormat } from '../../office/base/files/table-format.ts'
import { nameColumns } from '../../office/importing/tables/mapping.ts'
import { saveMapping } from '../../office/importing/tables/mapping-file.ts'
import { scaleOf } from '../../office/importing/voters/scale.ts'
import type { VoterList } from '../../office/importing/voters/voter-list.ts'
import { mappingBeside } from '../../office/importing/voters/voters-file.ts'
import { writeRoll } from '../../office/register/codes/credentials.ts'
import { warnOfWeights } from '../../office/register/codes/roll.ts'
import { formHash } from '../../office/register/codes/roll-forms.ts'
import type { WeightReport } from '../../office/register/codes/weight-report.ts'
import { packRegisters, REGISTERS_FILE } from '../../office/register/rolls/series/registers.ts'
import type { IndexedVoter } from '../entries/people.ts'
import { indexExchanges } from '../entries/terms.ts'
import { checkCompleteness } from '../evidence/completeness.ts'
import type { VerifiedEntry } from '../evidence/conflicts.ts'
import { writeLoneBallots } from '../evidence/lone-ballots.ts'
import {
  type Enrollee,
  type MergedChoices,
  type MergedEvidence,
  type MergeWarning,
  mergeChoices,
} from '../evidence/merge.ts'
import { isFinal } from '../evidence/versions.ts'
import { KEY_NOTES_MAX } from '../limits.ts'
import { withAcceptedRolls } from './accepted.ts'

export interface MakeRollOptions {
  readonly list: VoterList
  /** The directory into which the rolls and registers are written. */
  readonly out: string
  readonly format?: TableFormat
  /**
   * Public keys of the election's registrars in hexadecimal, if the caller has read them from the network.
   */
  readonly registrars?: readonly string[]
  /**
   * Returns the name of the registrar with this key. Set if the caller has read the names from the network.
   */
  readonly registrarName?: (key: string) => string
  /** The hashes of accepted rolls in hexadecimal, by the ids (UUID) of their elections. See `accepted.ts`. */
  readonly accepted?: ReadonlyMap<string, string>
  /** Additional signed evidence files. An accepted roll might have been built from them. */
  readonly otherFiles?: readonly string[]
  /** Whether the caller itself keeps a registrar from signing the rolls of early files. */
  readonly isPreview?: boolean
}

export interface WrittenEnrolmentRoll {
  /** Whether the roll is for a reserve exchange, which is used only if the first exchange is abandoned. */
  readonly isReserve: boolean
  /** The id (UUID) of the roll's election or exchange. */
  readonly election: string
  readonly voters: number
  readonly roll: string
  readonly register: string
}

export interface MadeRolls {
  readonly election: string
  readonly electionName: string
  readonly isExchange: boolean
  readonly desks: readonly string[]
  readonly enrolled: number
  /** The number of people who get their credential or ticket by letter. */
  readonly byLetter: number
  readonly eligible: number
  /** For ballot papers, the first is the roll of all voters, which is never published. */
  readonly rolls: readonly WrittenEnrolmentRoll[]
  /** For ballot papers: their names, and the path of the file with all rolls and registers. */
  readonly papers?: {
    readonly names: readonly string[]
    readonly hasChoice: boolean
    readonly registers: string
  }
  /** Exchanges for which nobody has a ticket. */
  readonly empty: readonly string[]
  /**
   * The path of the file that lists the people who are not on any roll. Undefined if everybody is on a roll.
   */
  readonly missing?: string
  /**
   * The path of a file with ballots that at most half of the enrolment servers hold. The registrar's own
   * server must submit them (`lone-ballots.ts`). Undefined if there are no such ballots.
   */
  readonly ballots?: string
  readonly faults: readonly MergeWarning[]
  /** A report on how the voters' weights can reveal their votes. Missing if the election has an exchange. */
  readonly weights?: WeightReport
}

/** Merges the evidence in `files`, and writes a roll for the election, or one for each of its exchanges. */
export async function makeEnrolledRolls(
  files: readonly string[],
  options: MakeRollOptions,
  reporter: Reporter,
  loadLetters?: (merged: MergedEvidence) => Promise<readonly LetterRoll[]>,
): Promise<MadeRolls> {
  const { list, out, accepted = new Map(), format = 'csv' } = options
  const reportProgress = throttleProgress(reporter)
  const choices = await mergeChoices(files, options.otherFiles ?? [], list, {
    ...options,
    onEntry: (done) => reportProgress(() => `entries: ${done} verified`),
  })

  const exchanges = indexExchanges(choices.merged.terms)
  const isExchange = exchanges.size > 0
  const isWeighted = list.isWeighted && !isExchange
  // On the roll of an exchange, every entry has weight 1. All voters of one exchange have the same real
  // weight, which their credentials get after the exchange.
  const entriesOf = (enrollees: readonly Enrollee[]): readonly RollEntry[] =>
    enrollees.map(({ person, credential }) => ({ credential, weight: isExchange ? 1n : person.weight }))

  const acceptedHash = isExchange ? undefined : accepted.values().next().value
  const merged = withAcceptedRolls(choices, accepted, (roll) =>
    formHash(publicCredentialsJson(entriesOf(roll), isWeighted), acceptedHash),
  )
  const { terms, people, enrolled, desks: servers, electionName } = merged
  const faults = withFewKeyNotes(merged.faults)
  const { series } = terms
  if (!options.isPreview) requireFinalChoices(merged)
  warnOfFiles(merged, reporter)

  if ([...merged.rolls.values()].every((roll) => roll.length === 0)) {
    const reasons = faults.length === 0 ? '' : `: ${faults.map(({ detail }) => detail).join('; ')}`
    throw new Refusal('nobody-enrolled', say.evidence.nobody({ reasons }))
  }

  const letters = (await loadLetters?.(merged)) ?? []
  const allRolls = [...merged.rolls].map(([uuid, enrollees]) => {
    const rollLetters = letters.filter(({ election }) => election === uuid)
    return {
      election: uuid,
      enrollees: [...enrollees, ...rollLetters.flatMap((letter) => letter.people)],
      unnamed: rollLetters.flatMap((letter) => letter.unnamed),
      owners: collect(rollLetters, (letter) => letter.owners),
    }
  })
  const rolls = allRolls.filter(({ enrollees, unnamed }) => series || enrollees.length + unnamed.length > 0)

  await makePrivateDirectory(out)
  const directoryOf = (uuid: string): string => (uuid === terms.election ? out : join(out, uuid))
  for (const { election } of rolls) await requireFree(join(directoryOf(election), 'roll.json'))

  const written: WrittenEnrolmentRoll[] = []
  for (const { election, enrollees, unnamed, owners } of rolls) {
    const directory = directoryOf(election)
    const entries = [
      ...entriesOf(enrollees),
      ...unnamed.map(({ credential }) => ({ credential, weight: 1n })),
    ]
    const roll = await writeRoll(directory, entries, isWeighted, list.weightScale)
    const register = join(directory, `register.${format}`)
    await writeRegister(register, [...enrollees, ...owners])
    warnOfUnnamed(election, unnamed.length - owners.length, reporter)
    const isReserve = exchanges.get(election)?.isReserve === true
    written.push({ election, isReserve, voters: entries.length, roll, register })
  }

  const counted = series ? rolls.slice(0, 1) : rolls
  const voters = counted.flatMap(({ enrollees }) => enrollees.map(({ person }) => person))
  const absent = without(people.all, new Set(voters))
  const missing = join(out, `missing.${format}`)
  if (absent.length > 0) await writeMissing(missing, absent, list)
  const registers = join(out, REGISTERS_FILE)
  if (series)
    await packRegisters(
      registers,
      indexBy(written, ({ election }) => election),
    )

  return {
    election: terms.election,
    electionName,
    isExchange,
    desks: servers,
    enrolled,
    ...(await withLoneBallots(choices, merged.acceptedEntries, out, faults)),
    eligible: people.all.length,
    rolls: written,
    ...(series && {
      papers: {
        names: series.papers,
        hasChoice: choicesIn(series).length > 0,
        registers,
      },
    }),
    empty: without(allRolls, rolls).map(({ election }) => election),
    byLetter: countDistinct(
      letters.flatMap((letter) => letter.people),
      ({ person }) => person.place,
    ),
    ...(absent.length > 0 && { missing }),
    ...(!isExchange && { weights: warnOfWeights(voters, reporter) }),
  }
}

/**
 * Writes a file with the ballots that at most half of the enrolment servers hold, and adds a note about them
 * to `faults`. Writes nothing if there are no such ballots.
 */
async function withLoneBallots(
  choices: MergedChoices,
  accepted: readonly VerifiedEntry[],
  out: string,
  faults: readonly MergeWarning[],
): Promise<Pick<MadeRolls, 'ballots' | 'faults'>> {
  const lone = choices.lone(accepted)
  if (lone.length === 0) return { faults }

  const people = unique(lone.map(({ person }) => person)).map(({ name }) => name)
  const detail =
    'too few servers have their ballots for the exchange, so they may get no credential. ' +
    'Before you sign, copy ballots.json, which psephos enrolment roll writes, ' +
    'into the data directory of your server, and restart the server'
  return {
    ballots: await writeLoneBallots(out, await choices.ballots(lone)),
    faults: [...faults, { code: 'ballots-needed', detail, people }],
  }
}

function warnOfFiles({ terms, desks: servers, given }: MergedEvidence, reporter: Reporter): void {
  if (2 * servers.length <= terms.audiences.length)
    reporter.warn(
      `The election has ${terms.audiences.length} enrolment servers, ` +
        `but the files of only ${servers.length} count. ` +
        'A cheating server could decide the roll: get the other files before you publish or sign it.',
    )
  for (const warning of checkCompleteness(given, terms, Date.now())) reporter.warn(warning)
}

function warnOfUnnamed(reserve: string, count: number, reporter: Reporter): void {
  if (count > 0)
    reporter.warn(
      `The register of exchange ${reserve}, which is in reserve, lacks ${count} of the voters with ` +
        'letters. If it is held, they cannot be struck off by name, and could also vote on paper. ' +
        'Ask for reserve-register.csv of the letters; letters of earlier releases have none.',
    )
}

async function writeRegister(path: string, enrollees: readonly Enrollee[]): Promise<void> {
  const rows = sortBy(enrollees, ({ person }) => person.place).map(
    ({ person: { name, id = '', email = '' }, credential }) => [name, toHex(credential), id, email],
  )
  await writeTable(path, ['name', 'credential', 'number', 'email'], rows, 0o600)
}

/**
 * Writes a file of the people who are not on any roll. It keeps all their columns from the list of voters, so
 * that letters can be made from it.
 */
async function writeMissing(
  path: string,
  absent: readonly IndexedVoter[],
  { otherColumns, isWeighted, address, paperColumns }: VoterList,
): Promise<void> {
  const rows = absent.map(({ name, weight, weightScale, id = '', email = '', others = [] }) =>
    compact([name, isWeighted && votesText(weight, weightScale), id, email, ...others]),
  )
  const heading = compact(['name', isWeighted && 'weight', 'number', 'email', ...otherColumns])
  await writeTable(path, heading, rows, 0o600)

  const printed = Object.entries({ ...address, papers: paperColumns }).map(
    ([role, names]) => [role, names.map((name) => heading.lastIndexOf(name))] as const,
  )
  const roles = {
    name: [0],
    weight: isWeighted ? [1] : [],
    id: [heading.indexOf('number')],
    email: [heading.indexOf('email')],
    ...Object.fromEntries(printed),
  }
  await saveMapping(mappingBeside(path), {
    headingRow: 1,
    ...(scaleOf(absent) > 1n && { decimalSign: '.' }),
    skippedRows: [],
    headings: heading,
    columns: nameColumns(roles, heading),
  })
}

/**
 * Keeps the first `KEY_NOTES_MAX` notes that say that two people have the same key. Combines the remaining
 * ones into a single note that lists each pair of people.
 */
export function withFewKeyNotes(faults: readonly MergeWarning[]): readonly MergeWarning[] {
  const further = new Set(faults.filter(({ code }) => code === 'key-shared').slice(KEY_NOTES_MAX))
  const [first] = further
  if (first === undefined) return faults

  const detail = `${first.detail}. This holds for each of these pairs`
  const people = [...further].map((fault) => fault.people.join(' / '))
  return [...without(faults, further), { ...first, detail, people }]
}

/** Fails if voters can still change their choice, or if a single server could decide it. */
function requireFinalChoices({ terms, given }: MergedEvidence): void {
  if (choicesIn(terms.series).length === 0 || 2 * countWhere(given, isFinal) > terms.audiences.length) return
  throw new Refusal('evidence-older', say.evidence.early)
}

/** The voters of one roll who get their credential or ticket by letter. */
export interface LetterRoll {
  /** The id (UUID) of the election or exchange. */
  readonly election: string
  readonly people: readonly Enrollee[]
  /**
   * Roll entries whose owners are not named. These are tickets for a reserve exchange, whose directory has no
   * register.
   */
  readonly unnamed: readonly RollEntry[]
  /**
   * The owners of the `unnamed` entries. Set if the first exchange's directory has `reserve-register.csv`.
   */
  readonly owners?: readonly Enrollee[]
}
