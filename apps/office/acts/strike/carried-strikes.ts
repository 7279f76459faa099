/** Finds the voters of a corrected copy who were struck off in its original. Their credentials differ. */

import { dirname, join } from 'node:path'
import { allRecords, type CertifiedElection, type Client, readOriginals } from '../../../../client/index.ts'
import { indexBy, toHex, unique } from '../../../../core/base/index.ts'
import {
  draftedAt,
  type ElectionRecord,
  isCorrectedElectionCopy,
  provisionsOf,
} from '../../../../core/ledger/index.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ignoring, OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { fetchPapersAround } from '../../network/queries/papers.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { singleRegister } from '../../register/codes/changes/added.ts'
import { loadEndedRegister, type OldFiles } from '../../register/codes/changes/copy.ts'
import { labelOf, quotedNames } from '../../register/codes/compare.ts'
import { registersIn } from '../../register/codes/forget.ts'
import type { TracedPerson } from '../../register/codes/history.ts'
import { type RegisterEntry, readRegisterFile } from '../../register/codes/register.ts'
import { loadVoterRegister, type VoterRegister } from '../../register/codes/voter-register.ts'
import { firstKey, struckKeys, takenBackKeys } from '../../register/turnout/double-votes.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import { noteCarried } from '../release/carried-notes.ts'
import { checkOwnRegisters } from '../release/noted-registers.ts'
import { electionName } from '../requests/requests.ts'
import type { Act } from '../view.ts'
import type { PaperFile } from './list-strikes.ts'
import type { StrikeOutcome } from './send.ts'
import { listVoters, planStrikes, STRIKE, type StrikePlan, signStrikes } from './strike.ts'

export interface CarriedVoter extends PaperVoter {
  /** The voter's line in the copy, with any former names. */
  readonly person: TracedPerson
}

export interface CarriedStrikes {
  readonly original: CertifiedElection
  /** The struck-off voters, with their credentials in the copy. */
  readonly voters: readonly CarriedVoter[]
  /** The names of struck-off voters who are missing from the copy. */
  readonly absent: readonly string[]
  /** How many more are left out, because their strikes were taken back after the original had ended. */
  readonly restored: number
  /** The voters who have enrolled only for the copy, unless a list says who of them voted on paper. */
  readonly newcomers: readonly RegisterEntry[]
}

export interface CarryFiles extends OldFiles {
  /** The register of the copy. */
  readonly register: string
  /** The list of all who voted on paper before the correction. */
  readonly paperList?: PaperFile | 'none' | undefined
  /** The path of the registrar's own list of voters. */
  readonly voters?: string | undefined
}

/** Loads the register of any original of a copy, because an earlier copy may have ended without the strikes. */
async function loadAnyOriginalRegister(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles,
): Promise<VoterRegister> {
  const originals = recordsIn(await readOriginals(client, copy))
  for (const earlier of originals.filter(isCorrectedElectionCopy).reverse()) {
    const register = await loadEndedRegister(client, earlier, files).catch(ignoring('register-unfit'))
    if (register) return register
  }
  return loadEndedRegister(client, copy, files)
}

/** An ended election keeps a wrong strike. Finds whose was taken back since, in a copy or on another ballot paper. */
async function fetchRestoredPeople(
  client: Client,
  copy: ElectionRecord,
  former: VoterRegister,
  files: OldFiles & { readonly register: string },
): Promise<ReadonlySet<ListedPerson | undefined>> {
  const ended = former.elections[0]!.record
  const since = ended.course?.cancelledAt ?? draftedAt(ended)
  const papers = await fetchPapersAround(client, ended)
  const others = papers ? allRecords(papers) : recordsIn(await readOriginals(client, copy))

  const people = new Set<ListedPerson | undefined>()
  for (const [uuid, record] of indexBy([...others, copy], (one) => one.draft.uuid)) {
    const later = record.unstrikes?.filter(({ time }) => time >= since) ?? []
    if (later.length === 0 || uuid === ended.draft.uuid) continue

    const folder = join(dirname(dirname(files.oldRegister)), uuid)
    const path =
      record === copy
        ? files.register
        : ((await files.registerOf?.(record)) ?? (await registersIn(folder))[0])
    const register = path === undefined ? undefined : await loadVoterRegister(singleRegister(record, path))
    const struck = (await struckKeys(client, uuid)).credentials
    for (const key of (await takenBackKeys(client, record, later)).credentials) {
      const first = firstKey(record, key)
      if (struck.has(first)) continue
      const person = register?.elections[0]?.owners.get(first)
      if (person === undefined)
        throw new OfficeError(
          'register-unfit',
          `a strike was taken back in ${electionName(record)}, and must not return. ` +
            `To show whose it was, put your register of that election into the folder ${folder}`,
        )
      people.add(former.find(person))
    }
  }
  return people
}

/** Matches the people by the registers of both elections, and adds those of the list of paper voters. */
export async function fetchCarriedStrikes(
  client: Client,
  copy: ElectionRecord,
  files: CarryFiles,
): Promise<CarriedStrikes> {
  const former = await loadAnyOriginalRegister(client, copy, files)
  const { record, owners } = former.elections[0]!
  const { uuid } = record.draft
  const present = await loadVoterRegister(singleRegister(copy, files.register))

  const firsts = unique([...(await client.struckOff(uuid))].map((key) => firstKey(record, key)))

  const { paperList } = files
  const found =
    typeof paperList === 'object' &&
    (await paperList.findVoters([files.register], { voters: files.voters, skipsAbsent: true }))
  const takenBack =
    firsts.length > 0 || found ? await fetchRestoredPeople(client, copy, former, files) : new Set()

  const voters: CarriedVoter[] = []
  const absent: string[] = []
  for (const first of firsts) {
    const person = owners.get(first)
    if (person === undefined)
      throw new OfficeError(
        'register-unfit',
        `${files.oldRegister} lacks a voter who was struck off in ${uuid}`,
      )
    if (takenBack.has(former.find(person) ?? person)) continue

    const inCopy = present.find(person)
    const credential = inCopy && present.currentCode(inCopy)
    if (inCopy === undefined || credential === undefined) absent.push(labelOf(person))
    else voters.push({ name: labelOf(inCopy), credential, person: inCopy })
  }

  const restored = firsts.length - voters.length - absent.length

  // A list adds the voters who had no strike yet. A strike that was taken back must not return.
  const settled = new Set([...firsts, ...(await takenBackKeys(client, record)).credentials])
  for (const listed of found ? found.voters : []) {
    const person = present.elections[0]!.owners.get(toHex(listed.credential))
    const credential = person && present.currentCode(person)
    if (person === undefined || credential === undefined) continue

    const earlier = former.find(person)
    if (earlier && (takenBack.has(earlier) || settled.has(toHex(earlier.credentialOf())))) continue
    voters.push({ name: labelOf(person), credential, person })
  }

  const isComplete = paperList !== undefined || (await readRegisterFile('', files.oldRegister)).hasSeal
  const newcomers = isComplete ? [] : present.people.filter((person) => !former.find(person))
  return { original: await client.election(uuid), voters, absent, restored, newcomers }
}

/** Whether people can have voted on paper before a correction: a draft announces paper, or a registrar has used it. */
export async function hadPaperVoting(client: Client, copy: ElectionRecord): Promise<boolean> {
  const originals = recordsIn(await readOriginals(client, copy))
  const wasReady = originals.some(({ roll, electionKey }) => roll && electionKey)
  if (!wasReady || provisionsOf(copy).paper === false) return false

  const papers = await fetchPapersAround(client, originals.at(-1)!)
  const records = [...originals, ...(papers ? allRecords(papers) : [])]
  return records.some((record) => provisionsOf(record).paper || record.paper)
}

/** Like {@link fetchCarriedStrikes}, but fails if a paper voter can be missing, who had not enrolled for the original. */
export async function fetchAllCarried(
  client: Client,
  copy: ElectionRecord,
  files: CarryFiles,
): Promise<CarriedStrikes> {
  const carried = await fetchCarriedStrikes(client, copy, files)
  if (carried.newcomers.length === 0 || !(await hadPaperVoting(client, copy))) return carried
  throw new Refusal(
    'usage',
    `nothing was signed. These voters have enrolled only for the copy: ${quotedNames(carried.newcomers.map(labelOf))}. ` +
      'They may have voted on paper before the correction.',
    'give-paper-list',
  )
}

export type CarryPlan = StrikePlan & { readonly carried: CarriedStrikes }

/** Plans to strike the original's paper voters off a copy. */
export async function planCarry(
  session: SigningSession,
  uuid: string,
  files: CarryFiles,
): Promise<CarryPlan> {
  const { client, reporter } = session
  const read = await client.election(uuid)
  const carried = await fetchAllCarried(client, read.record, files)
  const doubts = await checkOwnRegisters(session, [
    { read: carried.original, register: files.oldRegister },
    { read, register: files.register },
  ])
  const plan = await planStrikes(client, [{ read }], carried.voters, reporter)
  return { ...plan, carried, problems: [...plan.problems, ...doubts], warnings: listAbsent(carried) }
}

export function listAbsent({ absent }: CarriedStrikes): readonly Problem[] {
  return absent.map((name) => ({
    code: 'not-on-copy',
    message: () => `"${oneLine(name)}" voted on paper, but is not on the roll of the copy.`,
    remedy: 'strike-by-name',
  }))
}

/** The desk and a roll's signature ask for this beforehand. */
export const CARRY: Act<CarryPlan, readonly StrikeOutcome[]> = {
  ...STRIKE,
  view: (plan, viewer) => ({
    ...STRIKE.view(plan, viewer),
    parts: [
      `They voted on paper in ${electionName(plan.carried.original.record)}. Sign only if those ballots stay valid. They can then not vote again.`,
      listVoters(plan.voters),
    ],
  }),
  sign: async (plan, session) => {
    await noteCarried(session, plan.elections[0]!, plan.carried.voters)
    return signStrikes(plan, session)
  },
}
