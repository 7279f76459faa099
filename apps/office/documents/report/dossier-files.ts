/**
 * Checks each file of a dossier that is neither a declaration nor an archive. The files of this release are written
 * again, and compared whole. Those of an earlier release have other words, so only names and figures are compared.
 */

import { companionFileOf } from '../../../../client/archive/companion.ts'
import type { DossierFile } from '../../../../client/archive/files.ts'
import { proofsFileOf } from '../../../../client/archive/proofs.ts'
import { listZip } from '../../../../client/archive/zip.ts'
import { memberFor, memberOf } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import type { GroupResult } from '../../../../client/queries/group-result.ts'
import { pollFigures, recordFigures } from '../../../../client/queries/record-figures.ts'
import { sumGroup } from '../../../../client/queries/results.ts'
import { archiveStatusOf, statusFileOf } from '../../../../client/records/archive-status.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { concatAll, equalBytes, fromJson, toBase64, toHex, utf8 } from '../../../../core/base/bytes.ts'
import { collect, mapAsync, sortDescending, unique } from '../../../../core/base/lists.ts'
import { isSameValue } from '../../../../core/base/same-value.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { sourceOf } from '../../../../core/election/archive/read-tar.ts'
import { splitProofsFile } from '../../../../core/election/audit/proofs-file.ts'
import { shownAnswers } from '../../../../core/election/rules/budget-question.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { OfficeError } from '../../base/error.ts'
import type { ZippedFile } from '../../base/files/zip.ts'
import { readList } from '../../importing/tables/read.ts'
import { isRollFileOf } from '../../register/codes/roll-forms.ts'
import { requireKnownValidators } from '../text/verification.ts'
import { findRecord, type MatchedArchive } from './declared-archives.ts'
import type { ReportContent } from './figures.ts'
import { REPORT_LANGUAGES } from './languages.ts'
import {
  REPORT_RELEASES,
  releaseOfReport,
  reportZoneOf,
  THIS_RELEASE,
  type VerifiedReport,
  verifyReport,
} from './proof.ts'
import { compareResults } from './result-facts.ts'

/** What the validators have certified about a vote. */
export interface CertifiedVote {
  readonly trust: TrustRoot
  readonly records: readonly ElectionRecord[]
  /** The figures of all records, and any sum of them. */
  readonly results: readonly ElectionFigures[]
  readonly archives: readonly MatchedArchive[]
  /** What the audit of each archive has found, by its election. */
  readonly boards: ReadonlyMap<string, ReportContent['board']>
  /** The id that the declaration names, if there is one. */
  readonly id?: string
  /** The lowest protocol version that the writer of the files must have known. */
  readonly version: number
  readonly writeTables: TableWriter
}

/** Writes the workbook and the files of ballots, as the desk does. `poll` is given if the figures are its sum. */
export type TableWriter = (
  figures: ElectionFigures,
  language: string,
  timeZone: string,
  poll?: GroupResult,
) => Promise<readonly ZippedFile[]>

const textOf = ({ content }: DossierFile): string => new TextDecoder().decode(content)
const folderOf = ({ name }: { readonly name: string }): string => name.replace(/[^/]*$/, '')
const baseOf = ({ name }: { readonly name: string }): string => name.replace(/.*\//, '')

/** Verifies the proof in a report, and its page if this release wrote it. Undefined if it has no proof. */
export async function proveReport(
  file: DossierFile,
  trust: TrustRoot,
  boards?: CertifiedVote['boards'],
): Promise<VerifiedReport | undefined> {
  const release = releaseOfReport(textOf(file))
  if (release === undefined) return undefined
  if (!REPORT_RELEASES.has(release))
    throw new OfficeError(
      'upgrade-needed',
      `${file.name} names release ${release}, which this psephos does not know, so nothing was verified. ` +
        'Install a newer release',
    )

  const report = await verifyReport(textOf(file), trust, boards)
  for (const { read, genesis } of report.members)
    for (const { height } of [read, genesis]) requireKnownValidators(trust, genesis, height)
  if (report.difference !== undefined) throw differs(file, report.difference)
  return report
}

/** Returns the figures of each record, and the sum if they are those of a poll. */
export function listResults(records: readonly ElectionRecord[], group?: GroupModel): ElectionFigures[] {
  return [...records.map((record) => recordFigures(record)), ...collect([group], sumOfPoll)]
}

function sumOfPoll(group: GroupModel | undefined): ElectionFigures | undefined {
  const sum = group?.addsUp ? pollFigures(sumGroup(group)) : undefined
  return sum && { ...sum, uuid: group!.id, name: group!.name }
}

function differs(file: DossierFile, how?: string): OfficeError {
  return new OfficeError(
    baseOf(file).endsWith('.html') ? 'report-differs' : 'dossier-differs',
    `${file.name} differs from the certified record${how ? `: ${how}` : ''}. Do not rely on it, and get the original again`,
  )
}

/**
 * Fails unless each file follows from the vote. Returns the names of those that an earlier release wrote. `main` is
 * the report of the whole vote.
 */
export async function checkFiles(
  files: readonly DossierFile[],
  main: DossierFile | undefined,
  vote: CertifiedVote,
): Promise<readonly string[]> {
  const release = main && releaseOfReport(textOf(main))
  // The first protocol version that only releases with proofs in their reports know is 7.
  if (main && vote.version > (REPORT_RELEASES.get(release ?? '') ?? 6))
    throw differs(main, 'it lacks the proof that the reports of its time have')
  const isCurrent = release === THIS_RELEASE
  const proved = main && (await checkReport(main, vote.archives, vote))
  if (proved && vote.id !== undefined && vote.id !== (proved.group?.id ?? listSubjects(proved)[0]))
    throw differs(main, 'it is not the report of the whole vote')

  const isGenuine = async (file: DossierFile): Promise<boolean> => {
    const beside = vote.archives.filter((archive) => folderOf(archive) === folderOf(file))
    const records = beside.length > 0 ? collect(beside, ({ record }) => record) : vote.records
    const base = baseOf(file)
    if (base === 'genesis.json') return equalBytes(sha256(file.content), vote.trust.networkId)
    if (base === 'README.txt') return isReadMe(textOf(file), release === undefined)
    if (!WORDED.test(base)) return records.some((record) => isFileOf(file, record, isCurrent, vote.archives))
    // Without the main report, nothing tells which release has written a table.
    if (base !== 'report.html')
      return (
        main !== undefined &&
        isTableOf(
          file,
          records,
          isCurrent ? proved : undefined,
          beside.length === 0 && folderOf(file) === folderOf(main) ? vote.results : [],
          vote.writeTables,
        )
      )

    await checkReport(file, beside, vote)
    return !isCurrent || releaseOfReport(textOf(file)) === release
  }
  for (const file of files) if (file !== main && !(await isGenuine(file))) throw differs(file)

  return isCurrent
    ? []
    : files.filter((file) => file === main || WORDED.test(baseOf(file))).map(({ name }) => name)
}

/** The files whose words depend on the release. */
const WORDED = /^(?:report|result|question)/

/** Returns the uuids of the elections that a report is about. Its proof can have others, which it does not show. */
function listSubjects({ group, members }: VerifiedReport): readonly string[] {
  return (group?.lineage ?? [memberOf(members[0]!.read)]).map(({ uuid }) => uuid)
}

/** Checks a report, which must be about the elections of these archives. */
async function checkReport(
  file: DossierFile,
  archives: readonly MatchedArchive[],
  { trust, boards, results, records }: CertifiedVote,
): Promise<VerifiedReport | undefined> {
  const report = await proveReport(file, trust, boards)
  const uuids = report && listSubjects(report)
  const isAbout = ({ draft }: ElectionRecord): boolean => uuids!.includes(draft.uuid)
  if (uuids && !(records.some(isAbout) && archives.every(({ record }) => isAbout(record!))))
    throw differs(file, 'it is about other elections')

  const difference = await compareResults(textOf(file), results)
  if (difference === undefined) return report
  if (releaseOfReport(textOf(file)) !== THIS_RELEASE) throw differs(file, difference)
  throw new OfficeError(
    'report-differs',
    `${file.name} is genuine, but superseded: ${difference}, and the result has changed since. Get a new report`,
  )
}

export function limitLinesOf(proofs: Uint8Array = new Uint8Array()): Uint8Array {
  return splitProofsFile(proofs).lines
}

/** Whether a file has the proofs of a record. Only an audit can check its limit proofs. */
export function isProofsFileOf(file: DossierFile, record: ElectionRecord): boolean {
  const right = baseOf(file) === 'election.proofs' && proofsFileOf(record, limitLinesOf(file.content))
  return !!right && equalBytes(right, file.content)
}

/** Whether a file is the roll, the status, the proofs or the companion of an election. */
function isFileOf(
  file: DossierFile,
  record: ElectionRecord,
  isCurrent: boolean,
  audited: readonly MatchedArchive[],
): boolean {
  const base = baseOf(file)
  if (base === 'roll.json') return isRollFileOf(textOf(file), record)
  if (base === 'election.proofs')
    return (
      isProofsFileOf(file, record) &&
      audited
        .filter((archive) => archive.record?.draft.uuid === record.draft.uuid)
        .every(({ proofs }) => equalBytes(limitLinesOf(proofs), limitLinesOf(file.content)))
    )

  const write = base === 'election.status' ? statusFileOf : companionFileOf
  const right = write(record)
  if (right !== undefined && equalBytes(right, file.content)) return true
  if (isCurrent || write !== statusFileOf) return false
  // An earlier status may lack the later fields.
  const { electorates: _, ...status } = archiveStatusOf(record)
  return isSameValue(fromJson(file.content), status)
}

/** Hashes a text for {@link README_HASHES}. */
export function hashReadMe(text: string): string {
  return toBase64(sha256(utf8(text.replaceAll('\r\n', '\n')))).slice(0, 16)
}

function isReadMe(text: string, mayBeFormer: boolean): boolean {
  // Up to release 0.10, it began with the name and the closing time, and could end with the dossier's name.
  const fixed = text.replace(/^.{1,1100}\r?\n.{1,200}\r?\n/, '').replace(/psephos audit \S+/, '')
  return (
    README_HASHES.includes(hashReadMe(text)) ||
    (mayBeFormer && FORMER_README_HASHES.includes(hashReadMe(fixed)))
  )
}

/**
 * Whether a workbook or a file of ballots is that of one of the records, or of one of the `sums`. With the `report`
 * of this release, whose records are those of the same moment, the whole content is compared.
 */
async function isTableOf(
  file: DossierFile,
  records: readonly ElectionRecord[],
  report: VerifiedReport | undefined,
  sums: readonly ElectionFigures[],
  writeTables: TableWriter,
): Promise<boolean> {
  const isWorkbook = file.name.endsWith('.xlsx')

  const then = report?.members
    .map(({ read }) => read.record)
    .filter(({ draft }) => findRecord(records, draft.uuid))
  const poll = sums.length > 0 && report?.group?.addsUp ? report.group : undefined
  const sum = sumOfPoll(poll)
  const tables: readonly {
    figures: ElectionFigures
    record?: ElectionRecord | undefined
    poll?: GroupResult
  }[] = sum
    ? [{ figures: sum, record: currentRecords(poll!)[0], poll: sumGroup(poll!) }]
    : [
        ...(then ?? records).map((record) => ({ figures: recordFigures(record), record })),
        ...(report ? [] : sums).map((figures) => ({ figures })),
      ]

  // The clerk may have changed the desk's language after the report was written.
  const languages = report && isWorkbook ? unique([report.language, ...REPORT_LANGUAGES]) : ['en']
  for (const language of languages)
    for (const { figures, record, poll } of tables) {
      const zone = record && report ? reportZoneOf(memberFor(record), report.timeZone) : 'UTC'
      const written = await writeTables(figures, language, zone, poll)
      const chunks = written.find(({ name }) => name === baseOf(file))?.content as Uint8Array[] | undefined
      if (chunks === undefined) continue

      const read = async (bytes: Uint8Array): Promise<unknown> => {
        const parts = isWorkbook ? await unpack(bytes) : { hash: toHex(sha256(bytes)) }
        return report
          ? parts
          : [
              Object.keys(parts).filter((name) => isWorkbook && !USUAL_PART.test(name)),
              listFigures(bytes, isWorkbook, figures),
            ]
      }
      if (isSameValue(await read(file.content).catch(ignoreError), await read(concatAll(chunks)))) return true
    }
  return false
}

async function unpack(workbook: Uint8Array): Promise<object> {
  const parts = await mapAsync(listZip(sourceOf(workbook)), async ({ name, read }) => [
    name,
    toHex(sha256(await read())),
  ])
  return Object.fromEntries(parts)
}

const USUAL_PART =
  /^(?:\[Content_Types\]\.xml|_rels\/\.rels|xl\/(?:_rels\/)?\w+\.xml(?:\.rels)?|xl\/worksheets\/(?:_rels\/)?sheet[12]\.xml(?:\.rels)?)$/

/** Returns the lines that have nothing but numbers and the election's own texts. A workbook has them in its last sheet. */
function listFigures(
  bytes: Uint8Array,
  isWorkbook: boolean,
  { questions, rules }: ElectionFigures,
): readonly string[] {
  const sheets = isWorkbook ? readList(bytes) : undefined
  const rows = sheets?.ok ? (sheets.value.sheets.at(-1)?.rows ?? []).map(({ cells }) => cells.join(' ')) : []
  const names = questions
    .flatMap((asked, i) => [asked.question, ...shownAnswers(asked, rules?.questions[i]).flat()])
    .filter(Boolean)
  const known = new RegExp(
    sortDescending(names, ({ length }) => length)
      .map(RegExp.escape)
      .join('|'),
    'g',
  )
  const lines = isWorkbook ? rows : new TextDecoder().decode(bytes).split(/\r?\n/)
  return lines.filter((line) => !/\p{L}/u.test(line.replace(known, '')))
}

/** The hash of the `README.txt` of each release and language. Never remove one. */
export const README_HASHES: readonly string[] = `
  ae4IQ4gTboxXP3Vr qOnl+MpVjopQSReb s67YFmjOV2joCfjZ mJV+wyH5tIKf2EFU CnBSw7Ghe0WjyL7e idzLSKf+qDG0co4j
  gpEjg/skO5Qf6luM`
  .trim()
  .split(/\s+/)

/** Those of releases 0.6 to 0.10, without the parts that name the vote. */
const FORMER_README_HASHES: readonly string[] = `
  XFIRQ9h+QW9z0cjO hwZ25nrDNy18Sq4I 8aQgzly/BkQCnQnT KbfyIsoHNyjSc9Ti iP1pkNbsx/Evmd0j e5e6b+SgGb6UICW+
  2fqsSdjImM+ahM0B WxM8bVughL/QvMkf 9ZXEgcbJUzjfdEd3 aIhDUWFNmEbmjBUW 7BwMGCwrktzDOPKL s8LB6qYxpZs9j6BE
  YUKF1+zZ6eLmcP4o 6z93AWw9n6XV31EK t7KyaNTlSsQIafhV dSZMh47m8ZhJGSTU hT4A1io95BZHKnAA Um13NyB4BVBM5Ajq
  VN6m/dtlbIGUC+bg nkHZfy79jd6DxgHd YJhRmK6MP4TKP5l6`
  .trim()
  .split(/\s+/)
