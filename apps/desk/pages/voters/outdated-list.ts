/**
 * Tells the clerk that the accepted roll comes from an outdated list of voters, which people are affected,
 * and what to do.
 */

import { addTo, setOf } from '../../../../core/base/collections.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { nameKey } from '../../../office/importing/voters/names.ts'
import { haveSameVotes } from '../../../office/importing/voters/scale.ts'
import { valueKey } from '../../../office/importing/voters/values.ts'
import type { ListedVoter, VoterList } from '../../../office/importing/voters/voter-list.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { loadAcceptedList, pairVoters } from '../../model/voters/list.ts'
import { keepsOldAddresses, matchByName } from '../../model/voters/newer-addresses.ts'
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
  const { changed, shared } = compareSharedNames(accepted, newest)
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
  for (const { name } of otherList) addTo(left, nameKey(name))

  const names: string[] = []
  for (const { name } of list) {
    const count = left.get(nameKey(name)) ?? 0
    if (count === 0) names.push(name)
    else left.set(nameKey(name), count - 1)
  }
  return names
}

/**
 * Compares the people whose names are on both lists. `changed` names those with a new weight. `shared` has
 * the names that several people share, because the desk cannot tell these people apart.
 */
function compareSharedNames(
  accepted: readonly ListedVoter[],
  newest: readonly ListedVoter[],
): { readonly changed: readonly string[]; readonly shared: readonly string[] } {
  const matches = matchByName(accepted, newest)
  const newestNames = setOf(newest, ({ name }) => nameKey(name))
  const changed: string[] = []
  const shared = new Map<string, string>()

  for (const voter of accepted) {
    const match = matches.get(voter)
    const key = nameKey(voter.name)
    if (match === undefined && newestNames.has(key)) shared.set(key, voter.name)
    if (match !== undefined && !haveSameVotes(match, voter)) changed.push(voter.name)
  }

  return { changed, shared: [...shared.values()] }
}
