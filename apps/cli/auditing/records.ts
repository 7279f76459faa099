/**
 * Implements `psephos export` and `psephos records`, for one election or for all elections of a poll or series.
 */

import { allRecords, currentRecords, type ElectionGroup } from '../../../client/queries/group.ts'
import { addFigures, recordFigures } from '../../../client/queries/record-figures.ts'
import { countGroup } from '../../../client/queries/results.ts'
import { ballotsOnBoard } from '../../../client/records/compare-audit.ts'
import type { ElectionRecords } from '../../../client/records/types.ts'
import { hasPaperBallots } from '../../../client/result/figures.ts'
import { optionArgs, shell } from '../../../core/base/shell.ts'
import { provisionsOf } from '../../../core/ledger/record/course.ts'
import { statusOf } from '../../../core/ledger/record/status.ts'
import { type ArchiveExportOptions, exportArchives } from '../../office/audit/export.ts'
import { writeHints } from '../../office/audit/hints.ts'
import { auditFailure } from '../../office/audit/verify.ts'
import { warn } from '../../office/base/diagnostics/message.ts'
import { usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { groupReport, reportElection } from '../../office/documents/report/certified.ts'
import { fetchDeclarationPage } from '../../office/documents/report/declaration.ts'
import type { Language } from '../../office/documents/report/languages.ts'
import { courseFields } from '../../office/documents/text/course.ts'
import { groupField } from '../../office/documents/text/group-text.ts'
import {
  pollVerdictLines,
  recordsJson,
  recordsText,
  soundDecision,
} from '../../office/documents/text/records-text.ts'
import type { ConnectionOptions, NetworkConnection } from '../../office/network/connection.ts'
import { otherQuestionsMessage } from '../../office/network/queries/other-questions.ts'
import { statusText } from '../../office/network/queries/request-status.ts'
import { withNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'

const LACKS_CHANGES = 'An archive shows neither spare codes nor withdrawn candidates.'
const LACKS_PAPER =
  'People also voted on paper. The archive lacks their ballots, so its recount may name other winners.'

/** Writes the archive of one election, or a directory with an archive for each election of a poll or series. */
export async function runExport(
  id: string,
  options: ArchiveExportOptions & { readonly hints?: boolean },
  context: CommandContext,
): Promise<void> {
  const { group, archives } = await withNetwork(options, context, async ({ client }) => {
    const group = await client.group(id)
    return { group, archives: await exportArchives(client, group, options.out, context) }
  })

  const hints: (string | undefined)[] = []
  if (options.hints) for (const { archive } of archives) hints.push(await writeHints(archive, context))

  const views = archives.map(
    ({ electorate, archive, proofs, companion, files, pollSize, statusFile, bytes, record, isUpdate }, i) => {
      const { draft, phase, board } = record
      const ballots = ballotsOnBoard(record)
      const hasPaper = hasPaperBallots(recordFigures(record))
      const { spares, withdrawals } = provisionsOf(record)
      const { network } = context.given
      const caveat = (text: string, advice: string): string => (context.isForPerson ? text : text + advice)
      const audit = shell`psephos audit ${archive} ${optionArgs('--hints', hints[i])}`

      context.say(
        `${archive}: ${bytes} bytes, ${context.count(ballots, 'ballot')}, phase ${statusText(record)}; ` +
          'its last event is certified by a quorum.',
        isUpdate && 'It extends the earlier archive in this file: nothing is missing or changed.',
        proofs !== undefined && `${proofs}: the proofs of the decryptions. Keep it beside the archive.`,
        companion !== undefined && `${companion}: any rules and translations. Keep it beside the archive.`,
        files !== undefined && `${files}: the statements, pictures and documents.`,
        statusFile !== undefined &&
          `${statusFile}: what these ballots lack for a count. Keep it beside the archive.`,
        pollSize !== undefined && `${pollSize}: the number of electorates. Keep it beside the archive.`,
        hasPaper &&
          caveat(LACKS_PAPER, shell` For the whole result: psephos election result ${id} ${network}`),
        Boolean(spares || withdrawals || record.course?.eligible) &&
          caveat(LACKS_CHANGES, shell` To check them: psephos verify ${draft.uuid} ${network}`),
        inPipe(`Recount it: ${audit}`),
        i === archives.length - 1 &&
          atTerminal(i === 0 ? 'Recount it:' : 'Recount each archive like this one:', `  ${audit}`),
      )

      return {
        electorate,
        election: draft.uuid,
        archive,
        bytes,
        phase,
        status: statusOf(record),
        events: (board?.height ?? -1) + 1,
        ballots,
        ...courseFields(record),
        proofs,
        hints: hints[i],
        companion,
        files,
        pollSize,
        statusFile,
        lacksPaperBallots: hasPaper || undefined,
      }
    },
  )

  const groupView = { ...groupField(group), [group.kind === 'poll' ? 'archives' : 'members']: views }
  context.end(group.kind === 'election' ? views[0]! : groupView)
}

export interface RecordsOptions extends ConnectionOptions {
  /** The path of the HTML report. Without this option, the command prints the records as text. */
  readonly html?: string
  /** The path of the declaration. */
  readonly declaration?: string
  readonly language?: Language
}

export async function runRecords(
  id: string,
  options: RecordsOptions,
  context: CommandContext,
): Promise<void> {
  const { html, declaration, language } = options
  if (html !== undefined && declaration !== undefined)
    throw usageError('give --html or --declaration, not both')

  await withNetwork(options, context, async (network) => {
    if (declaration !== undefined) return writeDeclaration(id, declaration, network, context, language)
    const group = await network.client.group(id)
    if (html === undefined) return printRecords(group, network, context)
    const problem = await (group.kind === 'election'
      ? writeElectionReport(id, html, network, context, language)
      : writeGroupReport(group, html, network, context, language))
    if (problem !== undefined) throw auditFailure(problem)
  })
}

async function printRecords(
  group: ElectionGroup,
  { client, trust }: NetworkConnection,
  context: CommandContext,
): Promise<void> {
  const isPoll = group.kind === 'poll'
  const { otherQuestions } = isPoll ? await countGroup(group) : {}
  const allActs: ElectionRecords[] = []
  for (const { draft } of isPoll ? currentRecords(group) : allRecords(group)) {
    context.progress(
      `looking for the acts of election ${draft.uuid}, and verifying the blocks that have them`,
    )
    allActs.push(await client.records(draft.uuid))
  }

  if (otherQuestions) warn(context, otherQuestionsMessage(otherQuestions))
  const sum = addFigures(
    isPoll && !otherQuestions ? allActs.map(({ read }) => recordFigures(read.record)) : [],
  )
  context.say(
    ...pollVerdictLines(group.id, sum),
    allActs.map((records) => recordsText(records, trust.genesis.network, context)).join('\n\n\n'),
  )

  const views = allActs.map((records) => recordsJson(records))
  if (group.kind === 'election') return context.end(views[0] ?? {})
  const electorates = views.map((view, i) => ({ electorate: group.members[i]?.name, ...view }))
  const members = isPoll ? { ...soundDecision(sum), electorates } : { members: views }
  context.end({ ...groupField(group), name: group.name, ...members })
}

async function writeDeclaration(
  id: string,
  file: string,
  network: NetworkConnection,
  context: CommandContext,
  language?: Language,
): Promise<void> {
  await requireFree(file)
  await writeNewFile(file, await fetchDeclarationPage(id, network, language, context), 0o644)
  context.say(
    `${file}: the declaration, with its proof. Open or print it in any browser.`,
    inPipe(shell`Its annex: psephos records ${id} --html report.html ${context.given.network}`),
    atTerminal('With --html FILE in place of --declaration, this command writes its annex.'),
    shell`To check it without a network: psephos verify ${file} ${context.given.genesis}`,
  )
  context.end({ id, declaration: file })
}

/**
 * Audits an election and writes its HTML report. If the audit fails, the report is still written, and the
 * problem is returned.
 */
async function writeElectionReport(
  uuid: string,
  file: string,
  network: NetworkConnection,
  context: CommandContext,
  language?: Language,
): Promise<string | undefined> {
  const { chain, summary, problem } = await reportElection(uuid, file, network, context, language)

  const { read, acts } = chain.records
  const outcome = problem === undefined ? 'every check passed' : `a check that ${context.stress('failed')}`
  const audited = summary === undefined ? '' : ` and ${outcome}`
  context.say(
    `${file}: the report of ${oneLine(read.record.draft.name)}, with ${acts.length} acts${audited}. ` +
      'It is a single file; open or print it in any browser.',
  )

  context.end({
    ...recordsJson(chain.records, problem),
    ok: problem === undefined,
    report: file,
    audit: summary,
  })
  return problem
}

async function writeGroupReport(
  group: ElectionGroup,
  file: string,
  network: NetworkConnection,
  context: CommandContext,
  language?: Language,
): Promise<string | undefined> {
  await requireFree(file)
  const { page, sum, problem } = await groupReport(group, network, context, language)
  await writeNewFile(file, page, 0o644)

  const failures = problem === undefined ? [] : [`a check that ${context.stress('failed')}`]
  const [contents, part] =
    group.kind === 'poll'
      ? [[`the sum of ${group.members.length} electorates`, ...failures], 'them']
      : [failures, 'its parts']
  context.say(
    `${file}: the report of ${oneLine(group.name)}${contents.length > 0 ? `, with ${contents.join(' and ')}` : ''}. ` +
      `For all acts in one of ${part}: ${shell`psephos records UUID --html FILE ${context.given.network}`}`,
  )
  context.end({
    ok: problem === undefined,
    ...groupField(group),
    name: group.name,
    report: file,
    ...soundDecision(sum, problem),
  })
  return problem
}
