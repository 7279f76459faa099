/**
 * Works out the warnings about each voter, and each voter's state at this desk.
 *
 * No state shows who has voted electronically: that list needs a stated reason (`polling/attendance.ts`).
 * Reminders are left out too, because one of them goes only to people who have not voted.
 */

import { addTo, indexBy } from '../../../../core/base/collections.ts'
import { memoize } from '../../../../core/base/memoize.ts'
import { createReadCache } from '../../../office/base/files/read-cache.ts'
import { LETTERS_IN_FILE_MAX } from '../../../office/base/limits.ts'
import type { ListedVoter, VoterList } from '../../../office/importing/voters/voter-list.ts'
import { type VoterWarning, warningsByVoter } from '../../../office/importing/voters/warnings.ts'
import type { MailRecord } from '../../../office/mail/record.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { type DeskElectorate, loadPaperElectorate, registerOf } from '../../model/paper/people.ts'
import { type RegisteredVoter, searchKey } from '../../model/paper/search.ts'
import { tickedIn } from '../../model/paper/ticks.ts'
import { logsIn } from '../../model/tasks/enrolment.ts'
import { fileIn } from '../../store/files.ts'
import { mailLogOf } from '../../store/mail.ts'
import { loadPaperFile } from '../../store/paper.ts'

export type VoterRowState =
  | 'noCode'
  | 'unsigned'
  | 'code'
  | 'enrolled'
  | 'unlisted'
  | 'printed'
  | 'unprinted'
  | 'mailed'
  | 'mailFailed'
  | 'ticked'
  | 'struck'
  | 'replaced'
  | 'removed'

export interface VoterRow {
  readonly voter: Omit<ListedVoter, 'weight'> & { readonly weight?: bigint }
  /** The line in the imported file; undefined for a person who is only in the register. */
  readonly line?: number | undefined
  /** All cells, prepared for searching. */
  readonly key: string
  readonly doubts: readonly VoterWarning[]
  readonly states: readonly VoterRowState[]
  /** Undefined if no register of this desk has the voter. */
  readonly person?: RegisteredVoter
}

/** Returns the rows of a list without states. */
export const listRows: (list: VoterList) => readonly VoterRow[] = memoize((list) =>
  warningsByVoter(list).map((doubts, i) => toRow(list.voters[i]!, doubts, list.lines[i])),
)

function toRow(voter: VoterRow['voter'], doubts: readonly VoterWarning[], line?: number): VoterRow {
  const { name, id, email, others = [] } = voter
  return { voter, line, doubts, states: [], key: searchKey([name, id, email, ...others].join(';')) }
}

/** The rows of each electorate, until a state changes. Clerks search and turn pages far more often. */
const cache = createReadCache<WeakMap<DeskElectorate, readonly VoterRow[]>>()

/** Returns the rows of the accepted list with their states, and then the people whom only the register knows. */
export async function loadRows(election: DeskElection, list?: VoterList): Promise<readonly VoterRow[]> {
  const electorate = await loadPaperElectorate(election)
  if (electorate === undefined) {
    const states = findCommonStates(election)
    return (list ? listRows(list) : []).map((row) => ({ ...row, states }))
  }

  const { folder, progress, snapshot } = election
  const files = [fileIn(folder.path, 'paper.json'), fileIn(folder.path, 'mail.jsonl')]
  const version = [progress.printed, await registerOf(election), logsIn(snapshot), list === undefined]
  const known = await cache.read(files, async () => new WeakMap(), version)
  return known.get(electorate) ?? known.getOrInsert(electorate, await buildRows(election, electorate, list))
}

async function buildRows(
  election: DeskElection,
  { people, absent }: DeskElectorate,
  list: VoterList | undefined,
): Promise<readonly VoterRow[]> {
  const rows = list ? listRows(list) : []
  const mails = await mailLogOf(election.folder).read()
  const findStates = await loadStateFinder(election, mails)

  const listed = rows.map((row, index): VoterRow => {
    const person = indexListed(people).get(identityOf(row.voter))
    if (person === undefined) return { ...row, states: ['noCode'] }
    return {
      ...withEmail(row, mails.addresses.get(person.credential)),
      person,
      states: findStates(person, index),
    }
  })

  const unlisted = people
    .filter((person) => person.listed === undefined)
    .map(
      (person): VoterRow => ({
        ...toRow(person, []),
        person,
        states: list ? ['unlisted', ...findStates(person)] : findStates(person),
      }),
    )
  // Without their rows, the clerk could take a namesake in the register for one of these people.
  const missing = list ? [] : absent.map((voter): VoterRow => ({ ...toRow(voter, []), states: ['noCode'] }))
  return [...listed, ...unlisted, ...missing]
}

/** Finds the person of a register for a voter of the list. */
const indexListed = memoize((people: readonly RegisteredVoter[]) =>
  indexBy(people, (person) => person.listed && identityOf(person.listed)),
)

function identityOf({ name, id, email }: VoterRow['voter']): string {
  return `${name}\n${id}\n${email}`
}

/** Returns the state of all voters while this desk has no register of an accepted roll. Empty if unknown. */
function findCommonStates({ snapshot, progress }: DeskElection): readonly VoterRowState[] {
  const { members, rolls, acceptedRoll, files } = snapshot
  if (members.length === 0 || acceptedRoll !== undefined || logsIn(snapshot)) return []
  if (files.roll === undefined) return rolls.length === 0 ? ['noCode'] : []
  const source = progress.codeSets?.[files.roll] ?? progress.voters
  return source?.file === progress.voters?.file ? ['unsigned'] : []
}

/** Puts an address that the clerk has corrected in the place of the list's. */
function withEmail(row: VoterRow, email: string | undefined): VoterRow {
  if (email === undefined || email === row.voter.email) return row
  return toRow(
    { ...row.voter, email },
    row.doubts.filter((doubt) => !doubt.endsWith('Email')),
    row.line,
  )
}

/** Returns a function that finds a person's states. `index` is the person's index in the list. */
async function loadStateFinder(
  election: DeskElection,
  mails: MailRecord,
): Promise<(person: RegisteredVoter, index?: number) => readonly VoterRowState[]> {
  const paper = await loadPaperFile(election)
  const isTicked = tickedIn(paper)
  const isStruck = tickedIn({ ...paper, waiting: [] })
  const hasLetters = (await registerOf(election)) !== undefined
  const printed = new Set(election.progress.printed)
  const access = logsIn(election.snapshot) ? 'enrolled' : 'code'

  return (person, index) => {
    const states: VoterRowState[] = [person.revoked ?? access]
    if (hasLetters && index !== undefined && person.revoked === undefined)
      states.push(printed.has(Math.floor(index / LETTERS_IN_FILE_MAX) + 1) ? 'printed' : 'unprinted')
    const sent = (['notice', 'codes'] as const).map(
      (mailing) => mails.stateOf(mailing, person.credential).what,
    )
    if (sent.includes('handed')) states.push('mailed')
    if (sent.includes('refused') || sent.includes('returned')) states.push('mailFailed')
    if (isTicked(person)) states.push(isStruck(person) ? 'struck' : 'ticked')
    return states
  }
}

/** A warning, a state, or `doubtful` for any warning. */
export type VoterMark = VoterWarning | VoterRowState | 'doubtful'

export function marksOf({ doubts, states }: VoterRow): readonly VoterMark[] {
  return doubts.length === 0 ? states : ['doubtful', ...doubts, ...states]
}

/** Counts the voters with each mark that occurs. */
export const countMarks: (rows: readonly VoterRow[]) => ReadonlyMap<VoterMark, number> = memoize((rows) => {
  const counts = new Map<VoterMark, number>()
  for (const row of rows) for (const mark of marksOf(row)) addTo(counts, mark)
  return counts
})
