/** The texts of `psephos trustee forget`. */

import { shell } from '../../../core/base/shell.ts'
import type { ForgettingRecord } from '../../../node/keys/files/trustee-forgotten.ts'
import { formatMonth } from '../../../node/keys/trustee-months.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import type { ForgetPlan, PlannedElection, ShareOutcome } from '../../office/trustee/forget-plan.ts'
import { headed } from '../wording.ts'

const HEADINGS: Readonly<Record<ShareOutcome, string>> = {
  forgotten: 'The trustee loses its share of:',
  needed: 'These elections still need their key:',
  later: 'It keeps its share of these, because their drafted closing is in a month that is kept:',
  seed: 'It cannot forget these, because its seed made their shares. Only deleting the seed destroys them:',
  unknown: 'No key of this home fits these. If another home or backup has their key, it stays there:',
}

export function planLines({ from, before, height, elections, givenUp, obstacles }: ForgetPlan): string[] {
  const kept = `${formatMonth(before)} and all later months are kept`
  const groups = Object.entries(HEADINGS).flatMap(([fate, heading]) =>
    headed(`\n${heading}`, elections.filter((election) => election.fate === fate).flatMap(electionLines)),
  )
  return [
    `The trustee has the keys from ${formatMonth(from)} on; ${kept}.`,
    `Months are in UTC. The elections were read at height ${height}.`,
    ...(groups.length > 0 ? groups : ['', 'It has no share in any election.']),
    ...givenUp.map((uuid) => `You give up election ${uuid}, which the network does not have.`),
    ...headed(
      '\nIt cannot forget, because:',
      obstacles.map(({ detail }) => `  ${detail}`),
    ),
  ]
}

function titleOf({ uuid, name, status, month }: ForgettingRecord['forgotten'][number]): string {
  return `  ${month}  ${oneLine(name)} (${uuid}), ${status}`
}

function electionLines(election: PlannedElection): readonly string[] {
  const { fate, need, status, month, hasReturnCodes } = election
  const isLost = fate === 'forgotten'
  const notes = [
    fate === 'later' && (need ?? `it has ended, but its ballots can be opened until you forget ${month}`),
    isLost && status === 'tallied' && 'its result is not declared: ask the registrars before you go on',
    isLost && hasReturnCodes && 'voters can no longer fetch their check numbers from this trustee',
    isLost && `safe once ${holdersText(election)} forgotten, and destroyed the older backups`,
  ]
  return [titleOf(election), ...notes.flatMap((note) => (note ? `           ${note}` : []))]
}

function holdersText({ holders: { enough, members, mandatory } }: PlannedElection): string {
  const ofMembers = members === 1 ? 'the only trustee with a share' : `${enough} of the ${members} trustees`
  if (mandatory === 0) return `${ofMembers} ${enough === 1 ? 'has' : 'have'}`
  return members === 0 ? 'one mandatory trustee has' : `${ofMembers}, or one mandatory trustee, have`
}

/** Names the most that the trustee can forget now. */
export function latestLines(
  { from, latest, givenUp }: ForgetPlan,
  { home }: { readonly home: string },
): readonly string[] {
  if (latest === from) return ['No month can be forgotten yet.']
  const more = givenUp.flatMap((uuid) => ['--give-up', uuid])
  return [
    `The latest month that works is ${formatMonth(latest)}. Stop the node or trustee, then run:`,
    shell`  psephos trustee forget --home ${home} --before ${formatMonth(latest)} --out FILE ${more}`,
  ]
}

export function recordLines(
  record: ForgettingRecord,
  path: string,
  { stress, time }: Wording,
): readonly string[] {
  const { trustee, before, at, backup, forgotten, keptBySeed } = record
  return [
    `At ${time(Date.parse(at))}, the trustee ${trustee.name} forgot its keys of the months before ${before}.`,
    ...headed('This home has lost its share of:', forgotten.map(titleOf)),
    ...headed('Its seed still opens its share of:', keptBySeed.map(titleOf)),
    `The record is ${path}. The new backup is ${backup}.`,
    '',
    'Start the node or trustee again, and make a new backup of its home with psephos backup.',
    `${stress('Then destroy all older backups')} of this home: those of psephos trustee, those of psephos backup, and`,
    'snapshots of the machine. They still have the old keys. The disk may keep old blocks, too.',
  ]
}
