/**
 * Implements `psephos export` and `psephos records`, for one election or for all elections of a poll or series.
 */

import { memberOf } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { countGroup } from '../../../client/queries/results.ts'
import { addMembers, listReported } from '../../../client/records/groups.ts'
import type { ElectionRecords } from '../../../client/records/types.ts'
import { optionArgs, shell } from '../../../core/base/shell.ts'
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
import { statusFields } from '../../office/documents/text/course.ts'
import { groupField } from '../../office/documents/text/group-text.ts'
import {
  pollVerdictLines,
  recordsJson,
  recordsText,
  soundDecision,
} from '../../office/documents/text/records-text.ts'
import type { ConnectionOptions, NetworkConnection } from '../../office/network/connection.ts'
import { fetchModel } from '../../office/network/queries/members.ts'
import { otherQuestionsMessage } from '../../office/network/queries/polls.ts'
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
    const group = await fetchModel(client, id)
    return { group, archives: await exportArchives(client, group, options.out, context) }
  })

  const hints: (string | undefined)[] = []
  if (options.hints) for (const { archive } of archives) hints.push(await writeHints(archive, context))

  const views = archives.map(({ member, isUpdate, hasPaper, hasChanges, ...written }, i) => {
    const { archive, proofs, companion, files, pollSize, statusFile, bytes, ballots } = written
    const { network } = context.given
    const caveat = (text: string, advice: string): string => (context.isForPerson ? text : text + advice)
    const audit = shell`psephos audit ${archive} ${optionArgs('--hints', hints[i])}`

    context.say(
      `${archive}: ${bytes} bytes, ${context.count(ballots, 'ballot')}, phase ${statusText(member)}; ` +
        'its last event is certified by a quorum.',
      isUpdate && 'It extends the earlier archive in this file: nothing is missing or changed.',
      proofs !== undefined && `${proofs}: the proofs of the decryptions. Keep it beside the archive.`,
      companion !== undefined && `${companion}: any rules and translations. Keep it beside the archive.`,
      files !== undefined && `${files}: the statements, pictures and documents.`,
      statusFile !== undefined &&
        `${statusFile}: what these ballots lack for a count. Keep it beside the archive.`,
      pollSize !== undefined && `${pollSize}: the number of electorates. Keep it beside the archive.`,
      hasPaper && caveat(LACKS_PAPER, shell` For the whole result: psephos election result ${id} ${network}`),
      hasChanges && caveat(LACKS_CHANGES, shell` To check them: psephos verify ${member.uuid} ${network}`),
      inPipe(`Recount it: ${audit}`),
      i === archives.length - 1 &&
        atTerminal(i === 0 ? 'Recount it:' : 'Recount each archive like this one:', `  ${audit}`),
    )

    return {
      ...written,
      election: member.uuid,
      ...statusFields(member),
      hints: hints[i],
      lacksPaperBallots: hasPaper || undefined,
    }
  })

  const groupView = { ...groupField(group), [group.addsUp ? 'archives' : 'members']: views }
  context.end(group.only ? views[0]! : groupView)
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
    const group = await fetchModel(network.client, id)
    if (html === undefined) return printRecords(group, network, context)
    const problem = await (group.only
      ? writeElectionReport(id, html, network, context, language)
      : writeGroupReport(group, html, network, context, language))
    if (problem !== undefined) throw auditFailure(problem)
  })
}

async function printRecords(
  group: GroupModel,
  { client, trust }: NetworkConnection,
  context: CommandContext,
): Promise<void> {
  const { addsUp } = group
  const { otherQuestions } = addsUp ? await countGroup(group) : {}
  const allActs: ElectionRecords[] = []
  for (const { uuid } of listReported(group)) {
    context.progress(`looking for the acts of election ${uuid}, and verifying the blocks that have them`)
    allActs.push(await client.records(uuid))
  }

  if (otherQuestions) warn(context, otherQuestionsMessage(otherQuestions))
  const sum = addsUp && !otherQuestions ? addMembers(allActs.map(({ read }) => read)) : undefined
  context.say(
    ...pollVerdictLines(group.id, sum),
    allActs.map((records) => recordsText(records, trust.genesis.network, context)).join('\n\n\n'),
  )

  const views = allActs.map((records) => recordsJson(records))
  if (group.only) return context.end(views[0] ?? {})
  const electorates = views.map((view, i) => ({ electorate: group.members[i]?.name, ...view }))
  const members = addsUp ? { ...soundDecision(sum), electorates } : { members: views }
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
    `${file}: the report of ${oneLine(memberOf(read).title)}, with ${acts.length} acts${audited}. ` +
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
  group: GroupModel,
  file: string,
  network: NetworkConnection,
  context: CommandContext,
  language?: Language,
): Promise<string | undefined> {
  await requireFree(file)
  const { page, sum, problem } = await groupReport(group, network, context, language)
  await writeNewFile(file, page, 0o644)

  const failures = problem === undefined ? [] : [`a check that ${context.stress('failed')}`]
  const [contents, part] = group.addsUp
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
