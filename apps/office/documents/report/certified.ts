/**
 * Writes the reports of elections and their groups that a network has certified. A report lists every step of the
 * election, and includes an audit of every ballot.
 */

import { type DeclarationProof, verifyDeclarationProof } from '../../../../client/archive/declaration.ts'
import type { CertifiedExport } from '../../../../client/archive/export.ts'
import type { DossierFile } from '../../../../client/archive/files.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { asResult } from '../../../../client/error.ts'
import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { pollDifferences } from '../../../../client/queries/results.ts'
import { statusFileOf } from '../../../../client/records/archive-status.ts'
import { addMembers, listReported } from '../../../../client/records/groups.ts'
import type { ElectionRecords } from '../../../../client/records/types.ts'
import type { ElectionFigures } from '../../../../client/result/figures.ts'
import { sumOf } from '../../../../core/base/collections.ts'
import type { ByteSource } from '../../../../core/election/archive/read-tar.ts'
import type { AuditFiles } from '../../../../core/election/audit/limits.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import {
  fetchArchive,
  listAuditFiles,
  type TemporaryFile,
  withTemporaryFile,
} from '../../audit/fetch-archive.ts'
import { sourceOfShared } from '../../audit/file-source.ts'
import { writeAuditFiles } from '../../audit/sidecar-files.ts'
import { type AuditSummary, runTimedAudit } from '../../audit/timed-audit.ts'
import { describeFailure } from '../../audit/verify.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { partOf, type Reporter } from '../../base/diagnostics/reporter.ts'
import { orFail } from '../../base/error.ts'
import { replaceFile, replaceFileBy, requireFree, writeNewFile } from '../../base/files/read-write.ts'
import type { NetworkConnection } from '../../network/connection.ts'
import { requireAddable } from '../../network/queries/polls.ts'
import { loadArchiveFacts, piecesOf } from './archive.ts'
import type { Language } from './languages.ts'
import { drawReport, type ProvedContent } from './proof.ts'

export interface CertifiedContent extends ProvedContent {
  /** The summary of the audit. Undefined before the election opens. */
  readonly summary?: AuditSummary
}

type Network = Pick<NetworkConnection, 'client' | 'trust'>

/** Writes the report of an election. If the audit finds a problem, the report says so. */
export async function reportElection(
  uuid: string,
  file: string,
  network: Network,
  reporter: Reporter,
  language?: Language,
): Promise<CertifiedContent> {
  await requireFree(file)
  const content = await contentOf(uuid, network, reporter)
  await writeNewFile(file, await drawReport([content], { language }, network.client), 0o644)
  return content
}

/** Writes the report of an election, its archive, proofs and companion. Replaces existing files. */
export async function savePublicRecord(
  uuid: string,
  files: { readonly report: string; readonly archive: string },
  network: Network,
  reporter: Reporter,
  language?: Language,
  calls?: number,
): Promise<CertifiedContent> {
  const content = await contentOf(uuid, network, reporter, async (archive, beside) => {
    await replaceFileBy(files.archive, async (draft) => {
      for (const piece of piecesOf(archive)) await draft.write(piece)
    })
    await writeAuditFiles(files.archive, beside)
  })
  await replaceFile(files.report, await drawReport([content], { language, calls }, network.client))
  return content
}

/**
 * Returns the report of a poll or series, the sum of a poll, and the first problem found. Audits each election,
 * unless `audited` has it by its uuid.
 */
export async function groupReport(
  group: GroupModel,
  network: Network,
  reporter: Reporter,
  language?: Language,
  calls?: number,
  audited?: ReadonlyMap<string, CertifiedContent>,
): Promise<{
  readonly page: string
  readonly sum: ElectionFigures | undefined
  readonly problem: string | undefined
}> {
  requireAddable(pollDifferences(group))
  const { addsUp } = group
  const members = listReported(group)

  const contents: CertifiedContent[] = []
  let problem: string | undefined
  for (const [i, { uuid }] of members.entries()) {
    const label = addsUp ? group.members[i]!.name : uuid
    if (addsUp) reporter.progress(`${label}:`)
    const step = partOf(reporter, i / members.length, (i + 1) / members.length)
    const content = audited?.get(uuid) ?? (await contentOf(uuid, network, step))
    if (content.problem !== undefined) problem ??= `${label}: ${content.problem}`
    contents.push(content)
  }

  const page = await drawReport(contents, { language, calls, group }, network.client)
  const reads = contents.map(({ chain }) => chain.records.read)
  return { page, sum: addsUp ? addMembers(reads) : undefined, problem }
}

/** Verifies the changes of plans and the ballots that were left out, as `psephos verify` does. */
async function problemOfChanges(
  client: Client,
  { record, height }: CertifiedExport,
  archive: ByteSource,
): Promise<string | undefined> {
  const urn = await asResult(client.urn({ record, height, archive }))
  if (!urn.ok && urn.error.code === 'urn-wrong') return urn.error.detail
  orFail(urn)
  return undefined
}

/**
 * Reads and audits an election. The archive is downloaded to a temporary file and passed to `keep` before
 * that file is deleted.
 */
function contentOf(
  uuid: string,
  { client, trust }: Network,
  reporter: Reporter,
  keep?: (archive: ByteSource, beside: AuditFiles) => Promise<void>,
): Promise<CertifiedContent> {
  return withTemporaryFile(async (archive) => {
    reporter.progress('fetching the acts and the public record of the election, and verifying them')
    const { records, proof, certified } = await readAtOnce(
      { client, trust },
      uuid,
      archive,
      partOf(reporter, 0, 0.5),
    )
    const chain = { records, trust }
    // An administrator must not be able to prevent a report with a missing or damaged logo.
    const fetched = await asResult(client.logo(records.read.record))
    const logo = fetched.ok ? fetched.value : undefined
    if (certified === undefined) return { chain, proof, logo }

    const beside = listAuditFiles(certified)
    const audit = await runTimedAudit(
      archive.shared(),
      partOf(reporter, 0.5, 1),
      undefined,
      reporter.signal(),
      beside,
    )
    const source = sourceOfShared(archive.shared())
    const problem = describeFailure(certified, audit) ?? (await problemOfChanges(client, certified, source))

    const facts = loadArchiveFacts(source)
    await keep?.(source, beside)
    const board = { facts, audit: audit.report }
    return { chain, proof, logo, board, summary: audit.summary, problem }
  })
}

/**
 * Maximum number of attempts to read an election's acts and its archive so that both show the same state. An
 * attempt fails only if the status changes, a registrar acts or a decryption arrives between the two reads.
 */
const TRIES_MAX = 5

/**
 * Reads the acts of an election and writes its archive to a file, making sure that both show the same state.
 * Before the election opens, there is no archive, and only the acts are returned.
 */
async function readAtOnce(
  { client, trust }: Network,
  uuid: string,
  archive: TemporaryFile,
  reporter: Reporter,
): Promise<{
  readonly records: ElectionRecords
  readonly proof: DeclarationProof
  readonly certified?: CertifiedExport
}> {
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const records = await client.records(uuid)
    const { record } = records.read
    await archive.restart()
    const certified = record.board && (await fetchArchive(client, uuid, archive, reporter))
    const proof = await client.declarationProof([uuid], true)
    const proved = orFail(verifyDeclarationProof(proof, trust)).elections[0]!
    if ([certified ?? proved, proved].every((other) => progressOf(other.record) === progressOf(record)))
      return { records, proof, ...(certified && { certified }) }
  }
  throw new Refusal('untrusted-answer', say.audit.otherStates)
}

/** Sums up an election's status, its decryptions, and the registrars' signatures and retractions of requests. */
function progressOf(record: ElectionRecord): string {
  return [statusOf(record), record.decryptions.length, sumOf(record.changes?.acts ?? [])].join()
}

/** Returns the file that a dossier has beside an archive if a count of its rankings or grades needs it. */
export function listStatusFiles({ record }: Member): readonly DossierFile[] {
  const content = statusFileOf(record)
  return content ? [{ name: 'election.status', content }] : []
}
