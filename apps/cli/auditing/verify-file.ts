/** Implements `psephos verify FILE`, for a dossier, a declaration or an archive. */

import { DECLARATION_BYTES_MAX, type DossierFile, type FileKind } from '../../../client/archive/index.ts'
import type { ElectionFigures } from '../../../client/index.ts'
import { companionFileOf, proofsFileOf, recordFigures } from '../../../client/index.ts'
import {
  type DecidedElection,
  decide,
  decisionJson,
  openTies,
  resultView,
} from '../../../client/verdict/index.ts'
import { compact, isoTime, mapAsync, minOf, shell, unique } from '../../../core/base/index.ts'
import { hasResult } from '../../../core/ledger/index.ts'
import {
  auditFailure,
  describeFailure,
  type NamedArchive,
  type OpenDossier,
  openInput,
  requireKind,
  requireSound,
  runTimedAudit,
  sourceOfShared,
  startAuditThreads,
  unpackDossier,
  type VerifyOptions,
} from '../../office/audit/index.ts'
import { ENGLISH_VERDICTS, joinLines, OfficeError, oneLine, resultText } from '../../office/base/index.ts'
import {
  type DeclaredResult,
  declaredFigures,
  isDirectory,
  type MatchedArchive,
  matchArchives,
  openArchivesAt,
  readElectionId,
  soundDecision,
  type VerifiedDeclaration,
  verifyDeclaration,
} from '../../office/documents/index.ts'
import { trustOf } from '../../office/network/index.ts'
import type { CommandContext } from '../context.ts'
import type { OutputPassage } from '../layout/layout.ts'
import { describeSigners, requireKnownValidators, withKnownValidators } from './known-validators.ts'

export interface FileOptions extends VerifyOptions {
  /** An archive, a dossier, or the directory with the archives of a poll or series. */
  readonly archive?: string
}

/**
 * Prints the results that a declaration proves, and checks the archives against them. Without a declaration, it
 * asks the network. A dossier's own genesis file is never trusted.
 */
export async function runVerifyFile(
  file: string,
  options: FileOptions,
  context: CommandContext,
): Promise<void> {
  const { kind, declarations, archives: own, others: unchecked } = await openFile(file)
  const [first, ...further] = declarations
  const { archive: path = file } = options
  const archives = [...own, ...(options.archive === undefined ? [] : await openArchivesAt(path))]
  if (first === undefined) return verifyByNetwork(path, archives, unchecked, options, context)

  const trust = await trustOf(options)
  const verify = async ({ name, content }: DossierFile): Promise<VerifiedDeclaration & { name: string }> => {
    const verified = await verifyDeclaration(new TextDecoder().decode(content), trust)
    const { results, genesis } = verified
    const heights = results.flatMap(({ parts }) => parts.map(({ block }) => block.height))
    for (const height of [...heights, genesis.height]) requireKnownValidators(trust, genesis, height)
    return { ...verified, name }
  }
  const main = await verify(first)
  const others = await mapAsync(further, verify)
  const { id, results, genesis } = main
  const forged = [main, ...others].find(({ difference }) => difference !== undefined)
  const parts = results.flatMap((result) => result.parts)
  const records = parts.map(({ record }) => record).filter(hasResult)

  // One archive may stand alone, as in the dossier that release 0.9 made for one electorate of a poll.
  const isAlone =
    archives.length === 1 && [path, `${path}/election.bel`].includes(archives[0]!.name) && !isDirectory(path)
  const matched =
    kind === 'declaration' && options.archive === undefined
      ? []
      : matchArchives(path, archives, records, !isAlone)
  const isAudited = kind === 'dossier'
  if (isAudited && !forged) await auditArchives(matched, options, context)

  const views = results.map((result) => {
    const figures = declaredFigures(result)
    const printed = printResult(result.id, result.name, figures, context)
    const blocks = result.parts.map(({ record, block: { height, time, blockId, signers } }) => ({
      election: record.draft.uuid,
      height,
      time: isoTime(time),
      id: blockId,
      signers,
    }))
    const printedDecision = !forged && result.misprint ? decisionJson(result.misprint) : undefined
    return { ...printed, printedDecision, blocks }
  })

  const corrections = forged ? [] : results.flatMap(describeMisprint)
  const isVerdictCorrected = corrections.some(({ hasOtherVerdict }) => hasOtherVerdict)
  context.say(
    `A quorum of the validators of "${oneLine(trust.genesis.network)}" certified the above as declared.`,
    describeSigners(
      trust,
      genesis,
      minOf(parts, ({ block }) => block.height),
    ),
  )
  if (!forged)
    context.say(
      corrections.length === 0
        ? `Every word and figure in ${main.name} follows from that. No network was needed.`
        : joinLines(
            `${main.name} is genuine, but its ${isVerdictCorrected ? 'verdict' : 'turnout'} is wrong. Rely on the ` +
              'result above. Release 0.7 counted struck-off voters for a quorum, instead of paper ballots.',
            ...corrections.flatMap(({ lines }) => lines),
            `To print the corrected declaration: ${shell`psephos records ${id} --declaration NEW.html --home DIR`}`,
          ),
      ...matched.map(({ name, record }) =>
        record
          ? `${name} belongs to it${isAudited ? ', and passes the audit' : ''}.`
          : isAudited && `${name} is no part of the declaration, and is not certified here.`,
      ),
      matched.length > 0 &&
        !isAudited &&
        `To recount: ${shell`psephos audit ${isDirectory(path) ? matched[0]!.name : path}`}`,
      ...records
        .filter((record) => !matched.some((archive) => archive.record === record))
        .map(({ draft }) => `No archive was checked for ${oneLine(draft.name)}; name one with --archive.`),
      describeUnchecked(unchecked),
    )

  const unproved = [...unchecked, ...matched.flatMap(({ name, record }) => (record ? [] : name))]
  context.end({
    ok: !forged,
    declaration: main.name,
    id,
    isVerdictCorrected,
    results: views,
    archives: archivesJson(matched),
    ...(unproved.length > 0 && { unchecked: unproved }),
  })
  if (forged)
    throw new OfficeError(
      'declaration-differs',
      `${forged.name} differs from its proof: ${forged.difference}. Rely only on the result above`,
    )
}

/** Opens a dossier. A declaration or an archive counts as a dossier with nothing else. */
async function openFile(name: string): Promise<OpenDossier & { readonly kind: FileKind }> {
  const input = await openInput(name)
  const source = sourceOfShared(input)
  const kind = requireKind(name, source, 'dossier', 'declaration', 'archive')
  const empty = { kind, declarations: [], archives: [], others: [] }
  if (kind === 'dossier') return { kind, ...(await unpackDossier(name, input)) }
  if (kind === 'archive') return { ...empty, archives: [{ name, archive: input }] }
  if (source.length > DECLARATION_BYTES_MAX)
    throw new OfficeError('file-too-large', `${name} is too large for a declaration`)
  return { ...empty, declarations: [{ name, content: source.read(0, source.length) }] }
}

/** Prints a result, and returns it for `--json`. */
function printResult(id: string, name: string, figures: ElectionFigures, context: CommandContext): object {
  context.say(`${oneLine(name)} (${id})\n`, resultText(decide(figures)), '')
  return { id, name, ...soundDecision(figures) }
}

function describeUnchecked(names: readonly string[]): OutputPassage {
  return (
    names.length > 0 &&
    `Not checked, because they have no proof: ${names.join(', ')}. Compare them with the result above.`
  )
}

/** Checks archives against the records that the network certifies now. */
async function verifyByNetwork(
  path: string,
  archives: readonly NamedArchive[],
  unchecked: readonly string[],
  options: FileOptions,
  context: CommandContext,
): Promise<void> {
  const uuids = archives.map((archive) => {
    const uuid = readElectionId(archive)
    if (uuid !== undefined) return uuid
    throw new OfficeError(
      'wrong-file',
      `${archive.name} is damaged, or is no dossier (.zip), declaration or archive (.bel)`,
    )
  })
  context.progress('without a declaration, only the network can certify an archive; asking it')
  const records = await withKnownValidators(options, context, ({ client }) =>
    mapAsync(unique(uuids), async (uuid) => (await client.election(uuid)).record),
  )
  const open = records.find(({ result }) => result === undefined)?.draft.uuid
  if (open !== undefined)
    throw new OfficeError(
      'wrong-phase',
      `${open} has no result; to check its ballots so far: ${shell`psephos verify ${open} ${context.given.network}`}`,
    )

  const matched = matchArchives(path, archives, records, true)
  await auditArchives(matched, options, context)
  const results = records.map((record) => {
    const figures = recordFigures(record)
    return printResult(figures.uuid, figures.name, figures, context)
  })
  context.say(
    ...matched.map(({ name }) => `${name} is the archive that a quorum certified, and passes the audit.`),
    describeUnchecked(unchecked),
  )
  context.end({
    results,
    archives: archivesJson(matched),
    ...(unchecked.length > 0 && { unchecked }),
  })
}

/** Audits each archive, with the files that came with it or else those of its record. */
async function auditArchives(
  archives: readonly MatchedArchive[],
  { threads }: FileOptions,
  context: CommandContext,
): Promise<void> {
  for (const { name, archive, record, ...own } of archives) {
    const { proofs = record && proofsFileOf(record), companion = record && companionFileOf(record) } = own
    const workers = startAuditThreads(archive.length, threads)
    const audit = await runTimedAudit(archive, context, workers, context.signal(), {
      proofs,
      companion,
      ...(record && { record }),
    })
    requireSound(name, audit.report)
    if (audit.companion.status === 'wrong')
      throw new OfficeError('audit-failed', `the companion beside ${name} is not that of its election`)
    const problem = record && describeFailure({ record }, audit)
    if (problem !== undefined) throw auditFailure(problem)
  }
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
