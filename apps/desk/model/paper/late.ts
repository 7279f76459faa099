/** Finds the people who voted on paper but were not struck off in time. They might have voted twice. */

import type { Client } from '../../../../client/connection/client.ts'
import type { Member } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { intersect, mapAsync } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { strikesOf } from '../../../office/acts/strike/standing.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { credentialIn } from '../../../office/register/codes/voter-register.ts'
import { type StruckKeys, struckKeys, votedTwice } from '../../../office/register/turnout/double-votes.ts'
import {
  type DoubleVoter,
  type KnownVoter,
  loadPaperFile,
  type PaperFile,
  paperFileOf,
  ticksIn,
} from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../desk-election.ts'
import { loadRegisterElections } from './boxes.ts'
import { unlapsedIn } from './status.ts'
import { distinctVoters, isOverdue, unsigned } from './ticks.ts'

/** Returns the voters who are ticked off here, and whose strike this desk cannot be sure of. */
export function unconfirmedIn(election: DeskElection, file: PaperFile): readonly KnownVoter[] {
  // A strike can lapse, and the strikes of other registrars hide that in the counters.
  return distinctVoters(ticksIn(unsigned(file, election.takenBack)))
}

/** Returns the voters whose strike this registrar has signed, if it still waits or has lapsed. */
export async function fetchUnfinished(
  desk: Desk,
  election: DeskElection,
  isMeant: (line: KnownVoter) => boolean = Boolean,
): Promise<readonly KnownVoter[]> {
  const { sent } = unsigned(await loadPaperFile(election), election.takenBack)
  return fetchUnstruck(desk, election, distinctVoters(sent.filter(isMeant)), canStrikeVotersOff)
}

/** Returns the unfinished voters whose signature may have lapsed. The counters can hide them behind other strikes. */
export function fetchLapsed(desk: Desk, election: DeskElection): Promise<readonly KnownVoter[]> {
  const isQuiet = unlapsedIn(election.members).length === 0
  return fetchUnfinished(desk, election, (line) => isQuiet || isOverdue(line, election.slowest!.time))
}

/** Returns the voters who lack a strike on one of the chosen ballot papers. Any registrars may have signed it. */
export async function fetchUnstruck(
  desk: Desk,
  election: DeskElection,
  doubtful: readonly KnownVoter[],
  isChosen: (member: Member) => boolean = Boolean,
): Promise<readonly KnownVoter[]> {
  if (!election.members.some(isChosen)) return []
  if (doubtful.length === 0 || !election.members.some((member) => strikesOf(member).isUsed)) return doubtful

  const lookUp = await fetchStrikeLookup(desk, election, isChosen)
  return doubtful.filter((voter) =>
    lookUp(voter).some(({ member, isStruck }) => isStruck === false && voter.copies?.[member.uuid] !== 'no'),
  )
}

/** Says for each ballot paper whether a voter is struck off there; undefined if the voter does not have it. */
type StrikeLookup = (voter: KnownVoter) => readonly { member: Member; isStruck: boolean | undefined }[]

/** Fetches the strikes of the chosen ballot papers. With `fetchKeys`, other keys take their place. */
export async function fetchStrikeLookup(
  { network }: Desk,
  election: DeskElection,
  isChosen: (member: Member) => boolean = Boolean,
  fetchKeys = (client: Client, { uuid }: Member): Promise<StruckKeys> => struckKeys(client, uuid),
): Promise<StrikeLookup> {
  const client = await network!.client()
  const boxes = (await loadRegisterElections(election)).filter(({ read }) => isChosen(read))
  const keys = await mapAsync(boxes, ({ read }) => fetchKeys(client, read))
  return (voter) =>
    boxes.map((box, i) => {
      const key = credentialIn(box, fromHex(voter.credential)!)
      return { member: box.read, isStruck: key && isAmong(keys[i]!, { ...voter, credential: toHex(key) }) }
    })
}

/**
 * Whether a voter is struck off. Credentials and tickets are looked up separately, because one public key can
 * be one voter's credential and another voter's ticket.
 */
export function isAmong({ credentials, tickets }: StruckKeys, { credential, isTicket }: KnownVoter): boolean {
  return (isTicket ? tickets : credentials).has(credential)
}

/** Finds the voters who have voted both on paper and electronically, and saves them in `paper.json`. */
export async function findDoubleVoters(
  desk: Desk,
  election: DeskElection,
  reporter: Reporter,
): Promise<void> {
  const paper = paperFileOf(election.folder)
  const client = await desk.network!.client()
  const late = await fetchUnstruck(desk, election, unconfirmedIn(election, await paper.read()))

  const twice = new Map<KnownVoter, DoubleVoter>()
  for (const box of await loadRegisterElections(election)) {
    const { uuid, title } = box.read
    const candidates = late.flatMap((voter) => {
      const credential = credentialIn(box, fromHex(voter.credential)!)
      return !credential || voter.copies?.[uuid] === 'no' ? [] : [{ ...voter, credential, voter }]
    })
    const doubles = new Set(await votedTwice(client, uuid, candidates, reporter))
    for (const { voter } of intersect(candidates, doubles)) {
      const { papers = [] } = twice.get(voter) ?? {}
      twice.set(voter, election.papers ? { ...voter, papers: [...papers, title] } : voter)
    }
  }

  await paper.set({ twice: [...twice.values()] })
}

/** Whether any registrars have struck a voter off, on one of the ballot papers that can still change. */
export async function isStruckAnywhere(
  desk: Desk,
  election: DeskElection,
  voter: KnownVoter,
): Promise<boolean> {
  const hasStrikes = (member: Member): boolean => member.votersOnPaper > 0 && isBeforeCount(member)
  if (!election.members.some(hasStrikes)) return false
  const lookUp = await fetchStrikeLookup(desk, election, hasStrikes)
  return lookUp(voter).some(({ isStruck }) => isStruck)
}
