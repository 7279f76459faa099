/** Finds the people who voted on paper but were not struck off in time. They might have voted twice. */

import type { Member } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { intersect, mapAsync } from '../../../../core/base/lists.ts'
import { canStrikeVotersOff, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { strikesOf } from '../../../office/acts/strike/standing.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { credentialIn, type RegisterElection } from '../../../office/register/codes/voter-register.ts'
import { type StruckKeys, struckKeys, votedTwice } from '../../../office/register/turnout/double-votes.ts'
import {
  type DoubleVoter,
  type KnownVoter,
  loadPaperFile,
  type PaperFile,
  paperFileOf,
} from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../desk-election.ts'
import { loadRegisterElections } from './boxes.ts'
import { unlapsedIn } from './status.ts'
import { isOverdue, unsigned, waitingIn } from './ticks.ts'

function sentIn({ takenBack = [] }: DeskElection, file: PaperFile): readonly KnownVoter[] {
  return unsigned(file, takenBack).sent
}

/** Returns the voters who are ticked off here, and whose strike this desk cannot be sure of. */
export function unconfirmedIn(election: DeskElection, file: PaperFile): readonly KnownVoter[] {
  // A strike can lapse, and the strikes of other registrars hide that in the counters.
  return waitingIn({ waiting: [...file.waiting, ...sentIn(election, file)] })
}

/** Returns the doubtful voters who are not struck off. Other registrars may have struck them off. */
export async function fetchLate(
  desk: Desk,
  election: DeskElection,
  file: PaperFile,
): Promise<readonly KnownVoter[]> {
  return fetchUnstruck(desk, election, unconfirmedIn(election, file))
}

/** Returns the voters whose strike this registrar has signed, if it still waits or has lapsed. */
export async function fetchUnfinished(desk: Desk, election: DeskElection): Promise<readonly KnownVoter[]> {
  const sent = sentIn(election, await loadPaperFile(election))
  return fetchUnstruck(desk, election, waitingIn({ waiting: sent }), canStrikeVotersOff)
}

/** Returns the unfinished voters whose signature may have lapsed. The counters can hide them behind other strikes. */
export async function fetchLapsed(desk: Desk, election: DeskElection): Promise<readonly KnownVoter[]> {
  const sent = sentIn(election, await loadPaperFile(election))
  const isQuiet = unlapsedIn(election.members).length === 0
  const waiting = sent.filter((line) => isQuiet || isOverdue(line, election.slowest!.time))
  return fetchUnstruck(desk, election, waitingIn({ waiting }), canStrikeVotersOff)
}

/** Returns those of the voters who lack a strike on one of the chosen ballot papers. */
export async function fetchUnstruck(
  desk: Desk,
  election: DeskElection,
  doubtful: readonly KnownVoter[],
  isChosen: (member: Member) => boolean = () => true,
): Promise<readonly KnownVoter[]> {
  if (!election.members.some(isChosen)) return []
  if (doubtful.length === 0 || !election.members.some((member) => strikesOf(member).isUsed)) return doubtful

  const client = await desk.network!.client()
  const boxes = (await loadRegisterElections(election)).filter(({ read }) => isChosen(read))
  const struck = await mapAsync(boxes, ({ read }) => struckKeys(client, read.uuid))
  return doubtful.filter((voter) =>
    boxes.some(
      (box, i) => voter.copies?.[box.read.uuid] !== 'no' && isAmongIn(box, struck[i]!, voter) === false,
    ),
  )
}

/** Like {@link isAmong}, with the voter's credential on one ballot paper; undefined if the voter has none there. */
export function isAmongIn(box: RegisterElection, keys: StruckKeys, voter: KnownVoter): boolean | undefined {
  const key = credentialIn(box, fromHex(voter.credential)!)
  return key && isAmong(keys, { ...voter, credential: toHex(key) })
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
  const late = await fetchLate(desk, election, await paper.read())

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

  const client = await desk.network!.client()
  for (const box of await loadRegisterElections(election))
    if (hasStrikes(box.read) && isAmongIn(box, await struckKeys(client, box.read.uuid), voter)) return true
  return false
}
