/**
 * Tells the clerk that the accepted roll comes from an outdated list of voters, which people are affected,
 * and what to do.
 */

import { provisionsOf } from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { Html } from '../../../office/format/html.ts'
import { nameKey } from '../../../office/reading/voters/names.ts'
import { haveSameVotes } from '../../../office/reading/voters/scale.ts'
import type { ListedVoter, VoterList } from '../../../office/reading/voters/voter-list.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { viewList } from '../../model/voters/list.ts'
import { keepsOldAddresses, matchByName } from '../../model/voters/newer-addresses.ts'
import { block, facts, largePanel, link, paragraph } from '../frame/components.ts'
import { formatOf } from '../frame/format.ts'
import { linkTo } from '../page.ts'

/** Maximum number of names shown for each kind of difference. */
const NAMES_SHOWN = 100

/**
 * Draws the warning that appears on the tasks, letters and e-mails pages. Returns undefined if the accepted
 * roll matches the newest list.
 */
export function outdatedListHtml({ elections }: Texts, { uuid, progress }: DeskElection): Html | undefined {
  if (progress.newerVoters === undefined) return undefined
  const toVoters = link(linkTo('voters', { election: uuid }), elections.outdatedLink)
  return block({}, [paragraph(elections.outdatedList, { class: 'effect' }), paragraph(toVoters)])
}

/**
 * Draws the differences between the accepted list of voters and the newest list; undefined if there is no
 * newer list.
 */
export async function outdatedPeopleHtml(
  texts: Texts,
  { uuid, folder, progress, snapshot }: DeskElection,
  { voters: accepted, address }: VoterList,
): Promise<Html | undefined> {
  if (progress.newerVoters === undefined) return undefined
  const { list } = await viewList(folder, progress.newerVoters)
  if (!list.ok) return undefined
  const newest = list.value.voters
  const t = texts.elections
  const some = (names: readonly string[]): string => {
    const shown = formatOf(texts).names(names.slice(0, NAMES_SHOWN))
    return names.length === 0 ? '0' : `${names.length}: ${shown}${names.length > NAMES_SHOWN ? ', …' : ''}`
  }
  const { changed, shared } = compareSharedNames(accepted, newest)
  const people = facts([
    [t.onlyNewest, some(findExtraNames(newest, accepted))],
    [t.onlyAccepted, some(findExtraNames(accepted, newest))],
    [texts.voters.changed, some(changed)],
    [t.sharedNames, some(shared)],
  ])
  const addresses = keepsOldAddresses(address, list.value.address) ? [t.oldAddresses] : []
  const hasSpares = snapshot.slowest && provisionsOf(snapshot.slowest.record).spares !== undefined
  const advice = hasSpares ? [t.outdatedHelp[1]!, texts.spares.outdated] : t.outdatedHelp
  const help = [...addresses, ...advice].map((text) => paragraph(text))
  const remedy = hasSpares && paragraph(link(linkTo('spares', { election: uuid }), texts.spares.title))
  return largePanel([paragraph(t.outdatedList), people, ...help, remedy])
}

/**
 * Returns the names that occur more often in `list` than in `otherList`, once for each extra occurrence. Voter
 * numbers are ignored, because they can change.
 */
function findExtraNames(list: readonly ListedVoter[], otherList: readonly ListedVoter[]): readonly string[] {
  const left = new Map<string, number>()
  for (const { name } of otherList) left.set(nameKey(name), (left.get(nameKey(name)) ?? 0) + 1)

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
  const newestNames = new Set(newest.map(({ name }) => nameKey(name)))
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
