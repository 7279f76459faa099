/** Verifies a dossier, a declaration, a report or an archive, and describes what it proves. */

import { basename } from 'node:path'
import type { ProvedElection } from '../../../../client/archive/declaration.ts'
import { DECLARATION_BYTES_MAX, type DossierFile, type FileKind } from '../../../../client/archive/files.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { modelOf } from '../../../../client/group/model.ts'
import { decodeSignedHead } from '../../../../client/light/light-block.ts'
import { allRecords } from '../../../../client/queries/group.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { decide } from '../../../../client/verdict/decide.ts'
import { decisionJson } from '../../../../client/verdict/json.ts'
import { openTies } from '../../../../client/verdict/lots.ts'
import type { DecidedElection } from '../../../../client/verdict/types.ts'
import { resultView } from '../../../../client/verdict/view.ts'
import { maxOf, minOf, setOf } from '../../../../core/base/collections.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { compact, flatMapAsync, mapAsync, unique, without } from '../../../../core/base/lists.ts'
import { shell } from '../../../../core/base/shell.ts'
import { hasResult, statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import {
  type NamedArchive,
  type OpenDossier,
  openInput,
  sourceOfShared,
  unpackDossier,
} from '../../audit/file-source.ts'
import { openArchives, requireKind } from '../../audit/named-files.ts'
import { loadRecordProofs } from '../../audit/verify.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError, orFail } from '../../base/error.ts'
import { ENGLISH_VERDICTS } from '../../base/format/english.ts'
import { oneLine } from '../../base/format/text.ts'
import { joinLines, type Optional } from '../../base/lists.ts'
import { resultText } from '../../base/terminal/result-text.ts'
import { soundDecision } from '../text/records-text.ts'
import { describeSigners, requireKnownValidators } from '../text/verification.ts'
import { loadArchiveFacts } from './archive.ts'
import { type VerifiedDeclaration, verifyDeclaration } from './declaration.ts'
import { type DeclaredResult, declaredFigures, declaredRecords } from './declaration-layout.ts'
import {
  auditArchives,
  findBoardFault,
  findRecord,
  isDirectory,
  listArchivePaths,
  type MatchedArchive,
} from './declared-archives.ts'
import {
  type CertifiedVote,
  checkFiles,
  isProofsFileOf,
  limitLinesOf,
  listResults,
  proveReport,
  type TableWriter,
} from './dossier-files.ts'
import { leastReportVersion, type VerifiedReport } from './proof.ts'

interface FileOptions {
  /** An archive, a dossier, or the directory with the archives of a poll or series. */
  readonly archive?: string
  readonly threads?: number
}

export interface FileDependencies {
  readonly reporter: Reporter
  /** The options that name the network in a suggested command. */
  readonly networkOptions: readonly string[]
  readonly writeTables: TableWriter
  readonly loadTrust: () => Promise<TrustRoot>
  /** Lends a client, if the user's files name the present validators. */
  readonly askNetwork: <T>(use: (client: Client) => Promise<T>) => Promise<T>
}

/** What the files prove. With a `failure`, a page differs from the proved results. */
export interface FileVerdict {
  readonly lines: readonly Optional<string>[]
  readonly json: object
  readonly failure?: OfficeError | undefined
}

/**
 * Returns the results that a declaration proves, and checks the archives against them. Without a declaration, it
 * asks the network. A dossier's own genesis file is never trusted.
 */
export async function verifyFile(
  file: string,
  options: FileOptions,
  dependencies: FileDependencies,
): Promise<FileVerdict> {
  const { kind, declarations, archives: own, others } = await openFile(file)
  const { archive: path = file } = options
  const named = options.archive === undefined ? [] : listArchivePaths(path)
  const archives = [...own, ...(await flatMapAsync(named, openArchives))]
  const trust = await dependencies.loadTrust()
  const report = others.find(({ name }) => kind === 'report' || name.endsWith('/report.html'))
  const proved = report && (await proveReport(report, trust))
  const papers = {
    ...dependencies,
    threads: options.threads,
    kind,
    path,
    archives,
    others,
    report,
    proved,
    trust,
  }
  if (kind === 'report' && proved === undefined)
    throw new OfficeError(
      'wrong-file',
      `${file} is a report or another web page without a proof; name a dossier (.zip) or a declaration`,
    )
  if (declarations.length === 0) return verifyUndeclared(papers)
  return verifyDeclared(papers, declarations, kind !== 'declaration' || options.archive !== undefined)
}

/** Checks the declarations, of which the first is that of the whole vote, and all that comes with them. */
async function verifyDeclared(
  papers: Papers,
  [first, ...further]: readonly DossierFile[],
  needsArchives: boolean,
): Promise<FileVerdict> {
  const { kind, path, archives, trust } = papers
  const verify = async ({ name, content }: DossierFile): Promise<VerifiedDeclaration & { name: string }> => {
    const verified = await verifyDeclaration(new TextDecoder().decode(content), trust)
    const { results, genesis } = verified
    for (const { height } of [...listBlocks(results), genesis]) requireKnownValidators(trust, genesis, height)
    return { ...verified, name }
  }
  const main = await verify(first!)
  const lesser = await mapAsync(further, verify)
  const { id, results, genesis } = main
  const forged = [main, ...lesser].find(({ difference }) => difference !== undefined)
  const records = declaredRecords(results).filter(hasResult)
  const stranger = lesser.find((other) => other.id !== id && !uuidsOf(other).isSubsetOf(uuidsOf(main)))
  if (stranger)
    throw new OfficeError(
      'dossier-differs',
      `${stranger.name} is the declaration of another vote. Verify the dossier as it was saved`,
    )

  // One archive may stand alone, as in the dossier that release 0.9 made for one electorate of a poll.
  const isAlone =
    archives.length === 1 && [path, `${path}/election.bel`].includes(archives[0]!.name) && !isDirectory(path)
  const declared = needsArchives ? matchArchives(path, archives, records, !isAlone) : []
  const isAudited = kind === 'dossier'
  const all = [main, ...lesser].flatMap((declaration) => declaration.results)
  const { matched, notes, partly } =
    isAudited && !forged
      ? await checkDeclared(papers, id, all, declared)
      : { matched: declared, notes: [], partly: [] }

  const views = results.map((result) => {
    const blocks = result.parts.map(({ record, block: { height, time, blockId, signers } }) => ({
      election: record.draft.uuid,
      height,
      time: isoTime(time),
      id: blockId,
      signers,
    }))
    const printedDecision = !forged && result.misprint ? decisionJson(result.misprint) : undefined
    return { ...resultJson(namedFigures(result)), printedDecision, blocks }
  })

  const corrections = forged ? [] : results.flatMap(describeMisprint)
  const isVerdictCorrected = corrections.some(({ hasOtherVerdict }) => hasOtherVerdict)
  const certified = [
    ...results.map(namedFigures).flatMap(resultLines),
    `A quorum of the validators of "${oneLine(trust.genesis.network)}" certified the above as declared.`,
    describeSigners(
      trust,
      genesis,
      minOf(listBlocks(results), ({ height }) => height),
    ),
  ]
  const checked = [
    corrections.length === 0
      ? `Every word and figure in ${main.name} follows from that. No network was needed.`
      : joinLines(
          `${main.name} is genuine, but its ${isVerdictCorrected ? 'verdict' : 'turnout'} is wrong. Rely on the ` +
            'result above. Release 0.7 counted struck-off voters for a quorum, instead of paper ballots.',
          ...corrections.flatMap(({ lines }) => lines),
          `To print the corrected declaration: ${shell`psephos records ${id} --declaration NEW.html --home DIR`}`,
        ),
    ...matched.map(({ name, record }) => {
      if (record === undefined) return undefined
      if (!records.includes(record))
        return `${name} is certified and passes the audit, but is not declared here.`
      return `${name} belongs to it${isAudited ? ', and passes the audit' : ''}.`
    }),
    matched.length > 0 &&
      !isAudited &&
      `To recount: ${shell`psephos audit ${isDirectory(path) ? matched[0]!.name : path}`}`,
    ...listUnmatched(records, matched).map(
      ({ draft }) => `No archive was checked for ${oneLine(draft.name)}; name one with --archive.`,
    ),
    ...notes,
  ]

  const unproved = matched.flatMap(({ name, record }) => (record ? [] : name))
  const json = {
    ok: !forged,
    declaration: main.name,
    id,
    isVerdictCorrected,
    results: views,
    archives: archivesJson(matched),
    ...(unproved.length > 0 && { unchecked: unproved }),
    ...(partly.length > 0 && { onlyFigures: partly }),
  }
  if (!forged) return { lines: [...certified, ...checked], json }
  const fault = `${forged.name} differs from its proof: ${forged.difference}. Rely only on the result above`
  return { lines: certified, json, failure: new OfficeError('declaration-differs', fault) }
}

/** Returns the uuids of the elections that a declaration is about. */
function uuidsOf({ results }: VerifiedDeclaration): ReadonlySet<string> {
  return setOf(declaredRecords(results), ({ draft }) => draft.uuid)
}

type OpenFile = Omit<OpenDossier, 'others'> & {
  readonly kind: FileKind
  readonly others: readonly DossierFile[]
}

/** The files that a desk puts into a dossier. Each election of a group has a numbered folder. */
const KNOWN =
  /^(?:README\.txt|genesis\.json|(?:\d+\/)?(?:(?:superseded-)?declaration\.html|report\.html|result\.xlsx|roll\.json|election\.(?:bel|proofs|companion|status)|question-\d+\.(?:blt|csv|pb)|genesis\.json))$/

/** Opens a dossier. Any other file counts as a dossier with nothing else. */
async function openFile(name: string): Promise<OpenFile> {
  const input = await openInput(name)
  const source = sourceOfShared(input)
  const kind = requireKind(name, source, 'dossier', 'declaration', 'report', 'archive')
  const empty = { kind, declarations: [], archives: [], others: [] }
  if (kind === 'archive') return { ...empty, archives: [{ name, archive: input }] }
  if (kind !== 'dossier') {
    if (source.length > DECLARATION_BYTES_MAX)
      throw new OfficeError('file-too-large', `${name} is too large for a declaration or report`)
    return {
      ...empty,
      [kind === 'report' ? 'others' : 'declarations']: [{ name, content: source.read(0, source.length) }],
    }
  }

  const { declarations, archives, others } = await unpackDossier(name, input)
  const paths = [...declarations, ...archives, ...others].map((file) => file.name.slice(name.length + 1))
  // A person who packs the files again often packs their folder.
  const [top = ''] = /^(?!\d+\/|\.\.)[^/]+\//.exec(paths[0]!) ?? []
  const unknown = paths.find((path) => !path.startsWith(top) || !KNOWN.test(path.slice(top.length)))
  if (unknown !== undefined)
    throw new OfficeError(
      'dossier-differs',
      `${name} has "${unknown}", which no desk writes, and which cannot be checked. Verify the dossier as it was saved`,
    )
  const read = async ({ name, read }: (typeof others)[number]): Promise<DossierFile> => ({
    name,
    content: await read().catch((error: unknown) => {
      throw new OfficeError('file-malformed', `${name} cannot be unpacked; get the file again`, error)
    }),
  })
  return { kind, declarations, archives, others: await mapAsync(others, read) }
}

/** The files to check, apart from declarations. `report` is that of the whole vote, and `proved` its proof. */
interface Papers extends FileDependencies {
  readonly threads: number | undefined
  readonly kind: FileKind
  readonly path: string
  readonly archives: readonly NamedArchive[]
  readonly others: readonly DossierFile[]
  readonly report: DossierFile | undefined
  readonly proved: VerifiedReport | undefined
  readonly trust: TrustRoot
}

interface Checked {
  readonly matched: readonly MatchedArchive[]
  readonly notes: readonly Optional<string>[]
  /** The files whose words were not compared. */
  readonly partly: readonly string[]
}

/** Checks all that a dossier has beside its declaration. */
async function checkDeclared(
  papers: Papers,
  id: string,
  results: readonly DeclaredResult[],
  declared: readonly MatchedArchive[],
): Promise<Checked> {
  const records = declaredRecords(results)
  const figures = results.flatMap((result) => {
    const own = namedFigures(result)
    return result.misprint ? [own, { ...own, hasQuorumByStrikes: true as const }] : [own]
  })

  // A result that is voided or provisional has no part in the declaration.
  const isWhole = declared.every(({ record }) => record !== undefined)
  const { proved } = papers
  let group = proved?.group?.id === id ? proved.group : undefined
  if (!isWhole && proved === undefined) group = modelOf(await papers.askNetwork((client) => client.group(id)))
  const further = (group ? allRecords(group) : []).filter(({ draft }) => !findRecord(records, draft.uuid))

  const all = [...records, ...further]
  const matched = isWhole ? declared : matchArchives(papers.path, papers.archives, all, false)
  const version = maxOf(listBlocks(results), ({ head }) => orFail(decodeSignedHead(head)).header.version ?? 1)
  return checkVote(papers, {
    id,
    records: all,
    results: [...figures, ...listResults(all)],
    archives: matched,
    version,
  })
}

/** Audits the archives, and checks the other files. */
async function checkVote(
  { others, report, trust, reporter, threads, writeTables }: Papers,
  vote: Omit<CertifiedVote, 'trust' | 'boards' | 'writeTables'>,
): Promise<Checked> {
  const stranger = vote.archives.find(({ record }) => record === undefined)
  if (stranger) throw otherBoard(`${stranger.name} is the archive of no election of this vote`)
  // A large dossier has the proofs, although its archive comes separately.
  const archives = await mapAsync(vote.archives, async (archive) => {
    const { name, record, proofs = others.find((file) => isProofsFileOf(file, record!))?.content } = archive
    return { ...archive, proofs: proofs ?? (await loadRecordProofs(name, record!)) }
  })
  const boards = await auditArchives(archives, reporter, threads)
  const partly = await checkFiles(others, report, { ...vote, archives, trust, boards, writeTables })

  const unaudited = others
    .filter(({ name, content }) => name.endsWith('.proofs') && limitLinesOf(content).length > 0)
    .filter((file) => !archives.some(({ record }) => isProofsFileOf(file, record!)))
    .map(({ name }) => name)
  const whole = without(
    others.map(({ name }) => name),
    [...partly, ...unaudited],
  )
  const list = (names: readonly string[]): string => unique(names.map((name) => basename(name))).join(', ')
  const notes = [
    whole.length > 0 && `Checked against the certified record: ${list(whole)}.`,
    unaudited.length > 0 &&
      `The limit proofs in ${unaudited.join(', ')} were not checked; name the archive with --archive.`,
    partly.length > 0 &&
      `An earlier release wrote ${list(partly)}. Their names and votes are the certified ones, but their words were not compared.`,
    report &&
      `A report has no proof of its list of steps${boards.size === 0 ? ', nor of its audit' : ''}; psephos records shows the certified steps.`,
  ]
  return { matched: vote.archives, notes, partly }
}

function namedFigures(result: DeclaredResult): ElectionFigures {
  return { ...declaredFigures(result), uuid: result.id, name: result.name }
}

function resultLines(figures: ElectionFigures): readonly string[] {
  return [`${oneLine(figures.name)} (${figures.uuid})\n`, resultText(decide(figures)), '']
}

function resultJson(figures: ElectionFigures): object {
  return { id: figures.uuid, name: figures.name, ...soundDecision(figures) }
}

/** Checks files without a declaration. Only a report that proves final results needs no network. */
async function verifyUndeclared(papers: Papers): Promise<FileVerdict> {
  const { kind, path, archives, proved } = papers
  const uuids = archives.map((archive) => {
    const uuid = readElectionId(archive)
    if (uuid !== undefined) return uuid
    throw new OfficeError(
      'wrong-file',
      `${archive.name} is damaged, or is no dossier (.zip), declaration or archive (.bel)`,
    )
  })
  const own = proved?.members.map(({ read }) => read.record) ?? []
  const isFinal =
    kind === 'report' && own.every((record) => !hasResult(record) || statusOf(record) === 'declared')
  const named = unique([...own.map(({ draft }) => draft.uuid), ...uuids])
  if (!isFinal)
    papers.reporter.progress('without a declaration, only the network can certify a result; asking it')
  const { records, group } = isFinal
    ? { records: own, group: proved?.group }
    : await papers.askNetwork(async (client) => {
        if (kind === 'archive')
          return {
            records: await mapAsync(named, async (uuid) => (await client.election(uuid)).record),
            group: undefined,
          }
        const group = modelOf(await client.wholeGroup(named[0]!))
        return { records: allRecords(group), group }
      })

  const shown = records.filter(({ draft }) => (archives.length > 0 ? uuids : named).includes(draft.uuid))
  const open = shown.find(({ result, draft }) => result === undefined && uuids.includes(draft.uuid))?.draft
    .uuid
  if (open !== undefined)
    throw new OfficeError(
      'wrong-phase',
      `${open} has no result; to check its ballots so far: ${shell`psephos verify ${open} ${papers.networkOptions}`}`,
    )

  const matched = archives.length > 0 ? matchArchives(path, archives, shown, true) : []
  // The network may have been upgraded since the files were written, so only the records tell the version.
  const version = leastReportVersion(shown)
  const vote = { records, results: listResults(records, group), archives: matched, version }
  const { notes, partly } = await checkVote(papers, vote)
  const sums = kind === 'report' ? listResults([], proved?.group && group) : []
  const results = [...sums, ...listResults(shown.filter(hasResult))]
  const { genesis, read } = proved?.members[0] ?? {}
  const lines = [
    ...results.flatMap(resultLines),
    ...matched.map(({ name }) => `${name} is the archive that a quorum certified, and passes the audit.`),
    ...notes,
    isFinal && describeSigners(papers.trust, genesis!, read!.height),
  ]
  const json = {
    results: results.map(resultJson),
    archives: archivesJson(matched),
    ...(partly.length > 0 && { onlyFigures: partly }),
  }
  return { lines, json }
}

/** Returns the uuid of an archive's election; undefined if that cannot be read. */
function readElectionId({ archive }: NamedArchive): string | undefined {
  return loadArchiveFacts(sourceOfShared(archive)).election?.uuid
}

/**
 * Finds each archive's record, and checks that it has the certified board. Fails with `other-board`, also if no
 * archive fits, or if `needsAll` and a record has none. `path` names the archives together.
 */
function matchArchives(
  path: string,
  archives: readonly NamedArchive[],
  records: readonly ElectionRecord[],
  needsAll: boolean,
): readonly MatchedArchive[] {
  const matched = archives.map((named) => {
    const record = findRecord(records, readElectionId(named))
    const fault = record && findBoardFault(sourceOfShared(named.archive), record)
    if (fault !== undefined)
      throw otherBoard(`${named.name} is not the certified archive of its election: ${fault}`)
    return { ...named, record }
  })

  const missing = listUnmatched(records, matched)
  const { name = '', uuid } = missing[0]?.draft ?? {}
  if (needsAll && uuid)
    throw otherBoard(`${path} has no archive of ${oneLine(name)} (${uuid}); name all archives with --archive`)
  if (missing.length === records.length)
    throw otherBoard(`${path} is not the archive of an election in this declaration`)
  return matched
}

function listUnmatched(
  records: readonly ElectionRecord[],
  matched: readonly MatchedArchive[],
): readonly ElectionRecord[] {
  return records.filter((record) => !matched.some((archive) => archive.record === record))
}

function listBlocks(results: readonly DeclaredResult[]): readonly ProvedElection['block'][] {
  return results.flatMap(({ parts }) => parts.map(({ block }) => block))
}

function otherBoard(message: string): OfficeError {
  return new OfficeError('other-board', message)
}

function archivesJson(matched: readonly MatchedArchive[]): readonly object[] {
  return matched.flatMap(({ name, record }) => (record ? { election: record.draft.uuid, archive: name } : []))
}

const OPEN_TIE =
  'A declared result takes no further lot. The registrars must decide this tie outside psephos.'

interface Correction {
  readonly hasOtherVerdict: boolean
  readonly lines: readonly string[]
}

/** Compares the decision that a page prints with the right one. Returns nothing if the page is right. */
function describeMisprint(result: DeclaredResult): readonly Correction[] {
  const { name, misprint } = result
  if (misprint === undefined) return []

  const decision = decide(declaredFigures(result))
  const printed = listHeadlines(misprint)
  const corrected = listHeadlines(decision)
  const tied = openTies(decision).map(({ question }) => question)
  const verdicts = decision.questions.flatMap(({ question }, i) => {
    if (printed[i] === corrected[i]) return []
    return compact([
      `  ${oneLine(question.question)}`,
      `    Printed: ${printed[i]}`,
      `    Corrected: ${corrected[i]}`,
      tied.includes(i) && `    ${OPEN_TIE}`,
    ])
  })

  const hasOtherVerdict = verdicts.length > 0
  const turnout =
    `${oneLine(name)}: the page counts ${misprint.turnout.voters.sum} voters. By the ballots, there are ` +
    `${decision.turnout.voters.sum}. The verdict ${hasOtherVerdict ? 'changes:' : 'stays the same.'}`
  return [{ hasOtherVerdict, lines: [turnout, ...verdicts] }]
}

function listHeadlines(decision: DecidedElection): readonly string[] {
  const { questions } = resultView(decision, ENGLISH_VERDICTS)
  return questions.map(({ headline }) => oneLine(headline.join(' ')) || 'Only the votes, without a verdict.')
}
