/** Recounts a vote, and stores its archives, reports and declaration. */

import { rm } from 'node:fs/promises'
import type { Member } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { pollDifferences } from '../../../client/queries/results.ts'
import { sumOf } from '../../../core/base/collections.ts'
import { collect, mapAsync } from '../../../core/base/lists.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { auditFailure } from '../../office/audit/verify.ts'
import { partOf, type Reporter } from '../../office/base/diagnostics/reporter.ts'
import { makePrivateDirectory, replaceFile } from '../../office/base/files/read-write.ts'
import {
  type CertifiedContent,
  groupReport,
  savePublicRecord,
} from '../../office/documents/report/certified.ts'
import { fetchDeclarationPage } from '../../office/documents/report/declaration.ts'
import { stateOf } from '../../office/documents/report/result-state.ts'
import type { NetworkConnection } from '../../office/network/connection.ts'
import { afterwardsFile, type ClosingSteps, isCurrent, loadAfterwards } from '../store/afterwards.ts'
import { ElectionFolder } from '../store/election.ts'
import { fileIn } from '../store/files.ts'
import { hasMisprint, keepSuperseded } from '../store/superseded.ts'
import type { Desk } from './desk.ts'
import type { DeskElection } from './desk-election.ts'

/** The elections that share one declaration, report and dossier: a poll, a series, or a single one. */
export interface WholeVote {
  readonly id: string
  readonly name: string
  /** Undefined for a single election. */
  readonly group: GroupModel | undefined
  /** The folder with the declaration and the report. */
  readonly home: ElectionFolder
  /** The elections that have a result. */
  readonly counted: readonly (Member & { readonly folder: ElectionFolder })[]
}

export function wholeVoteOf({ folder: desk }: Pick<Desk, 'folder'>, election: DeskElection): WholeVote {
  const known = election.group
  const group = known && !known.only && !pollDifferences(known).otherQuestions ? known : undefined
  const { id, name } = group ?? { id: election.uuid, name: election.name }
  const home = new ElectionFolder(desk, group ? group.lineage[0]!.codesId : id)
  const counted = (group?.lineage ?? election.members)
    .filter(({ isCounted }) => isCounted)
    .map((member) => ({ ...member, folder: new ElectionFolder(desk, member.uuid) }))
  return { id, name, group, home, counted }
}

/** What this desk's last recount of a vote has found. */
export interface RecountStanding {
  /** The recounts of the counted elections, as far as they exist. */
  readonly recounts: readonly NonNullable<ClosingSteps['record']>[]
  /** Whether nothing has changed since. */
  readonly isUpToDate: boolean
  /** The first fault. */
  readonly problem: string | undefined
}

export async function loadRecountStanding(vote: WholeVote): Promise<RecountStanding> {
  const { group, home, counted } = vote
  const steps = await mapAsync(counted, ({ folder }) => loadAfterwards(folder))
  const { callsInJointReport = 0, statesInJointReport } = await loadAfterwards(home)
  const hasJointReport =
    group === undefined ||
    (callsInJointReport === ((await countCalls(vote)) ?? 0) &&
      group.lineage.every((member) => statesInJointReport?.[member.uuid] === stateOf(member)))

  const recounts = collect(steps, ({ record }) => record)
  return {
    recounts,
    isUpToDate: hasJointReport && counted.every((member, i) => isCurrent(steps[i]!, member)),
    problem: recounts.find(({ problem }) => problem !== undefined)?.problem,
  }
}

/** Adds up the calls about check numbers; undefined if this desk has counted none. */
async function countCalls({ home, counted }: WholeVote): Promise<number | undefined> {
  const folders = [home, ...counted.map(({ folder }) => folder).filter(({ uuid }) => uuid !== home.uuid)]
  const steps = await mapAsync(folders, loadAfterwards)
  return steps.some(({ calls }) => calls !== undefined) ? sumOf(steps, ({ calls = 0 }) => calls) : undefined
}

interface RecountOptions {
  readonly language: Texts['tag']
  /** Whether voters call this desk about check numbers. Another desk that has counted no call states no number. */
  readonly takesCalls: boolean
}

/** Audits each counted election. A fault in one of them is stored, and any other fault is thrown. */
export async function recountVote(
  vote: WholeVote,
  { language, takesCalls }: RecountOptions,
  connection: NetworkConnection,
  reporter: Reporter,
): Promise<void> {
  const { id, group, home, counted } = vote
  for (const folder of [home, ...counted.map((part) => part.folder)]) await prepareFolder(folder, connection)
  const steps = counted.length + Number(group !== undefined)
  const step = (i: number): Reporter => partOf(reporter, i / steps, (i + 1) / steps)
  const none = takesCalls ? 0 : undefined

  // A recount counts as done once it is noted, so the declaration comes first.
  if (counted.some(({ status }) => status === 'declared'))
    await replaceFile(
      fileIn(home.path, 'declaration.html'),
      await fetchDeclarationPage(id, connection, language),
    )

  const audited = new Map<string, CertifiedContent>()
  for (const [i, member] of counted.entries()) {
    const { folder } = member
    const { uuid, path } = folder
    const { calls = group?.series ? undefined : none } = await loadAfterwards(folder)
    const files = { report: fileIn(path, 'report.html'), archive: fileIn(path, 'election.bel') }
    const content = await savePublicRecord(uuid, files, connection, step(i), language, calls)
    audited.set(uuid, content)
    await afterwardsFile(folder).change((after) => ({
      ...after,
      record: {
        state: stateOf(member),
        ballots: content.board?.audit.ballots ?? 0,
        problem: content.problem,
        language,
        calls,
      },
      // After corrected paper totals or further calls, the stored dossier is out of date.
      archivedAt: isCurrent(after, member) ? after.archivedAt : undefined,
    }))
  }
  if (group === undefined) return

  const calls = (await countCalls(vote)) ?? none
  const { page, problem } = await groupReport(
    group,
    connection,
    step(counted.length),
    language,
    calls,
    audited,
  )
  const states = Object.fromEntries(group.lineage.map((member) => [member.uuid, stateOf(member)]))
  const { statesInJointReport = {}, archivedAt } = await loadAfterwards(home)
  const changed = Object.entries(statesInJointReport).filter(([uuid, state]) => state !== states[uuid])
  // The state of a declared result changes only if the stored report may miscount its quorum.
  if (changed.some(([, state]) => state.startsWith('declared')))
    await keepSuperseded(home, 'series-report.html')

  await replaceFile(fileIn(home.path, 'series-report.html'), page)
  await afterwardsFile(home).set({
    callsInJointReport: calls,
    statesInJointReport: states,
    archivedAt: changed.length > 0 ? undefined : archivedAt,
  })
  if (problem !== undefined && ![...audited.values()].some((content) => content.problem))
    throw auditFailure(problem)
}

/** Creates the folder, which a desk without a part in the election lacks, and sets a misprint aside. */
async function prepareFolder(folder: ElectionFolder, { trust }: NetworkConnection): Promise<void> {
  await makePrivateDirectory(folder.path)
  if (!(await hasMisprint(folder, trust))) return

  await keepSuperseded(folder, 'declaration.html')
  await keepSuperseded(folder, 'report.html')
  await afterwardsFile(folder).set({ archivedAt: undefined })
  await rm(fileIn(folder.path, 'declaration.html'))
}
