/**
 * Loads an election for its pages: its files, its members and the clerk's roles (administrator,
 * registrar).
 */

import type { Member } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { intersect } from '../../../core/base/lists.ts'
import type { CodedError } from '../../../core/base/result.ts'
import { choicesIn } from '../../../core/election/rules/choice.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { hasResult } from '../../../core/ledger/record/status.ts'
import type { Texts } from '../../locales/compiled/desk.ts'
import { vacanciesOf } from '../../office/acts/succession.ts'
import { canShowTimesIn, machineTimeZone } from '../../office/base/format/local-time.ts'
import { LETTERS_IN_FILE_MAX } from '../../office/base/limits.ts'
import { readTime } from '../../office/importing/tables/times.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { isArchived, isRecounted, loadAfterwards, printedAt } from '../store/afterwards.ts'
import { loadDeletionDay } from '../store/attendance.ts'
import { isTried } from '../store/checks.ts'
import { accessOf, paperSetting } from '../store/draft.ts'
import type { ElectionProgress } from '../store/election.ts'
import { exchangesWithVoters, loadCounted } from '../store/enrolment.ts'
import { heldOffices, isRemoved } from '../store/keys.ts'
import { findPaperPlace } from '../store/letters.ts'
import { summariseMails } from '../store/mail.ts'
import { rollHash } from '../store/roll-hash.ts'
import { afterCorrections } from './changes/copies.ts'
import { type Desk, folderOf } from './desk.ts'
import type { DeskElection } from './desk-election.ts'
import { draftProblems } from './draft.ts'
import { fetchDecisions } from './ending.ts'
import { valueIn } from './failures.ts'
import { readFollowUps } from './follow-ups.ts'
import { fetchPublishedPoll, loadSentGroups } from './groups.ts'
import { type PublishedElection, resolveElection, unpublished } from './members.ts'
import { loadPaperStatus } from './paper/status.ts'
import { findTakenBack } from './paper/unstrike.ts'
import { loadSafekeeping } from './safekeeping/status.ts'
import { type DeskFiles, type ElectionSnapshot, jointMembers } from './tasks/task.ts'
import { settledFiles } from './voters/settled.ts'
import { findStoredRegister } from './voters/stored-register.ts'

export type { DeskElection }

/** Reads an election. Returns undefined if neither the desk nor the network has it. See {@link settledFiles}. */
export async function loadElection(
  desk: Desk,
  uuid: string,
  settles = false,
): Promise<DeskElection | undefined> {
  if (!isUuid(uuid)) return undefined

  const { network, now } = desk
  const stored = folderOf(desk, uuid)
  const { hasDraft } = stored
  const [resolved, offices, held] = await Promise.all([
    resolveElection(network!, stored),
    network!.offices(),
    heldOffices(desk.folder),
  ])
  if (resolved.members.length === 0 && !hasDraft) return undefined

  const { folder, progress, originalMaker } = await settledFiles(desk, resolved, settles)
  // Hide an election that another administrator has published under the uuid of this desk's draft.
  const published: PublishedElection = isTaken(resolved.slowest, progress)
    ? unpublished(folder, resolved.reading)
    : { ...resolved, folder }
  const { members, slowest, single, acceptedRoll, papers } = published

  const draft = await folder.draft.read()
  const timeZone = await electionZone(desk, uuid, slowest)
  const opening = readTime(draft.opensAt, now, timeZone)
  const roll = folder.roll()
  const exchanges = single && (await network!.exchanges(single)).value
  const counted = await loadCounted(folder)
  const [administrator, registrar] = ['administrator', 'registrar'].map(
    (office) => held.find((holder) => holder.office === office)?.publicKey,
  )
  const together = jointMembers(published)

  const files: DeskFiles = {
    hasDraft,
    isDraftComplete: hasDraft && draftProblems(draft, now).length === 0,
    isForGroups: draft.electorates !== undefined,
    logsIn: accessOf(draft) !== 'letters' || counted !== undefined || choicesIn(papers?.series).length > 0,
    exchangesWithVoters: counted && exchangesWithVoters(counted),
    opensAt: valueIn(opening),
    isRecounted: await isRecounted(desk.folder, members),
    isTried: await isTried(folder, draft),
    voters: progress.voters?.voters,
    roll: roll && (await rollHash(roll, acceptedRoll)),
    hasKeptRegister:
      findStoredRegister(published) !== undefined &&
      (!progress.isHandedBack || progress.comparedLists?.[acceptedRoll!] !== undefined),
    safekeeping: await loadSafekeeping(desk, published, registrar, settles),
    lacksMailAddresses: lacksMailAddresses(progress),
    mails: await summariseMails(folder),
    isPrinted:
      progress.isDelivered === true ||
      (progress.voters !== undefined &&
        progress.printed.length >= Math.ceil(progress.voters.voters / LETTERS_IN_FILE_MAX)),
    isPutAway: await isArchived(
      folder,
      together.some((member) => hasResult(member) && !member.isDisposed),
    ),
    paper: await loadPaperStatus(desk, uuid, members, slowest?.time),
    allowsPaper:
      slowest?.terms.paper ??
      (progress.votingOnPaper || Boolean(findPaperPlace(folder, progress, draft)) || paperSetting(draft)),
    printedDeclaration: printedAt(await loadAfterwards(folder), together),
    codeSets: Object.keys(progress.codeSets ?? {}),
    ...(await readFollowUps(desk, published)),
    ...(await afterCorrections(desk, published)),
    attendance: await loadDeletionDay(folder),
  }

  const decisions = slowest && (await fetchDecisions(network!))

  const snapshot: ElectionSnapshot = {
    ...published,
    now,
    decisions,
    vacancies: decisions && vacanciesOf(together, decisions),
    isRemoved: registrar && offices.value && isRemoved(offices.value, 'registrar', registrar),
    administratorName: slowest && offices.value?.nameOf('administrator', slowest.administrator),
    files,
    originalMaker,
    exchanges: exchanges?.map(({ read }) => read) ?? [],
    administrator,
    registrar,
    nameOf: (key) => offices.value?.nameOf('registrar', key) ?? toHex(key).slice(0, 16),
  }

  const poll = (draft.electorates ?? draft.paperHeads) && (await fetchPublishedPoll(folder, network!))
  const name = papers?.series.name ?? slowest?.title ?? draft.name
  const election = { ...published, uuid, progress, snapshot, timeZone, poll, name }
  const takenBack = await findTakenBack(desk, election, settles)
  if (takenBack.length === 0) return election

  const paper = await loadPaperStatus(desk, uuid, members, slowest?.time, takenBack)
  return {
    ...election,
    ...(!settles && { takenBack }),
    snapshot: { ...snapshot, files: { ...files, paper } },
  }
}

/** Asks the lists' mappings, because the register may be locked. A list without a mapping may have addresses. */
function lacksMailAddresses({ voters, newerVoters = voters, isHandedBack }: ElectionProgress): boolean {
  const mappings = [voters?.options.mapping, newerVoters?.options.mapping]
  return !isHandedBack && mappings.every((mapping) => mapping && !mapping.columns.email?.length)
}

function isTaken(election: Member | undefined, { publisher }: ElectionProgress): boolean {
  return election !== undefined && publisher !== undefined && toHex(election.draftedBy) !== publisher
}

/**
 * Returns an error if another administrator has published an election under a uuid that this desk's draft
 * needs: its own uuid, or that of one of its groups.
 */
export async function findTakenId(
  { network }: Desk,
  { uuid, folder, progress, slowest }: DeskElection,
): Promise<CodedError<'id-taken'> | undefined> {
  if (slowest !== undefined || progress.publisher === undefined) return undefined

  const listed = uuidsOf((await network!.elections()).value ?? [])
  for (const sent of intersect([uuid, ...(await loadSentGroups(folder))], listed)) {
    const { value, problem } = await network!.election(sent)
    if (value !== undefined && isTaken(value, progress)) {
      const key = toHex(value.draftedBy)
      return { code: 'id-taken', detail: `the administrator with the key ${key} took the id ${sent} first` }
    }
    if (problem !== undefined) break
  }
  return undefined
}

/** Says why there is no certified record to show. */
export function whyNoRecord({ texts }: { readonly texts: Texts }, { reading }: DeskElection): string {
  return reading.problem === undefined ? texts.elections.obstacles['not-published'] : texts.errors['no-peer']
}

/** Returns the zone of the published draft, or else that of this desk's draft or of this machine. */
export async function electionZone(desk: Desk, uuid: string, member?: Member): Promise<string> {
  const zone = member?.timeZone ?? (await folderOf(desk, uuid).draft.read()).timeZone
  return canShowTimesIn(zone) ? zone : machineTimeZone()
}
