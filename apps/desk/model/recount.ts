/** Fetches and recounts public records, and stores them with their reports. */

import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { allRecords } from '../../../client/index.ts'
import { statusOf } from '../../../core/ledger/index.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { auditFailure } from '../../office/audit/index.ts'
import { makePrivateDirectory, partOf, type Reporter, replaceFile } from '../../office/base/index.ts'
import {
  type CertifiedContent,
  fetchDeclarationPage,
  groupReport,
  savePublicRecord,
} from '../../office/documents/index.ts'
import type { NetworkConnection } from '../../office/network/index.ts'
import { afterwardsFile, isCurrent, stateOf } from '../store/afterwards.ts'
import { ElectionFolder } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import type { DeskFolder } from '../store/folder.ts'
import { hasMisprint, keepSuperseded } from '../store/superseded.ts'
import { recordFiles } from './public-files.ts'

interface Recount {
  readonly desk: DeskFolder
  readonly folder: ElectionFolder
  readonly language: Texts['tag']
  /** The number of calls about check numbers. */
  readonly calls: number | undefined
  /** The id of the poll with which the election is declared. */
  readonly poll?: string | undefined
}

export async function recountElection(
  { folder, language, calls, poll }: Recount,
  connection: NetworkConnection,
  reporter: Reporter,
): Promise<CertifiedContent> {
  // The election's folder does not exist yet if this desk was not involved in the election.
  await makePrivateDirectory(folder.path)
  if (await hasMisprint(folder, connection.trust)) {
    await keepSuperseded(folder, 'declaration.html')
    await keepSuperseded(folder, 'report.html')
    // The clerk has yet to archive the corrected declaration.
    await afterwardsFile(folder).set({ archivedAt: undefined })
  }

  const content = await savePublicRecord(
    folder.uuid,
    recordFiles(folder),
    connection,
    reporter,
    language,
    calls,
  )
  const { chain, board, problem } = content
  const { record } = chain.records.read
  if (statusOf(record) === 'declared') {
    const declaration = await fetchDeclarationPage(poll ?? folder.uuid, connection, language)
    await replaceFile(fileIn(folder.path, 'declaration.html'), declaration)
  }

  await afterwardsFile(folder).change((after) => ({
    ...after,
    record: { state: stateOf(record), ballots: board?.audit.ballots ?? 0, problem, language, calls },
    // After corrected paper totals or further calls, the files in the town's archive are out of date.
    archivedAt: isCurrent(after, record) ? after.archivedAt : undefined,
  }))
  return content
}

/** Recounts all ballot papers or motions, and writes their one report. Then throws if it has found a fault. */
export async function recountSeries(
  { desk, folder, language, calls }: Recount,
  connection: NetworkConnection,
  reporter: Reporter,
): Promise<void> {
  const series = await connection.client.wholeGroup(folder.uuid)
  if (series.series === undefined) return

  const counted = allRecords(series).filter(({ result }) => result !== undefined)
  const step = (i: number): Reporter =>
    partOf(reporter, i / (counted.length + 1), (i + 1) / (counted.length + 1))
  const audited = new Map<string, CertifiedContent>()
  for (const [i, { draft }] of counted.entries()) {
    const memberFolder = new ElectionFolder(desk, draft.uuid)
    const recount = { desk, folder: memberFolder, language, calls: undefined }
    audited.set(draft.uuid, await recountElection(recount, connection, step(i)))
  }

  const { page, problem } = await groupReport(
    series,
    connection,
    step(counted.length),
    language,
    calls,
    audited,
  )

  await makePrivateDirectory(folder.path)
  const statesInJointReport = Object.fromEntries(
    [...audited].map(([uuid, { chain }]) => [uuid, stateOf(chain.records.read.record)]),
  )
  const stored = Object.entries((await afterwardsFile(folder).read()).statesInJointReport ?? {})
  // The state of a declared result changes only if the stored report may miscount its quorum.
  if (stored.some(([uuid, state]) => state.startsWith('declared') && state !== statesInJointReport[uuid]))
    await keepSuperseded(folder, 'series-report.html')

  await replaceFile(fileIn(folder.path, 'series-report.html'), page)
  if (counted.some((record) => statusOf(record) === 'declared')) {
    const declaration = await fetchDeclarationPage(folder.uuid, connection, language)
    await replaceFile(fileIn(folder.path, 'declaration.html'), declaration)
  }
  await afterwardsFile(folder).set({ callsInJointReport: calls, statesInJointReport })
  if (problem !== undefined) throw auditFailure(problem)
}

export async function storedSeriesReport(
  folder: ElectionFolder,
): Promise<{ readonly time: number; readonly open: () => AsyncIterable<Uint8Array> } | undefined> {
  const file = fileIn(folder.path, 'series-report.html')
  const written = await stat(file).catch(() => undefined)
  return written && { time: written.mtimeMs, open: () => createReadStream(file) }
}
