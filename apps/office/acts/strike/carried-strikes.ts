/** Finds the voters of a corrected copy who were struck off in its original. Their keys differ. */

import { join } from 'node:path'
import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberOf } from '../../../../client/group/member.ts'
import { allRecords, readOriginals } from '../../../../client/queries/group.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { unique } from '../../../../core/base/lists.ts'
import { draftedAt } from '../../../../core/ledger/protocol-version.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { undecidedStrikes } from '../../../../core/ledger/tickets/tickets.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { ignoring } from '../../base/error.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { fetchPapersAround } from '../../network/queries/papers.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { loadEndedRegister, type OldFiles } from '../../register/codes/changes/copy.ts'
import { labelOf } from '../../register/codes/compare.ts'
import { registersIn } from '../../register/codes/forget.ts'
import type { TracedPerson } from '../../register/codes/history.ts'
import { type RegisterEntry, readRegisterFile } from '../../register/codes/register.ts'
import type { RegisteredPaper } from '../../register/rolls/series/people.ts'
import { firstKey, struckKeys, takenBackKeys } from '../../register/turnout/double-votes.ts'
import type { PaperVoter } from '../../register/turnout/paper-voters.ts'
import { mayHaveRejoined, noteCarried } from '../release/carried-notes.ts'
import { checkOwnRegisters } from '../release/noted-registers.ts'
import { asMember, electionName } from '../requests/faults.ts'
import type { Act } from '../view.ts'
import type { PaperFile } from './list-strikes.ts'
import type { StrikeOutcome } from './send.ts'
import { listVoters, planStrikes, STRIKE, type StrikePlan, signStrikes } from './strike.ts'
import { fetchRollExchanges, loadStrikeKeys, type StrikeKeys } from './strike-keys.ts'

export interface CarriedVoter extends PaperVoter {
  /** The voter's line in the copy, with any former names. */
  readonly person: TracedPerson
  /** Set if only the list of paper voters has the voter, and the original's roll does not. */
  readonly isNewcomer?: boolean
}

export interface CarriedStrikes {
  readonly original: ElectionRecord
  /** The struck-off voters, with their credentials or tickets in the copy. */
  readonly voters: readonly CarriedVoter[]
  /** The names of struck-off voters who are missing from the copy. */
  readonly absent: readonly string[]
  /** How many struck-off voters are known to need no strike: it was taken back since, or the copy lacks them. */
  readonly settled: number
  /** The voters who have enrolled only for the copy, unless a list says who of them voted on paper. */
  readonly newcomers: readonly RegisterEntry[]
  /** How many voters showed a code from an exchange, which has no name. It is 0 if a list has the names. */
  readonly nameless: number
  /** The registers that were read. */
  readonly registers: readonly RegisteredPaper[]
}

export interface CarryFiles extends OldFiles {
  /** The register of the copy, or of one of its exchanges. */
  readonly register: string
  /** The number of voters on the copy's roll, if that is not accepted yet. */
  readonly rollSize?: number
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
): Promise<StrikeKeys> {
  const load = async (later: ElectionRecord): Promise<StrikeKeys> => {
    const record = (await readOriginals(client, later)).at(-1)?.record
    // This fails unless there is an original, and the register fits its roll.
    if (!record || (await fetchRollExchanges(client, record)).length === 0)
      await loadEndedRegister(client, later, files)
    return loadStrikeKeys(client, record!, files.oldRegister, files.otherRegisters)
  }

  for (const earlier of (await readOriginals(client, copy)).slice(1).reverse()) {
    const register = await load(earlier.record).catch(ignoring('register-unfit'))
    if (register) return register
  }
  return load(copy)
}

/** An ended election keeps a wrong strike. Finds whose was taken back since, in a copy or on another ballot paper. */
async function fetchRestoredPeople(
  client: Client,
  copy: ElectionRecord,
  former: StrikeKeys,
  files: OldFiles & { readonly register: string },
): Promise<ReadonlySet<ListedPerson | undefined>> {
  const ended = former.record
  const since = ended.course?.cancelledAt ?? draftedAt(ended)
  const papers = await fetchPapersAround(client, ended)
  const others = papers ? allRecords(papers) : recordsIn(await readOriginals(client, copy))

  const people = new Set<ListedPerson | undefined>()
  for (const [uuid, record] of indexBy([...others, copy], (one) => one.draft.uuid)) {
    const later = record.unstrikes?.filter(({ time }) => time >= since) ?? []
    if (later.length === 0 || uuid === ended.draft.uuid) continue

    const folder = join(files.oldRegister, '../..', uuid)
    const path =
      record === copy
        ? files.register
        : ((await files.registerOf?.(record)) ?? (await registersIn(folder))[0])
    const register = path ? await loadStrikeKeys(client, record, path, files.otherRegisters) : undefined
    const struck = await struckKeys(client, uuid)
    const takenBack = await takenBackKeys(client, record, later)
    for (const key of [...takenBack.credentials, ...takenBack.tickets]) {
      const first = firstKey({ record }, key)
      if (struck.credentials.has(first) || struck.tickets.has(first)) continue
      // A code from an exchange has no owner, so its strike is never carried over.
      if (register?.kind === 'tickets' && !takenBack.tickets.has(key)) continue
      const person = register?.owners.get(first)
      if (person === undefined)
        throw new Refusal(
          'register-unfit',
          say.carrying.takenBack({ election: electionName(record), folder }),
        )
      people.add(former.find(person))
    }
  }
  return people
}

/** Matches the people by the registers of both elections, and adds those of the list of paper voters. */
export async function fetchCarriedStrikes(
  client: Client,
  election: ElectionRecord | Member,
  files: CarryFiles,
): Promise<CarriedStrikes> {
  const copy = asMember(election).record
  const former = await loadAnyOriginalRegister(client, copy, files)
  const { record, owners, kind } = former
  const { uuid } = record.draft
  const present = await loadStrikeKeys(client, copy, files.register, files.otherRegisters, files.rollSize)

  const struck = await struckKeys(client, uuid)
  const firsts = unique([...struck[kind]].map((key) => firstKey({ record }, key)))

  const { paperList } = files
  const paths = present.registers.map(({ register }) => register)
  const found =
    typeof paperList === 'object' &&
    (await paperList.findVoters(paths, { voters: files.voters, skipsAbsent: true }))
  const takenBack =
    firsts.length > 0 || found ? await fetchRestoredPeople(client, copy, former, files) : new Set()

  const voters: CarriedVoter[] = []
  const absent: string[] = []
  for (const first of firsts) {
    const person = owners.get(first)
    if (person === undefined)
      throw new Refusal(
        'register-unfit',
        say.carrying.lacksVoter({ file: files.oldRegister, election: uuid }),
      )
    if (takenBack.has(former.find(person) ?? person)) continue

    const inCopy = present.find(person)
    const credential = inCopy && present.currentCode(inCopy)
    if (credential) voters.push({ name: labelOf(inCopy), credential, person: inCopy })
    else absent.push(labelOf(person))
  }

  const restored = firsts.length - voters.length - absent.length

  // A list adds the voters who had no strike yet. A strike that was taken back must not return.
  const decided = new Set([...firsts, ...(await takenBackKeys(client, record))[kind]])
  for (const listed of found ? found.voters : []) {
    const person = present.owners.get(toHex(listed.credential))
    const credential = person && present.currentCode(person)
    if (!person || !credential) continue

    const earlier = former.find(person)
    if (earlier && (takenBack.has(earlier) || decided.has(toHex(earlier.credentialOf())))) continue
    voters.push({ name: labelOf(person), credential, person, isNewcomer: !earlier })
  }

  // A seal says that a register has all voters. Only that of a copy's codes also says who was renamed.
  const isTraced =
    kind === 'credentials' && present.kind === kind && (await readRegisterFile('', files.oldRegister)).hasSeal
  const strangers = present.people.filter((person) => !former.find(person))
  // The registers must list every person with a code. A stranger can be an absent voter with another name.
  const areAbsent = present.isWhole && (found || strangers.length === 0) && !mayHaveRejoined(copy)
  return {
    original: record,
    voters,
    absent,
    settled: restored + (areAbsent ? absent.length : 0),
    newcomers: isTraced || paperList !== undefined ? [] : strangers,
    nameless: kind === 'tickets' && !found ? await countStruckCodes(client, uuid, struck.credentials) : 0,
    registers: [...former.registers, ...present.registers],
  }
}

/** Counts the struck-off credentials that registrars have named. The others came out of opened tickets. */
async function countStruckCodes(client: Client, uuid: string, struck: ReadonlySet<string>): Promise<number> {
  const { acts } = await client.records(uuid)
  const named = acts.flatMap((act) => (act.by?.office === 'registrar' ? (act.struck ?? []) : []))
  return struck.intersection(new Set(named)).size
}

/** Whether people can have voted on paper before a correction: a draft announces paper, or a registrar has used it. */
export async function hadPaperVoting(client: Client, copy: ElectionRecord): Promise<boolean> {
  const originals = recordsIn(await readOriginals(client, copy))
  const wasReady = originals.some(({ roll, electionKey }) => roll && electionKey)
  if (!wasReady || provisionsOf(copy).paper === false) return false

  const papers = await fetchPapersAround(client, originals.at(-1)!)
  const records = [...originals, ...(papers ? allRecords(papers) : [])]
  return records.some((record) => provisionsOf(record).paper || record.paper || record.tickets)
}

/** Like {@link fetchCarriedStrikes}, but fails if the registers can have missed a paper voter. */
export async function fetchAllCarried(
  client: Client,
  copy: ElectionRecord,
  files: CarryFiles,
): Promise<CarriedStrikes> {
  const carried = await fetchCarriedStrikes(client, copy, files)
  if (carried.nameless > 0)
    throw new Refusal('usage', say.carrying.nameless({ count: carried.nameless }), 'name-paper-voters')
  const halfSigned = undecidedStrikes(carried.original)
  if (halfSigned > 0 && files.paperList === undefined)
    throw new Refusal('usage', say.carrying.halfSigned({ count: halfSigned }), 'give-paper-list')
  if (carried.newcomers.length === 0 || !(await hadPaperVoting(client, copy))) return carried
  throw new Refusal(
    'usage',
    say.carrying.newcomers({ names: carried.newcomers.map(labelOf) }),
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
  const doubts = await checkOwnRegisters(session, carried.registers)
  const plan = await planStrikes(client, [{ read }], carried.voters, reporter)
  return { ...plan, carried, problems: [...plan.problems, ...doubts], warnings: listAbsent(carried) }
}

export function listAbsent({ absent }: CarriedStrikes): readonly Problem[] {
  return absent.map((name) => ({
    code: 'not-on-copy',
    message: say.carrying.absent({ name }),
    remedy: 'strike-by-name',
  }))
}

/** The desk and a roll's signature ask for this beforehand. */
export const CARRY: Act<CarryPlan, readonly StrikeOutcome[]> = {
  ...STRIKE,
  view: (plan, viewer) => ({
    ...STRIKE.view(plan, viewer),
    parts: [say.carrying.story({ election: electionName(plan.carried.original) }), listVoters(plan.voters)],
  }),
  sign: async (plan, session) => {
    await noteCarried(session, plan.elections[0]!, plan.carried)
    return signStrikes(plan, session)
  },
}

/** Fetches the election that a copy corrects, then the one which that corrects, and so on. */
export async function fetchOriginals(client: Client, { record }: Member): Promise<readonly Member[]> {
  return (await readOriginals(client, record)).map(memberOf).reverse()
}
