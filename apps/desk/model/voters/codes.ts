/** Makes voting codes, and publishes their roll. Until a roll is accepted, a new list of voters replaces both. */

import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { originalsOf } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { sha256Hex } from '../../../../core/crypto/hash.ts'
import { weightGroups } from '../../../../core/election/voters/secrecy.ts'
import { createDirectoryAtomically } from '../../../../node/system/files/durable-folders.ts'
import type { ActPlan, ApprovedSession } from '../../../office/acts/plan.ts'
import type { RollPeople } from '../../../office/acts/roll/disclosure.ts'
import { signMadeRolls } from '../../../office/acts/roll/source-acts.ts'
import { warn } from '../../../office/base/diagnostics/message.ts'
import { personKey } from '../../../office/importing/voters/directory.ts'
import { scaleOf } from '../../../office/importing/voters/scale.ts'
import type { VoterList } from '../../../office/importing/voters/voter-list.ts'
import { papersPlan } from '../../../office/network/queries/papers.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { copyCodes, correctList, loadOriginalRegister } from '../../../office/register/codes/changes/copy.ts'
import type { VoterAnswers } from '../../../office/register/codes/changes/identity.ts'
import { generateCredentials, tableOf } from '../../../office/register/codes/credentials.ts'
import { registerIn } from '../../../office/register/codes/credentials-file.ts'
import { motionsText } from '../../../office/register/codes/motion-rolls.ts'
import { readRoll } from '../../../office/register/codes/roll.ts'
import { wantedSpares } from '../../../office/register/codes/wanted-spares.ts'
import { fitList, weightsOf } from '../../../office/register/codes/weight-report.ts'
import { withProblems } from '../../../office/register/rolls/problem-collector.ts'
import { allot } from '../../../office/register/rolls/series/allot.ts'
import { generatePapers } from '../../../office/register/rolls/series/codes.ts'
import { REGISTERS_FILE } from '../../../office/register/rolls/series/registers.ts'
import type { StoredList } from '../../store/election.ts'
import { versionOf } from '../../store/json-file.ts'
import { summariseMails } from '../../store/mail.ts'
import { saveMotions } from '../../store/motions.ts'
import { inLongTurn } from '../../store/turns.ts'
import { type Desk, folderOf, presentSettings } from '../desk.ts'
import { valueIn } from '../failures.ts'
import type { DeskElection } from '../load-election.ts'
import { noteRolls } from '../members.ts'
import { areSeriesCodes, findOldFiles } from '../spares.ts'
import { useNewCodes } from './code-sets.ts'
import { loadVoters, viewList } from './list.ts'
import { inheritAddresses } from './newer-addresses.ts'

/** Whether the codes in use were made from this list. */
export function hasCodesFor({ progress, snapshot: { files } }: DeskElection, voters: StoredList): boolean {
  return (
    files.roll !== undefined &&
    versionOf(progress.codeSets?.[files.roll] ?? progress.voters) === versionOf(voters)
  )
}

interface CodesPlan extends Pick<ActPlan, 'problems'> {
  readonly count: number
  readonly keepsCodes: boolean
  /** The hash of a copy's corrected list. */
  readonly people?: string
  /** The people on each election's roll, by uuid. */
  readonly onRolls: ReadonlyMap<string, RollPeople>
}

/**
 * Returns how many people get a code, and the warnings about them. A copy repeats its original's changes of
 * voters. It fails with `voter-unclear` until `answers` say who the new names on its list are.
 */
export function planCodes(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  answers: VoterAnswers = {},
): Promise<CodesPlan> {
  return withProblems(desk.work.reporter, async (findings) => {
    const old = await findOldFiles(desk, election)
    const listed =
      valueIn((await viewList(election.folder, voters)).list) ?? (await loadVoters(election.folder, voters))
    if (old === undefined)
      return { count: voters.voters, keepsCodes: false, onRolls: weighRolls(election, listed) }

    const client = await desk.network!.client()
    // Codes that are made already have the answers in their register.
    const said = hasCodesFor(election, voters)
      ? { register: await registerIn(election.folder.credentials) }
      : { answers }
    const former = await loadOriginalRegister(client, election.single!, { ...old, ...said })
    const list = correctList(listed.voters, former, findings.under('corrected-list'))
    const people = sha256Hex(JSON.stringify(list.map((voter) => [personKey(voter), `${voter.weight}`])))
    const onRolls = weighRolls(election, { ...listed, voters: list })
    return { count: list.length, keepsCodes: old.oldCodes !== undefined, people, onRolls }
  })
}

function weighRolls({ members, papers }: DeskElection, list: VoterList): CodesPlan['onRolls'] {
  const places = papers && allot(papers.series, list).places
  return new Map(
    members.map(({ uuid }, i) => {
      const own = places?.[papers!.members[i]!.number]
      const groups = weightGroups(weightsOf(own ? itemsAt(list.voters, own) : list.voters))
      return [uuid, { groups, scale: scaleOf(list.voters) }]
    }),
  )
}

/** Returns the hashes of the rolls that the clerk's page knows. */
export function publishedRolls({ members }: DeskElection): readonly Uint8Array[] {
  return members.flatMap(({ pendingRolls }) => pendingRolls.map(({ hash }) => hash))
}

/** Makes codes for `voters` unless an interrupted run has made them. Then publishes and signs their rolls. */
export function publishCodes(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  session: ApprovedSession,
  answers: VoterAnswers = {},
): Promise<void> {
  const make = (out: string): Promise<unknown> => generate(desk, election, voters, out, session, answers)
  return desk.keyring.holding(session.key, () =>
    inLongTurn(election.folder, () => publish(desk, election, voters, session, make)),
  )
}

async function publish(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  session: ApprovedSession,
  make: (out: string) => Promise<unknown>,
): Promise<void> {
  const { uuid, folder, papers } = election
  const hashIn = async (...segments: string[]): Promise<Uint8Array> =>
    (await readRoll(join(...segments, 'roll.json'))).hash

  if (!hasCodesFor(election, voters)) {
    for (const name of await readdir(folder.path))
      if (name.startsWith('credentials.new-')) await rm(join(folder.path, name), { recursive: true })
    const replaces = folder.roll() !== undefined
    const directory = replaces ? `${folder.credentials}.new-roll` : folder.credentials
    await createDirectoryAtomically(directory, 'file-exists', make)
    if (replaces) await useNewCodes(folder, directory, toHex(await hashIn(directory)), voters)
  }

  if (papers !== undefined) {
    const hashes = new Map<string, Uint8Array>()
    for (const paper of election.versions.filter(({ codesId }) => codesId === uuid))
      hashes.set(paper.uuid, await hashIn(folder.credentials, paper.uuid))
    await noteRolls(folder, await hashIn(folder.credentials), hashes)
  }

  const member = election.members[0]!
  // With this file, a meeting goes on while its codes are locked or deleted.
  if (!member.isVotedOn)
    await saveMotions(folder, await motionsText(member, folder.credentials), await hashIn(folder.credentials))

  const file = join(folder.credentials, papers ? REGISTERS_FILE : 'roll.json')
  const oldFiles = await findOldFiles(desk, election)
  await signMadeRolls(session, uuid, file, { publishes: true, oldFiles, known: publishedRolls(election) })
}

async function generate(
  desk: Desk,
  election: DeskElection,
  voters: StoredList,
  out: string,
  { client, reporter, key, trust }: SigningSession,
  answers: VoterAnswers,
): Promise<unknown> {
  const { uuid, papers, members, folder } = election
  const { page } = await presentSettings(desk)
  const list = fitList(await loadVoters(folder, voters), members[0]!)
  const options = {
    voters: voters.file,
    election: uuid,
    out,
    listOnly: true,
    storesCodesOnce: true,
    // A desk's keys are encrypted, except in a practice.
    encryptsWith: trust.genesis.practice ? undefined : key,
    ...(page.length > 0 && { page: page.slice(0, 1) }),
  }
  // The clerk has seen the warnings about the list when importing it, or in the plan.
  const quiet = { ...reporter, warn: () => {} }
  if (papers !== undefined) return generatePapers(papersPlan(papers), tableOf(list), options, quiet)

  const old = await findOldFiles(desk, election)
  const { returnCodes = false, spares } = members[0]!.terms
  const originals = originalsOf(members[0]!, election.versions)
    .map(({ codesId }) => folderOf(desk, codesId))
    .reverse()
  if (originals.length > 0) await folder.progress.set({ needsLetters: old?.oldCodes === undefined })
  if (old === undefined)
    return generateCredentials(
      tableOf(list),
      { ...options, spares: wantedSpares(spares), returnCodes },
      quiet,
    )

  const { newLetters } = await copyCodes(client, list, { ...options, ...old, answers }, quiet)
  await inheritAddresses(folder, out, list.voters, originals)
  if (old.oldCodes === undefined)
    return folder.progress.set({ printed: [], codesFrom: undefined, isDelivered: undefined })

  const names = newLetters.join(', ')
  warn(reporter, ({ spares: t }) => (names === '' ? t.oldLetters : t.newLetters({ names })))
  const original = originals.at(-1)!
  // The batches that were printed for the cancelled election serve the copy, too.
  const before = await original.progress.read()
  // The election or series for which the codes were first made.
  const codesFrom = before.codesFrom ?? original.uuid
  // The letters of a series are a task of the series.
  const isDelivered =
    areSeriesCodes(election, codesFrom) ||
    before.isDelivered ||
    (await summariseMails(original)).hasReplacedLetters
  return folder.progress.set({
    codesFrom,
    isDelivered: names === '' && isDelivered,
    printed: names === '' ? before.printed : [],
  })
}
