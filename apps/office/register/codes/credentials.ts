/**
 * Makes the voters' private credentials and the public roll. The private files have mode 0600, and are in a
 * directory with mode 0700:
 * - `credentials.csv` lists each voter's name, credential and weight. With `--page`, it also has a link that
 *   opens the voters' page with that credential.
 * - `spare-codes.csv` has the spare codes, if there are any, and the codes that a copy keeps for proxies.
 * - `return-secret.json` has the secret of the check numbers, if the election has return codes.
 * - `mapping.json` says how the list of voters was read.
 * - `voters/` has one file per voter, which contains only the credential.
 * - `register.csv` says which voter has which public credential. Nobody can vote with this file. Registrars
 *   need it to strike off voters who vote on paper.
 *
 * `roll.json` is public. It is sorted, so its order does not reveal which credential belongs to which voter.
 */

import { join } from 'node:path'
import { letterLink } from '../../../../client/voting/letter-link.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { sumBigInts } from '../../../../core/base/collections.ts'
import { compact, countWhere, indexesWhere } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { isUuid } from '../../../../core/election/setup/election.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import { compareCredentials } from '../../../../core/election/voters/credential-order.ts'
import { publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { rollDigest } from '../../../../core/election/voters/seal.ts'
import { collectAfterLargeCount } from '../../../../node/system/process/garbage-collection.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { type Reporter, throttleProgress } from '../../base/diagnostics/reporter.ts'
import { fileName, makePrivateDirectory, writeNewFile } from '../../base/files/read-write.ts'
import { writeTable } from '../../base/files/spreadsheet.ts'
import type { TableFormat } from '../../base/files/table-format.ts'
import { LETTERS_MAX } from '../../base/limits.ts'
import { kindOf } from '../../importing/tables/headings.ts'
import { saveMapping } from '../../importing/tables/mapping-file.ts'
import { MAPPING_FILE, type VoterMapping } from '../../importing/voters/mapping.ts'
import { ownVotes, scaleOf } from '../../importing/voters/scale.ts'
import type { ListedVoter, VoterList } from '../../importing/voters/voter-list.ts'
import type { VoterFileOptions } from '../../importing/voters/voters-file.ts'
import type { SigningKey } from '../../network/session.ts'
import { HISTORY_COLUMN, historyCell, type TracedPerson } from './history.ts'
import {
  type IssueTask,
  issueHere,
  issueOnThreads,
  type NewCredentials,
  pointAt,
  pointsFor,
} from './issue.ts'
import { writeReturnSecret } from './return-secret.ts'
import { warnOfWeights } from './roll.ts'
import { rollText } from './roll-forms.ts'
import { SEAL_COLUMN, sealCell, sealedLine } from './seal.ts'
import { findMeetingOf } from './shared-codes.ts'
import { countUsualSpares, isPerson, newSpares, SPARE_CODES_FILE } from './spare-lines.ts'
import { readPages } from './voters-page.ts'
import type { WantedSpares } from './wanted-spares.ts'
import { type WeightReport, weightsOf } from './weight-report.ts'

export interface CredentialsOptions extends VoterFileOptions {
  /** The path of the list of voters. */
  readonly voters: string
  readonly election: string
  /** The id of the reserve exchange, which gets a roll made from the same private credentials. */
  readonly reserve?: string
  /** The directory into which the files are written. */
  readonly out: string
  /** The file format of the tables that contain voters' names. */
  readonly format?: TableFormat
  /** The addresses of the voters' page. The voting links in the credentials file use the first address. */
  readonly page?: readonly string[]
  /** Whether to write only the tables, and no separate file for each voter in `voters/`. */
  readonly listOnly?: boolean
  /** Whether the directories of ballot papers get no copies of the codes. */
  readonly storesCodesOnce?: boolean
  /** The number of spare codes to make. */
  readonly spares?: WantedSpares
  /** Whether the election has return codes. Its codes then go out only in printed letters. */
  readonly returnCodes?: boolean | undefined
  /** The printer's key, with which the secret of the return codes is encrypted. Without it, that file is plain. */
  readonly encryptsWith?: SigningKey | undefined
}

/** Returns the link that opens the voters' page with this private credential. */
type LinkOf = (credential: string) => string

/** The voters on a list, and the headings of the list's extra columns. */
export interface VoterTable extends Partial<Pick<VoterList, 'address' | 'paperColumns'>> {
  readonly mapping?: VoterMapping
  readonly voters: readonly (ListedVoter & TracedPerson)[]
  readonly isWeighted: boolean
  /** The headings of the columns with voter numbers and e-mail addresses. */
  readonly headings: { readonly id?: string; readonly email?: string }
  readonly otherColumns: readonly string[]
}

/** A voter and the credential made for that voter. */
export interface IssuedCredential extends ListedVoter {
  readonly credential: string
  readonly entry: RollEntry
}

/** Paths of the private files. */
export interface IssuedFiles {
  /** The list of all private credentials. */
  readonly credentials: string
  /** The list of voters and their public credentials. */
  readonly register: string
  /** The register of the reserve exchange, where the same voters have different tickets. */
  readonly reserveRegister?: string
  /** The directory with one file per voter. Undefined if `listOnly` is set or there are too many voters. */
  readonly letters?: string
}

/** The number of entries between two progress messages. */
export const PROGRESS_EVERY = 5000

/** Writes the voters' credentials and the roll. */
export async function generateCredentials(
  table: VoterTable,
  options: CredentialsOptions,
  reporter: Reporter,
): Promise<{
  readonly voters: number
  readonly spares: number
  readonly totalWeight: bigint
  readonly isWeighted: boolean
  readonly roll: string
  readonly reserveRoll?: string
  readonly files: IssuedFiles
  readonly weights: WeightReport
}> {
  const { election: uuid, reserve, out } = options
  for (const id of [uuid, reserve]) if (id !== undefined) requireUuid(id)
  const linkOf = linksFor(options)
  const { voters, isWeighted } = table
  if (reserve !== undefined && options.spares)
    throw new Refusal('usage', say.register.exchangeSpares, 'omit-setting', { setting: 'spares' })

  const lines = [...voters, ...sparesFor(voters, options, reporter)]
  const made = await issueWithProgress(uuid, lines, reporter)
  const inReserve = reserve === undefined ? undefined : pointsFor(reserve, made.credentials)
  const { roll, ...files } = await writeCodeSet(out, { ...table, voters: lines }, made, {
    ...options,
    linkOf,
    inReserve,
  })
  const reserveRoll =
    inReserve &&
    (await writeRoll(join(out, 'reserve'), entriesOf(voters, inReserve), isWeighted, scaleOf(voters)))

  return {
    voters: voters.length,
    spares: lines.length - voters.length,
    totalWeight: sumBigInts(weightsOf(voters)),
    isWeighted,
    roll,
    files,
    ...present({ reserveRoll }),
    weights: warnOfWeights(voters, reporter),
  }
}

/** Makes the lines of the spares, and warns if some voters' codes cannot be replaced. */
export function sparesFor(
  voters: readonly ListedVoter[],
  { election, spares: wanted }: { readonly election: string; readonly spares?: WantedSpares },
  reporter: Reporter,
): readonly ListedVoter[] {
  if (!voters.every(isPerson)) throw new Refusal('usage', say.register.hasSpareLines)
  const spares = newSpares(
    voters,
    wanted === 'usual' ? countUsualSpares(voters, findMeetingOf(election) !== undefined) : wanted,
  )

  const weights = new Set(weightsOf(spares))
  const count = spares.length === 0 ? 0 : countWhere(voters, ({ weight }) => !weights.has(weight))
  if (count > 0) warn(reporter, say.spares.uncovered({ count }))
  return spares
}

/**
 * Writes the private files and the roll. The table has the voters, then those with a proxy, then the spares.
 * The joint set of several ballot papers (`isJoint`) gets no secret for return codes, because each paper has its own.
 */
export async function writeCodeSet(
  directory: string,
  table: VoterTable,
  made: NewCredentials,
  options: Parameters<typeof writeIssued>[3] &
    Pick<CredentialsOptions, 'election' | 'returnCodes' | 'encryptsWith'> & { readonly isJoint?: boolean },
): Promise<IssuedFiles & { readonly roll: string }> {
  const { election, returnCodes, encryptsWith } = options
  // A voter who gets only a link or a file would have no check numbers to compare.
  const forLetters = returnCodes && { listOnly: true, linkOf: undefined }
  const files = await writeIssued(directory, table, made, { ...options, ...forLetters })
  if (returnCodes && !options.isJoint) await writeReturnSecret(directory, election, encryptsWith)

  const entries = entriesOf(table.voters, made)
  const spares = new Set(entries.slice(countWhere(table.voters, isPerson)))
  const first = countWhere(table.voters, hasOwnCode)
  const rows = table.voters.slice(first).map(({ name }, i) => [name, made.credentials[first + i]!])
  if (rows.length > 0 && !options.omitsCodes)
    await writeTable(join(directory, SPARE_CODES_FILE), ['name', 'credential'], rows, 0o600)
  const sorted = spares.size > 0 ? entries.toSorted(byCredential) : []
  const indexes = indexesWhere(sorted, (entry) => spares.has(entry))
  return {
    ...files,
    roll: await writeRoll(directory, entries, table.isWeighted, scaleOf(table.voters), indexes),
  }
}

/** Whether a line's code may go to the person of that line. */
export function hasOwnCode(line: TracedPerson): boolean {
  return isPerson(line) && line.history?.letter !== 'proxy'
}

/**
 * Validates the address of the voters' page, and returns a function that makes voting links. Returns
 * undefined if no page is given.
 */
export function linksFor({ page, election }: CredentialsOptions): LinkOf | undefined {
  if (page === undefined) return undefined
  const { link } = readPages(page)
  return (credential) => letterLink(link, election, credential)
}

/**
 * Returns the parts of a list that are needed to write the credential files. Drops the raw cells, which use a
 * lot of memory.
 */
export function tableOf({
  voters,
  isWeighted,
  otherColumns,
  address,
  paperColumns,
  layout,
}: VoterList): VoterTable {
  // A register travels alone, and every release finds these columns by the first heading of their kind. So
  // write such a heading, if need be above an empty column that shields another one from being mistaken.
  const headingOf = (kind: 'id' | 'email'): string | undefined => {
    const column = layout.columns[kind]
    if (column === undefined)
      return otherColumns.some((heading) => kindOf(heading) === kind) ? kind : undefined
    return kindOf(layout.headings[column]!) === kind ? layout.headings[column] : kind
  }

  const headings = present({ id: headingOf('id'), email: headingOf('email') })
  return { voters, isWeighted, headings, otherColumns, address, paperColumns, mapping: layout.mapping }
}

/** Makes a credential for each voter, and shows the progress. */
export async function issueWithProgress(
  uuid: string,
  { length: count }: readonly ListedVoter[],
  reporter: Reporter,
  { kind = 'credentials', among }: Pick<IssueTask, 'among'> & { readonly kind?: string } = {},
): Promise<NewCredentials> {
  // Free the list's cells before the threads need their own memory.
  await collectAfterLargeCount(count)
  const reportProgress = throttleProgress(reporter)
  return issueOnThreads(
    { uuid, count, among },
    (done) => reportProgress(() => `${kind}: ${done} of ${count}`),
    reporter.signal(),
  )
}

/** Makes a credential for each voter. */
export function issueCredentials(uuid: string, voters: readonly ListedVoter[]): readonly IssuedCredential[] {
  const made = issueHere({ uuid, count: voters.length })
  return entriesOf(voters, made).map((entry, i) => ({
    ...voters[i]!,
    credential: made.credentials[i]!,
    entry,
  }))
}

/** Returns the entries of the roll for new credentials, in the order of the voters. */
export function entriesOf(voters: readonly ListedVoter[], { points }: NewCredentials): readonly RollEntry[] {
  return voters.map(({ weight }, i) => ({ credential: pointAt(points, i), weight }))
}

/** Throws a usage error unless the text has the format of an election's uuid. */
export function requireUuid(uuid: string): void {
  if (!isUuid(uuid)) throw new Refusal('usage', say.register.noUuid({ uuid }))
}

/** Writes the public roll into a directory, and returns the path of the file. */
export async function writeRoll(
  directory: string,
  entries: readonly RollEntry[],
  isWeighted: boolean,
  weightScale = 1n,
  spares: readonly number[] = [],
): Promise<string> {
  await makePrivateDirectory(directory)
  const roll = join(directory, 'roll.json')
  await writeNewFile(roll, rollText(publicCredentialsJson(entries, isWeighted), spares, weightScale), 0o644)
  return roll
}

/**
 * Writes the private credentials and the register into a directory, in files that only their owner can read.
 * Extra columns from the list of voters are appended to the credentials file.
 */
export async function writeIssued(
  directory: string,
  { voters, isWeighted, headings, otherColumns, mapping, address = {} }: VoterTable,
  made: NewCredentials,
  {
    format = 'csv',
    linkOf,
    listOnly,
    omitsCodes,
    inReserve,
    election,
    reserve,
  }: Pick<CredentialsOptions, 'format' | 'listOnly'> & {
    /** The uuid of the election or exchange. If omitted, the register gets no seal (see `seal.ts`). */
    readonly election?: string
    readonly reserve?: string | undefined
    /** Whether the private credentials are left out, because the parent directory has them. */
    readonly omitsCodes?: boolean | undefined
    readonly linkOf?: LinkOf | undefined
    readonly inReserve?: NewCredentials | undefined
  } = {},
): Promise<IssuedFiles> {
  const { credentials } = made
  const owners = voters.filter(hasOwnCode)
  await makePrivateDirectory(directory)
  const kinds = (['id', 'email'] as const).filter((kind) => headings[kind] !== undefined)
  const personalHeadings = kinds.map((kind) => headings[kind]!)
  const personal = (voter: ListedVoter): readonly string[] => kinds.map((kind) => voter[kind] ?? '')
  const write = async (
    name: string,
    lines: readonly ListedVoter[],
    heading: readonly string[],
    rowOf: (voter: ListedVoter & TracedPerson, i: number) => readonly string[],
  ): Promise<string> => {
    const path = join(directory, `${name}.${format}`)
    // An iterator, so that the rows are never all in memory.
    await writeTable(path, heading, lines.values().map(rowOf), 0o600)
    return path
  }

  const fixedHeadings = compact([
    'name',
    'credential',
    isWeighted && 'weight',
    linkOf && 'voting link',
    ...personalHeadings,
  ])
  const credentialsFile = omitsCodes
    ? join(directory, '..', `credentials.${format}`)
    : await write(
        'credentials',
        owners,
        // Letters find columns by their headings, so a copied column must not hide one of ours.
        [
          ...fixedHeadings,
          ...otherColumns.map((heading) =>
            fixedHeadings.includes(heading.toLowerCase()) ? `${heading} 2` : heading,
          ),
        ],
        (voter, i) =>
          compact([
            voter.name,
            credentials[i]!,
            isWeighted && (voter.typedWeight ?? ownVotes(voter)),
            linkOf?.(credentials[i]!),
            ...personal(voter),
            ...(voter.others ?? []),
          ]),
      )

  const writeRegister = (name: string, codes: NewCredentials, uuid?: string): Promise<string> => {
    const seal = uuid === undefined ? [] : [createSealCell(uuid, { voters, headings, isWeighted }, codes)]
    const carried = voters.some(({ history }) => history) ? [HISTORY_COLUMN] : []
    return write(
      name,
      voters,
      ['name', 'credential', ...personalHeadings, ...seal.map(() => SEAL_COLUMN), ...carried],
      (voter, i) => [
        voter.name,
        toHex(pointAt(codes.points, i)),
        ...personal(voter),
        ...seal.map((cell) => (i === 0 ? cell : '')),
        ...carried.map(() => historyCell(voter)),
      ],
    )
  }

  const files = {
    credentials: credentialsFile,
    register: await writeRegister('register', made, election),
    ...(inReserve && { reserveRegister: await writeRegister('reserve-register', inReserve, reserve) }),
  }
  if (mapping) await saveMapping(join(directory, MAPPING_FILE), { ...mapping, addressHeadings: address })
  if (listOnly || voters.length > LETTERS_MAX) return files

  const letters = join(directory, 'voters')
  await makePrivateDirectory(letters)
  for (const [i, { name }] of owners.entries()) {
    const number = String(i + 1).padStart(String(owners.length).length, '0')
    await writeNewFile(join(letters, `${number}-${fileName(name)}.txt`), `${credentials[i]}\n`, 0o600)
  }
  return { ...files, letters }
}

/**
 * Computes the seal of a register (see `seal.ts`). The seal covers the voter numbers or e-mail addresses only
 * if `kindOf` recognises their column's heading. Otherwise, the code that later checks the seal could not
 * find that column.
 */
function createSealCell(
  uuid: string,
  { voters, headings, isWeighted }: Pick<VoterTable, 'voters' | 'headings' | 'isWeighted'>,
  codes: NewCredentials,
): string {
  const [hasId, hasEmail] = (['id', 'email'] as const).map((kind) => kindOf(headings[kind] ?? '') === kind)
  const lines = voters.map(({ name, id = '', email = '' }, i) =>
    sealedLine({ name, id: hasId ? id : '', email: hasEmail ? email : '' }, pointAt(codes.points, i)),
  )
  return sealCell({ uuid, isWeighted, roll: rollDigest(entriesOf(voters, codes)), lines }, codes.credentials)
}

/** Orders entries as a roll does. */
export function byCredential(a: RollEntry, b: RollEntry): number {
  return compareCredentials(a.credential, b.credential)
}
