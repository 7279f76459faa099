/** Reads the files of one count, such as an archive and a list of paper ballots. */

import { realpath, stat } from 'node:fs/promises'
import { archivedElectorate, missingVotes } from '../../../../client/archive/audit-figures.ts'
import { checkCompanion } from '../../../../client/archive/companion.ts'
import { mistakesOf } from '../../../../client/counting/explain.ts'
import { maxOf, setOf } from '../../../../core/base/collections.ts'
import {
  collect,
  compact,
  countWhere,
  includesAny,
  sortDescending,
  tabulate,
  without,
} from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { shell } from '../../../../core/base/shell.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import type { MistakeRule } from '../../../../core/election/counting/preferences.ts'
import { electorateUuid } from '../../../../core/ledger/record/poll.ts'
import { pollIdIn } from '../../../../core/ledger/record/poll-id.ts'
import { loadArchiveStatus, loadPollSize } from '../../audit/archive-status.ts'
import { sourceOfShared } from '../../audit/file-source.ts'
import { requireUnpacked, withFile } from '../../audit/named-files.ts'
import { companionNote, readCompanion } from '../../audit/sidecar-files.ts'
import { catchRejection } from '../../base/diagnostics/rejection.ts'
import { OfficeError, ofFile, usageError } from '../../base/error.ts'
import { offerEncoding } from '../../base/files/decode-text.ts'
import { readInput } from '../../base/files/read-write.ts'
import { ARCHIVE_BYTES_MAX, BALLOTS_BYTES_MAX } from '../../base/limits.ts'
import { listText } from '../../base/terminal/figures.ts'
import { isZip } from '../../importing/tables/workbook.ts'
import { findArchivedElection, isArchive } from './archive.ts'
import { isAmong } from './cells.ts'
import { applyNote } from './count-note.ts'
import { columnIndex } from './layout.ts'
import type { FileRankings, Lack } from './rankings.ts'
import { type ReadRankingsOptions, readRankings } from './read.ts'

export interface BallotLoadOptions extends ReadRankingsOptions {
  readonly mistakes?: MistakeRule
  /** The answers that are left out of the count. */
  readonly withdraw?: readonly string[]
  /** States that no candidate has withdrawn, which an archive cannot show. */
  readonly noneWithdrawn?: boolean
  /** States that there are no paper ballots, which an archive cannot show. */
  readonly noPaper?: boolean
  /** States the number of a poll's electorates, which its archives cannot show. */
  readonly electorates?: number
  /** Whether a person confirms how the files were read, and so gets the best guess of each encoding. */
  readonly isPreviewed?: boolean
}

export interface LoadedFile extends FileRankings {
  readonly file: string
  readonly isWorkbook: boolean
}

interface Input {
  readonly file: string
  readonly path: string
  readonly bytes: Uint8Array
  /** The archives that this one replaces as a corrected copy, the earliest first. */
  readonly replaces?: readonly { readonly file: string; readonly electorate: string | undefined }[]
}

/**
 * Reads files, archives first. The first one tells the readers of the others the answers, grades and
 * method.
 */
export async function loadFiles(
  files: readonly string[],
  options: BallotLoadOptions,
): Promise<readonly LoadedFile[]> {
  const opened: Input[] = []
  for (const file of files) {
    const bytes = await readInput(file, await findBytesMax(file))
    requireUnpacked(file, sourceOfShared(bytes))
    const path = await realpath(file).catch(() => file)
    if (opened.some((input) => input.path === path))
      throw usageError(`${file} is given twice, so its ballots would count twice; give it once`)
    opened.push({ file, path, bytes })
  }

  const inputs = sortDescending(await dropCorrected(opened), (item) => Number(isArchive(item.bytes)))

  const loaded: LoadedFile[] = []
  const hasOnlyArchives = inputs.every(({ bytes }) => isArchive(bytes))
  let known: BallotLoadOptions = {
    ...options,
    isInherited: !options.answers,
    hasOtherFiles: inputs.length > 1,
  }
  for (const input of inputs) {
    const { file, bytes } = input
    const isGuessed =
      options.isPreviewed && !isArchive(bytes) && !(options.encoding ?? options.mapping?.encoding)
    const encoding = isGuessed ? offerEncoding(bytes) : undefined
    const bare = ofFile(file, readRankings(bytes, { ...known, ...present({ encoding }) }))
    const read = bare.archived
      ? await addRules(input, bare, options, options.noPaper || !hasOnlyArchives)
      : addNote(file, bare, loaded[0])
    refuseSameBallots(file, read, loaded)

    const { method, grades, isUnnamed, warnings = [] } = read
    const twin = loaded.find((_, i) => Buffer.compare(inputs[i]!.bytes, bytes) === 0)
    const answers = (isUnnamed && options.answers) || read.answers
    if (answers.length !== read.answers.length || (isUnnamed && files.length > 1 && !options.answers))
      throw usageError(`${file} has ${read.answers.length} answers without names; name them with --answers`)

    const names = listText(answers.map((name) => `"${name}"`))
    const isMapped = options.mapping?.answers ?? options.mapping?.columns.answer
    loaded.push({
      ...read,
      file,
      isWorkbook: isZip(bytes),
      ...(encoding && { isDoubtful: true }),
      answers,
      account:
        read.table && !known.answers && !isMapped
          ? [
              ...read.account,
              `inferred as the answers: ${names}. To be sure, name all answers with --answers`,
            ]
          : read.account,
      warnings: twin ? [...warnings, `it equals ${twin.file}. Both are counted`] : warnings,
    })
    known = { answers, ...present({ method, grades }), ...known }
  }

  checkSheetOptions(
    countWhere(loaded, ({ table }) => table),
    options,
  )
  for (const name of [...(options.leaveOut ?? []), ...(options.copies ?? [])]) requireOneMeaning(name, loaded)
  return loaded
}

/** Returns the limit of a file's format. A pipe can be read only once, so it counts as a text. */
async function findBytesMax(file: string): Promise<number> {
  const isLarge = ((await stat(file).catch(ignoreError))?.size ?? 0) > BALLOTS_BYTES_MAX
  return isLarge && withFile(file, ({ read }) => isArchive(read(0, 16)))
    ? ARCHIVE_BYTES_MAX
    : BALLOTS_BYTES_MAX
}

/** Adds what a file's note states. Beside an archive, the archive's rules apply instead. */
function addNote(file: string, read: FileRankings, first?: FileRankings): FileRankings {
  const noted = ofFile(
    file,
    catchRejection(() => applyNote(read)),
  )
  const { elections, lacks } = noted
  return first?.archived ? { ...read, elections, lacks } : noted
}

/** Refuses a file with the ballots of an election that an earlier file has. A poll's id begins its electorates'. */
function refuseSameBallots(
  file: string,
  { elections = [] }: FileRankings,
  earlier: readonly LoadedFile[],
): void {
  const isShared = (id: string): boolean =>
    elections.some((election) => election === id || pollIdIn(election) === id || election === pollIdIn(id))
  const twin = earlier.find((earlierFile) => earlierFile.elections?.some(isShared))
  if (twin) throw usageError(`${twin.file} and ${file} have the ballots of the same election; give only one`)
}

/** Leaves out each archive that a copy among the others corrects. An export of a poll writes both. */
async function dropCorrected(inputs: readonly Input[]): Promise<readonly Input[]> {
  const archives = inputs.filter(({ bytes }) => isArchive(bytes))
  if (archives.length < 2) return inputs

  const links: {
    input: Input
    uuid: string
    corrects: string | undefined
    electorate: string | undefined
  }[] = []
  for (const input of archives) {
    const election = findArchivedElection(input.bytes)
    if (!election) continue
    const { companion } = checkCompanion(election, await readCompanion(input.file))
    const electorate = archivedElectorate(election, companion)
    links.push({ input, uuid: election.uuid, corrects: companion?.corrects, electorate })
  }

  const findOriginals = (input: Input): typeof links => {
    const chain = links.filter((link) => link.input === input)
    for (const { corrects } of chain)
      chain.push(...links.filter((link) => link.uuid === corrects && !chain.includes(link)))
    return chain.slice(1).toReversed()
  }

  const corrected = setOf(archives.flatMap(findOriginals), ({ input }) => input)
  const current = without(inputs, corrected)
  if (!includesAny(archives, current)) throw usageError('the archives correct each other; export them again')

  return current.map((input) => ({
    ...input,
    replaces: findOriginals(input).map(({ input: { file }, electorate }) => ({ file, electorate })),
  }))
}

/** Refuses a name such as "N" that is a heading in one file, and was taken for a column's letter in another. */
function requireOneMeaning(name: string, files: readonly LoadedFile[]): void {
  const headed = files.find(({ table }) => isAmong(name, table?.headings))
  const lettered = files.find(
    ({ table }) => table && !isAmong(name, table.headings) && columnIndex(name, table.headings) !== undefined,
  )
  if (headed && lettered && /^[a-z]+$/i.test(name))
    throw usageError(
      `"${name}" is a heading in ${headed.file}, but the letter of a column in ${lettered.file}; rename the heading`,
    )
}

/** Refuses options for a sheet if there is none, and the numbers of rows if there are several. */
function checkSheetOptions(sheets: number, options: BallotLoadOptions): void {
  const { leaveOut, places, copies, mapping, headingRow, skipRows } = options
  if (sheets === 0 && (leaveOut ?? places ?? copies))
    throw usageError(
      '--leave-out, --places and --copies name columns of a spreadsheet; for an answer, use --withdraw',
    )
  if (sheets === 0 && (mapping ?? headingRow ?? skipRows) !== undefined)
    throw usageError('--mapping, --heading-row and --skip-rows are only for spreadsheets; leave them out')
  if (sheets > 1 && (skipRows?.length || (mapping?.skippedRows?.length && mapping.fileHash === undefined)))
    throw usageError(
      `the same rows would be left out of ${sheets} sheets; count each with --out, and then those files together`,
    )
}

/** Adds an archive's rule for mistakes and the votes that it lacks, by its companion. Asks for withdrawals. */
async function addRules(
  { file, replaces = [] }: Input,
  read: FileRankings,
  options: BallotLoadOptions,
  isPaperStated: boolean,
): Promise<FileRankings> {
  const { method, settings } = read
  const archived = read.archived!
  const { isVoided, hasPaper, electorates } = (await loadArchiveStatus(file, archived.uuid)) ?? {}
  if (isVoided)
    throw new OfficeError(
      'rankings-invalid',
      `${file}: the registrars have voided this result; if a copy corrects it, give the archive of the copy`,
    )

  const { status, companion } = checkCompanion(archived, await readCompanion(file))
  const note = companionNote(status)

  const isStated = options.withdraw ?? options.noneWithdrawn
  const counting = options.method ?? method
  const unstated = compact([
    counting && mistakesOf(counting) && !options.mistakes && '--mistakes RULE',
    !isStated && '--withdraw NAMES or --none-withdrawn',
    !isPaperStated && 'the file of the paper ballots or --no-paper',
  ])
  if (note && unstated.length > 0)
    throw new OfficeError('rankings-invalid', `${file}: ${note} Or give ${unstated.join(', and ')}.`)
  if (companion?.provisions?.withdrawals && !isStated)
    throw usageError(
      `${file}: candidates could withdraw from this election, and an archive does not show if any did. ` +
        'Give --withdraw NAMES or --none-withdrawn. To find out which: ' +
        shell`psephos election show ${archived.uuid} --home DIR`,
    )

  const lacks = compact<Lack>([...missingVotes(archived, companion), hasPaper && 'paper'])
  // A copy of a copy does not name its poll.
  const named = archivedElectorate(archived, companion) ?? replaces[0]?.electorate
  const { electorate = named, electorates: pollSize = electorates } = (await loadPollSize(file, named)) ?? {}

  const part = {
    ...read,
    lacks,
    electorate,
    pollSize,
    companion,
    account: compact([
      ...read.account,
      ...replaces.map((original) => `it corrects ${original.file}, which is not counted`),
      lacks.includes('paper') && !options.noPaper && 'it lacks the paper ballots; a count needs them, too',
    ]),
  }

  if (!settings) return part
  const rule = companion?.rules?.questions[archived.index]
  return {
    ...part,
    ...(rule?.kind === 'ranked' && { settings: { ...settings, mistakes: rule.mistakes } }),
    warnings: note ? ['this count checks no quorum; psephos election result does'] : [],
  }
}

/**
 * Whether the files can lack an electorate of a poll. They can if nothing states the number of its electorates,
 * because the last ones leave no hole. A saved file does not say which electorates it has, but only how many.
 */
export function lacksElectorate(files: readonly LoadedFile[], stated = 0): boolean {
  const polls = Map.groupBy(files.filter(isPartOfPoll), (file) => pollIdIn(file.electorate ?? ''))

  return [...polls].some(([id, parts]) => {
    const length = maxOf(parts, ({ pollSize = 0 }) => pollSize, stated)
    if (length !== collect(parts, ({ elections }) => elections).length) return true
    const uuids = id === undefined ? [] : tabulate(length, (number) => electorateUuid(id, number))
    return uuids.some((uuid) => !parts.some(({ electorate }) => electorate === uuid))
  })
}

export function isPartOfPoll({ electorate, pollSize, lacks = [] }: LoadedFile): boolean {
  return (electorate ?? pollSize) !== undefined || lacks.includes('part-of-poll')
}
