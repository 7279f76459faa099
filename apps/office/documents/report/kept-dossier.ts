/**
 * Verifies the files that a registrar keeps of a vote, before the network deletes its ballots: the desk's dossier, or
 * the archives of an export. Each archive must have the board that is certified now, and pass the audit. Reports and
 * tables can be written again from the record, so only their checksums are compared.
 */

import { closeSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { kindOfFile } from '../../../../client/archive/files.ts'
import type { TrustRoot } from '../../../../client/types.ts'
import { fromHex } from '../../../../core/base/bytes.ts'
import { mapAsync, unique } from '../../../../core/base/lists.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import { statusOf } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import type { VerifiedDossier } from '../../acts/disposal/evidence.ts'
import {
  type NamedArchive,
  type OpenDossier,
  openInput,
  type SharedArchive,
  sourceOfShared,
  unpackDossier,
} from '../../audit/file-source.ts'
import { loadRecordProofs } from '../../audit/verify.ts'
import { say, type TranslatableMessage } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { isFailure } from '../../base/error.ts'
import { hashArchive, loadArchiveFacts } from './archive.ts'
import { verifyDeclaration } from './declaration.ts'
import { declaredRecords } from './declaration-layout.ts'
import {
  auditArchives,
  findBoardFault,
  findRecord,
  listArchivePaths,
  type MatchedArchive,
} from './declared-archives.ts'

/** A file on disk, or one that a clerk has uploaded. */
export interface KeptFile {
  readonly name: string
  readonly content: SharedArchive
}

export interface DossierCheck {
  /** The elections of the disposal, as they are certified now. */
  readonly records: readonly ElectionRecord[]
  readonly trust: TrustRoot
  readonly reporter: Reporter
  /** An earlier outcome. If the files are still the same, their ballots are not audited again. */
  readonly earlier?: VerifiedDossier | undefined
}

/** Like {@link verifyKeptFiles}, for dossiers, archives and directories of archives on disk. */
export async function verifyKeptPaths(
  paths: readonly string[],
  check: DossierCheck,
): Promise<VerifiedDossier> {
  using opened = new DisposableStack()
  const files: KeptFile[] = []
  for (const name of unique(paths.flatMap(listArchivePaths))) {
    const content = await openInput(name)
    if ('file' in content) opened.defer(() => closeSync(content.file))
    files.push({ name, content })
  }
  if (files.length === 0) throw new Refusal('wrong-file', say.disposal.dossier.wrongKind({ file: paths }))
  return await verifyKeptFiles(files, check)
}

/**
 * Fails with `wrong-file`, `dossier-foreign`, `dossier-outdated` or `dossier-damaged`. The plan of the disposal checks
 * that no archive is missing.
 */
export async function verifyKeptFiles(
  files: readonly KeptFile[],
  check: DossierCheck,
): Promise<VerifiedDossier> {
  const { reporter, earlier } = check
  reporter.progress('comparing the dossier with the certified record')
  const hashes = unique(files.map(({ content }) => hashArchive(sourceOfShared(content)))).sort()
  const hash = hashes.length === 1 ? hashes[0]! : sha256Hex(hashes.join(''))

  const opened = await mapAsync(files, (file) => blame(file.name, openKept(file)))
  const archives = opened.flatMap(({ archives }) => archives).map((archive) => matchArchive(archive, check))
  for (const [i, dossier] of opened.entries())
    if (dossier.isZip)
      await blame(files[i]!.name, checkDeclarations(files[i]!.name, dossier, archives, check))

  const verified = { hash: fromHex(hash)!, records: unique(archives.map(({ record }) => record!)) }
  if (earlier?.hash.toHex() === hash) return verified
  for (const archive of archives) {
    const { name, record, proofs = await loadRecordProofs(name, record!) } = archive
    await blame(name, auditArchives([{ ...archive, proofs }], reporter))
  }
  return verified
}

async function openKept({ name, content }: KeptFile): Promise<OpenDossier & { readonly isZip: boolean }> {
  const kind = kindOfFile(sourceOfShared(content))
  if (kind === 'archive')
    return { isZip: false, archives: [{ name, archive: content }], declarations: [], others: [] }
  if (kind !== 'dossier') throw new Refusal('wrong-file', say.disposal.dossier.wrongKind({ file: [name] }))

  const dossier = await unpackDossier(name, content)
  for (const entry of dossier.others) {
    const bytes = await entry.read().catch(ignoreError)
    if (!bytes || crc32(bytes) !== entry.checksum) throw damaged(entry.name, say.proofs.wrongChecksum)
  }
  return { ...dossier, isZip: true }
}

function matchArchive(named: NamedArchive, { records }: DossierCheck): MatchedArchive {
  const source = sourceOfShared(named.archive)
  const { election, head } = loadArchiveFacts(source)
  if (election === undefined) throw damaged(named.name, say.proofs.notWhole)
  const record = records.find(({ draft, board }) => board && draft.uuid === election.uuid)
  if (record === undefined) throw foreign(named.name, election.name, election.uuid)

  const fault = findBoardFault(source, record)
  if (fault === undefined) return { ...named, record }
  // An earlier archive is whole in itself. It can be longer, because the count leaves some ballots out.
  const isEarlier =
    head !== undefined &&
    !findBoardFault(source, { ...record, board: { ...head, hash: fromHex(head.hash)! } })
  if (!isEarlier) throw damaged(named.name, fault)
  throw new Refusal('dossier-outdated', say.disposal.dossier.earlier({ file: named.name }), 'save-dossier')
}

/** Checks that a zip has the genuine declaration of each declared result whose archive it has. */
async function checkDeclarations(
  file: string,
  { declarations, archives }: OpenDossier,
  matched: readonly MatchedArchive[],
  { records, trust }: DossierCheck,
): Promise<void> {
  const declared = new Set<string>()
  for (const { name, content } of declarations) {
    const { results, difference } = await verifyDeclaration(new TextDecoder().decode(content), trust)
    if (difference !== undefined) throw damaged(name, difference)
    for (const { draft } of declaredRecords(results)) {
      if (!findRecord(records, draft.uuid)) throw foreign(name, draft.name, draft.uuid)
      declared.add(draft.uuid)
    }
  }

  const isEarly = matched.some(
    ({ name, record }) =>
      archives.some((own) => own.name === name) &&
      statusOf(record!) === 'declared' &&
      !declared.has(record!.draft.uuid),
  )
  if (isEarly)
    throw new Refusal('dossier-outdated', say.disposal.dossier.undeclared({ file }), 'save-dossier')
}

/** The failures that say nothing about a file's content. */
const BLAMELESS = ['interrupted', 'file-unreadable', 'file-too-large', 'upgrade-needed', 'wrong-file']

/** Turns the failure of a check into a refusal that names the file. */
function blame<T>(file: string, checking: Promise<T>): Promise<T> {
  return checking.catch((error: unknown) => {
    if (!isFailure(error) || BLAMELESS.includes(error.code) || error.code.startsWith('dossier-')) throw error
    throw damaged(file, (error as Partial<Refusal>).words ?? error.message)
  })
}

function damaged(file: string, fault: string | TranslatableMessage): Refusal {
  return new Refusal('dossier-damaged', say.disposal.dossier.damaged({ file, fault }), 'save-dossier')
}

function foreign(file: string, name: string, id: string): Refusal {
  return new Refusal('dossier-foreign', say.disposal.dossier.foreign({ file, name: [name], id }))
}
