/** Finds the voters of a polling station's file in a registrar's registers, and plans their strikes. */

import type { Client } from '../../../../client/connection/client.ts'
import { votesText } from '../../../../client/format/votes.ts'
import { memberOf } from '../../../../client/group/member.ts'
import type { CertifiedElection } from '../../../../client/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { groupBy, setOf } from '../../../../core/base/collections.ts'
import { collect, countWhere, mapAsync, unique } from '../../../../core/base/lists.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { includesBytes } from '../../base/lists.ts'
import { nameKey } from '../../importing/voters/names.ts'
import { statedScale } from '../../importing/voters/scale.ts'
import { fetchCodeGroup, requirePapers } from '../../network/queries/papers.ts'
import { fetchExchanges, recordsRead, uuidsOf } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { hasAdditions, singleRegister, warnOfUnseen } from '../../register/codes/changes/added.ts'
import { finderOf, labelOf } from '../../register/codes/compare.ts'
import { heldExchanges } from '../../register/codes/fixed-registers.ts'
import {
  createRegisterReader,
  type RegisterEntry,
  readRegister,
  requireUnbrokenSeal,
} from '../../register/codes/register.ts'
import {
  credentialIn,
  loadVoterRegister,
  type RegisterElection,
  type VoterRegister,
} from '../../register/codes/voter-register.ts'
import { hashesOf, rollOfRegister } from '../../register/rolls/exchange/groups.ts'
import { withGroupRegisters } from '../../register/rolls/series/people.ts'
import { firstKey } from '../../register/turnout/double-votes.ts'
import { joinErrors, type PaperOptions, type PaperVoter } from '../../register/turnout/paper-voters.ts'
import { readPeople } from '../../register/turnout/registered-list.ts'
import type { ActPlan } from '../plan.ts'
import { requireSeat } from '../requests/faults.ts'
import { type MarkedList, requireNoLostBallots } from './marked-list.ts'
import { checkRegisters } from './registers.ts'
import { isPaperBallotFor, planStrikes, type StrikePlan } from './strike.ts'

/** A polling station's file. */
export interface PaperFile {
  readonly path: string
  /** May ask the registrar which lines are meant. */
  findVoters(registers: readonly string[], known: PaperOptions): Promise<FoundVoters>
}

export interface FoundVoters {
  readonly voters: readonly PaperVoter[]
  /** Absent if the file has scanned codes. */
  readonly list?: MarkedList
}

export interface RegisterOptions extends PaperOptions {
  readonly key: string
  readonly register?: readonly string[]
  /** Whether to accept a register other than the one that this registrar used to sign the roll. */
  readonly despiteRegister?: boolean
}

/** The voters of a file, and the elections in which they may have voted. */
export interface ListedVoters extends FoundVoters {
  readonly file: PaperFile
  readonly elections: readonly RegisterElection[]
  /** The warnings about registers that could not be checked. */
  readonly doubts: readonly string[]
  /** Pairs of namesakes who may be one person. The file names only one of each pair. */
  readonly namesakes?: readonly string[]
}

/** Checks the registers, and finds the file's voters in them. Warns of additions that this registrar has not seen. */
export async function findListedVoters(
  session: SigningSession,
  id: string,
  file: PaperFile,
  options: RegisterOptions,
): Promise<ListedVoters> {
  const { client, key, reporter } = session
  const readRegister = createRegisterReader()

  const checkSigned = async (
    read: CertifiedElection,
    register: readonly string[],
  ): Promise<readonly string[]> => {
    const doubts = await checkRegisters(
      session,
      read,
      key,
      { ...options, register, readRegister },
      'despite-register',
    )
    // A register that this registrar has compared at the signing needs no seal.
    if (doubts.length > 0 && !options.despiteRegister)
      for (const path of register) await requireUnbrokenSeal(read.record.draft.uuid, path, readRegister)
    return doubts
  }

  const findInRegisters = (registers: readonly string[], known: PaperOptions) =>
    file.findVoters(registers, { ...options, ...known, readRegister })

  const group = await fetchCodeGroup(client, id)
  if (group.sharedId)
    return withGroupRegisters(
      client,
      requirePapers(group),
      options.register ?? [],
      async (files, registered) => {
        const register = await loadVoterRegister(files)
        const elections = register.boxes()
        const doubts = await mapAsync(elections, (election) =>
          checkSigned(election.read, [election.register]),
        )

        const corrected = group.members.flatMap((member) => member.corrected)
        const papers = corrected.filter(({ hasStrikes }) => hasStrikes).map(registered)
        const originals = (await loadVoterRegister({ ...files, papers })).boxes()

        warnOfUnseen(register.added, reporter)
        const matched = await findInRegisters([files.all], {
          added: [...register.added, ...register.latecomers],
        })
        const voters = await markEarlier(session, matched.voters, originals)
        const namesakes = await findDoubtfulNamesakes(register, elections, voters, options)
        return { ...matched, file, elections, voters, namesakes, doubts: unique(doubts.flat()) }
      },
    )

  // The register of a single election can be in parts, one for each exchange.
  const { read } = group.members[0]!
  const registers = await withoutUnusedRegisters(client, id, options.register ?? [], reporter)
  const load = (path: string) => loadVoterRegister(singleRegister(read.record, path), id)
  const loaded = hasAdditions(read.record) ? await mapAsync(registers, load) : []
  const added = loaded.find((register) => register.added.length > 0)?.added ?? []

  const doubts = await checkSigned(read, registers)
  const exchanges = uuidsOf(recordsRead(await client.exchanges(read)))
  warnOfUnseen(added, reporter)
  return { ...(await findInRegisters(registers, { added, exchanges })), file, elections: [{ read }], doubts }
}

/**
 * Without voter numbers, no register tells a namesake from a voter who has logged in again with a new address.
 * They are two people if one ballot paper, or the registrar's own list, has both.
 */
async function findDoubtfulNamesakes(
  { people, latecomers, registers }: VoterRegister,
  elections: readonly RegisterElection[],
  voters: readonly PaperVoter[],
  options: PaperOptions,
): Promise<readonly string[]> {
  if (latecomers.length === 0) return []
  const byName = groupBy(people, ({ name }) => nameKey(name))
  const struck = setOf(voters, ({ credential }) => toHex(credential))
  const isStruck = (person: RegisterEntry): boolean => struck.has(toHex(person.credentialOf()))

  const list = options.voters && (await readPeople(options.voters, [registers.all], options.votersMapping))
  const find = finderOf(list ? list.voters : [])
  const areTwo = (...pair: readonly RegisterEntry[]): boolean =>
    pair.every(({ id }) => id) ||
    elections.some((election) => pair.every((person) => credentialIn(election, person.credentialOf()))) ||
    unique(collect(pair, find)).length === 2

  return latecomers.flatMap((late) =>
    (byName.get(nameKey(late.name)) ?? [])
      .filter((other) => isStruck(late) !== isStruck(other) && !areTwo(late, other))
      .map((other) => oneLine(`"${labelOf(late)}" may be "${labelOf(other)}" with a new address`)),
  )
}

/** Marks the voters who were named before a correction. A longer list repeats them, but they may have to vote again. */
async function markEarlier(
  { client }: SigningSession,
  listed: readonly PaperVoter[],
  originals: readonly RegisterElection[],
): Promise<readonly PaperVoter[]> {
  let voters = listed
  for (const election of originals) {
    const { read, acts } = await client.records(election.read.record.draft.uuid)
    const keys = acts.flatMap(({ struck = [] }) => struck)
    const named = setOf(keys, (key) => firstKey(read, key))
    const isEarlier = ({ credential }: PaperVoter) =>
      named.has(toHex(credentialIn(election, credential) ?? credential))
    voters = voters.map((voter) => (isEarlier(voter) ? { copies: {}, ...voter } : voter))
  }
  return voters
}

/** Plans the strikes. Fails if the file is ambiguous, and the strikes would discard an electronic ballot. */
export async function planListStrikes(session: SigningSession, listed: ListedVoters): Promise<StrikePlan> {
  const { list, elections, voters, namesakes = [] } = listed
  if (namesakes.length > 0)
    throw new OfficeError(
      'voters-unknown',
      `nobody was struck off, because ${joinErrors(namesakes)}. For one person, write a line for each address. ` +
        'For two people, give a list of voters that has both',
    ).withRemedy('give-own-list')

  const plan = await planStrikes(session.client, elections, voters, session.reporter)
  requireSeat(plan.members, session.key.publicKey)
  if (list) await requireNoLostBallots(session, list, plan)
  const warnings = await fetchWarnings(session.client, listed, plan)
  return withDoubts({ ...plan, warnings }, listed.doubts)
}

/** Adds the doubts about registers to a plan's problems. */
export function withDoubts<P extends ActPlan>(plan: P, doubts: readonly string[]): P {
  const unchecked = unique(doubts).map((doubt) => toProblem('register-unchecked', doubt))
  return { ...plan, problems: [...plan.problems, ...unchecked] }
}

function toProblem(code: string, text: string): Problem {
  return { code, message: () => oneLine(text) }
}

/** Warns of voters without a name, on several lines, or from before a correction, and of doubtful scanned codes. */
async function fetchWarnings(
  client: Client,
  { file: { path }, elections, voters }: ListedVoters,
  { members, content }: StrikePlan,
): Promise<readonly Problem[]> {
  const warnings: Problem[] = []
  const warn = (code: string, text: string) => warnings.push(toProblem(code, text))

  const nameless = countWhere(voters, ({ isNameless }) => isNameless)
  if (nameless > 0)
    warn(
      'voters-nameless',
      `Not checked: whose ballots ${nameless} of them are. No register names their codes.`,
    )

  for (const { name, registered = name, lines } of voters)
    if (lines)
      warn(
        'listed-twice',
        `${path}: lines ${lines.join(', ')} mean the same voter, "${registered}". ` +
          'Find out whether more than one paper ballot was handed out for this voter.',
      )

  for (const election of elections)
    for (const { name, credential, copies } of voters) {
      if (!credentialIn(election, credential) || isPaperBallotFor(election, copies)) continue
      const { title, uuid } = memberOf(election.read)
      warn(
        'copy-undecided',
        `${path} does not say whether "${name}" has voted on the corrected "${oneLine(title)}". ` +
          `If so, strike this voter off ${uuid} with a list of names.`,
      )
    }

  // A voter could show a code that has fewer votes, or that was replaced.
  for (const [i, { record, uuid, roll }] of members.entries())
    for (const { voter, key } of content[i]!.credentials) {
      if (!voter.isCode) continue
      const standing = roll?.isWeighted ? await client.voter(uuid, key) : undefined
      if (standing?.isOnRoll) {
        const weight = votesText(standing.weight, statedScale(record))
        warn(
          'code-weight',
          `"${voter.name}" has weight ${weight}. Hand out a paper ballot of that weight only.`,
        )
      }
      if (record.course?.eligible && (await client.status(uuid, key)).whyInvalid)
        warn(
          'code-invalid',
          `"${voter.name}" is revoked or an unused spare. Hand out no paper ballot for it.`,
        )
    }
  return warnings
}

/**
 * Returns `files` without the registers of exchanges that were not held, and warns about each skipped file.
 * If there is only one file, it is always kept.
 */
async function withoutUnusedRegisters(
  client: Client,
  uuid: string,
  files: readonly string[],
  reporter: Reporter,
): Promise<readonly string[]> {
  if (files.length < 2) return files
  const exchanges = await fetchExchanges(client, uuid)
  const held = heldExchanges(exchanges)
  const unused = exchanges.flatMap(({ read: { record } }) => (held.includes(record) ? [] : hashesOf(record)))
  if (held.length === 0 || unused.length === 0) return files

  const used: string[] = []
  for (const file of files) {
    const { entries, hash } = rollOfRegister(await readRegister(uuid, file))
    let isUsed = !includesBytes(unused, hash)
    // Keep the register if its first ticket is on the roll of an exchange that took place. Do so even if
    // the register also matches the roll hash of an unused exchange, because a single registrar can publish
    // the same tickets as the roll of a reserve exchange.
    for (const { credential } of entries.slice(0, 1))
      for (const { draft } of held) isUsed ||= (await client.voter(draft.uuid, credential)).isOnRoll
    if (isUsed) used.push(file)
    else reporter.warn(`${file} is skipped, because it is the register of an exchange that was not held.`)
  }
  return used
}
