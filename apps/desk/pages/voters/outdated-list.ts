/**
 * Tells the clerk that the accepted roll comes from an outdated list of voters, which people are affected,
 * and what to do.
 */

import { addTo, indexBy, setOf } from '../../../../core/base/collections.ts'
import { without } from '../../../../core/base/lists.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { haveSameVotes } from '../../../office/importing/voters/scale.ts'
import { valueKey } from '../../../office/importing/voters/values.ts'
import type { ListedVoter, VoterList } from '../../../office/importing/voters/voter-list.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadAcceptedList, pairVoters } from '../../model/voters/list.ts'
import { keepsOldAddresses, matchByName } from '../../model/voters/newer-addresses.ts'
import { listNames } from '../../store/lists.ts'
import { block, facts, type LabelledValue, largePanel, paragraph } from '../frame/components.ts'
import { linkLine, paragraphs } from '../frame/patterns.ts'
import { namesText } from '../phrases.ts'

/** Maximum number of names shown for each kind of difference. */
const NAMES_SHOWN = 100

/**
 * Draws the warning that appears on the tasks, letters and e-mails pages. Returns undefined if the accepted
 * roll matches the newest list.
 */
export function drawOutdatedList({ elections }: Texts, { uuid, progress }: DeskElection): Html | undefined {
  if (progress.newerVoters === undefined) return undefined

  return block({}, [
    paragraph(elections.outdatedList, { class: 'effect' }),
    linkLine('voters', uuid, elections.outdatedLink),
  ])
}

/**
 * Draws the differences between the accepted list of voters and the newest list; undefined if there is no
 * newer list.
 */
export async function drawOutdatedPeople(
  texts: Texts,
  { uuid, folder, progress, snapshot }: DeskElection,
  earlier: VoterList,
): Promise<Html | undefined> {
  const list = await loadAcceptedList(folder, { ...progress, voters: progress.newerVoters })
  if (list === undefined) return undefined

  const t = texts.elections
  const { voters: accepted, address } = earlier
  const newest = list.voters
  const matches = matchByName(accepted, newest)
  const changed = [...matches].flatMap(([voter, match]) => (haveSameVotes(match, voter) ? [] : voter.name))
  // The desk cannot tell the people apart who share a name.
  const newestNames = setOf(newest, keyOf)
  const unmatched = without(accepted, matches).filter((voter) => newestNames.has(keyOf(voter)))
  const shared = listNames([...indexBy(unmatched, keyOf).values()])
  const people = drawNameCounts(texts, NAMES_SHOWN, [
    [t.onlyNewest, findExtraNames(newest, accepted)],
    [t.onlyAccepted, findExtraNames(accepted, newest)],
    [texts.voters.changed, changed],
    ...compareColumns(texts, earlier, list),
    [t.sharedNames, shared],
  ])

  const hasSpares = snapshot.slowest?.terms.spares !== undefined
  return largePanel([
    paragraph(t.outdatedList),
    facts(people),
    keepsOldAddresses(address, list.address) && paragraph(t.oldAddresses),
    paragraphs(hasSpares ? [t.outdatedHelp[1]!, texts.spares.outdated] : t.outdatedHelp),
    hasSpares && linkLine('spares', uuid, texts.spares.title),
  ])
}

/** Names the people who have another value in the newer list, for each column that has any, such as a ward. */
export function compareColumns(
  { voters: t }: Texts,
  before: VoterList,
  after: VoterList,
): readonly (readonly [string, readonly string[]])[] {
  const people = pairVoters(before.voters, after.voters)
  return after.otherColumns.flatMap((column, i) => {
    const k = before.otherColumns.findIndex((heading) => valueKey(heading) === valueKey(column))
    const names = people.flatMap(([old, { name, others = [] }]) =>
      k < 0 || valueKey(old.others?.[k] ?? '') === valueKey(others[i] ?? '') ? [] : name,
    )
    return names.length > 0 ? [[t.changedIn({ column }), names] as const] : []
  })
}

/** Says for each label how many names it has, followed by the first `max` of them. */
export function drawNameCounts(
  texts: Texts,
  max: number,
  groups: readonly (readonly [string, readonly string[]])[],
): readonly LabelledValue[] {
  return groups.map(([label, names]) => [
    label,
    [
      names.length,
      names.length > 0 ? [': ', namesText(texts, names.slice(0, max))] : '',
      names.length > max ? ', …' : '',
    ],
  ])
}

/**
 * Returns the names that occur more often in `list` than in `otherList`, once for each extra occurrence. Voter
 * numbers are ignored, because they can change.
 */
function findExtraNames(list: readonly ListedVoter[], otherList: readonly ListedVoter[]): readonly string[] {
  const left = new Map<string, number>()
  for (const voter of otherList) addTo(left, keyOf(voter))
  return list.flatMap((voter) => {
    addTo(left, keyOf(voter), -1)
    return left.get(keyOf(voter))! < 0 ? voter.name : []
  })
}

function keyOf({ name }: ListedVoter): string {
  return nameKey(name)
}
