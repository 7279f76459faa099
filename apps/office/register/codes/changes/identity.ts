/**
 * Finds who each voter on the list of a corrected copy was before. It reads no file and no network.
 *
 * 1. A line that a register would find is that person, also under a former name.
 * 2. The clerk's answers come next.
 * 3. A number or e-mail address identifies a person, unless something speaks against it: a flat can have a new
 *    owner, a family can share a mailbox, and some numbers only count the lines.
 *
 * If both a name and a former person are left over, they can be one person, and only the clerk can tell.
 */

import { setOf } from '../../../../../core/base/collections.ts'
import { collect, compact, unique, without } from '../../../../../core/base/lists.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import { findRepeat } from '../../../base/lists.ts'
import { type ListedPerson, PersonDirectory, personKey } from '../../../importing/voters/directory.ts'
import { nameKey } from '../../../importing/voters/names.ts'
import { finderOf, labelOf } from '../compare.ts'
import { formerNamesOf, type TracedPerson } from '../history.ts'

/** Says who the new names on a list are. Each text is a name, number or address, or a label as an error shows it. */
export interface VoterAnswers {
  /** The former voter that each of these new names is. */
  readonly same?: Readonly<Record<string, string>> | undefined
  /** The new names that are no former voter. */
  readonly different?: readonly string[] | undefined
  /** Whether each name that is still unclear is no former voter. */
  readonly areOthersNew?: boolean | undefined
  /** The people of a copy whose codes are made. Their history has the answers of its maker. */
  readonly recorded?: readonly TracedPerson[]
}

export interface FormerVoter extends TracedPerson {
  readonly isRemoved: boolean
}

export interface MatchedVoters<V, P> {
  /** Who each voter of the list was. */
  readonly pairs: ReadonlyMap<V, P>
  /** The paired voters that a search of the former register would miss. */
  readonly renamed: ReadonlySet<V>
  /** The list's new voters, and those among them that the clerk has not confirmed as new. */
  readonly newcomers: readonly V[]
  readonly unanswered: readonly V[]
  /** The former voters who are not on the list. */
  readonly missing: readonly P[]
}

/** Pairs the voters of a list with the former voters. Fails if an answer names no unpaired voter. */
export function matchVoters<V extends ListedPerson, P extends FormerVoter>(
  list: readonly V[],
  former: readonly P[],
  answers: VoterAnswers = {},
): MatchedVoters<V, P> {
  const pairs = matchLines(list, former)
  const leftOver = (): [readonly V[], readonly P[]] => [
    without(list, pairs),
    without(former, new Set(pairs.values())),
  ]

  const answered = resolveAnswers(...leftOver(), answers)
  for (const [voter, person] of answered) if (person) pairs.set(voter, person)

  const [names, people] = leftOver()
  for (const [voter, person] of matchMarks(list, former, without(names, answered), people))
    pairs.set(voter, person)

  const [newcomers, missing] = leftOver()
  const find = finderOf(list)
  return {
    pairs,
    renamed: new Set(pairs.keys().filter((voter) => find(pairs.get(voter)!) !== voter)),
    newcomers,
    unanswered: answers.areOthersNew ? [] : without(newcomers, answered),
    missing,
  }
}

/** Step 1. Among namesakes, an equal line wins, then a present name, and then a valid code. */
function matchLines<V extends ListedPerson, P extends FormerVoter>(
  list: readonly V[],
  former: readonly P[],
): Map<V, P> {
  const find = finderOf(list)
  const pairs = new Map<V, P>()
  for (const person of former) {
    const voter = find(person) ?? formerNamesOf(person).map(find).find(Boolean)
    if (voter === undefined) continue
    const rank = (one: P): number =>
      4 * Number(personKey(one) === personKey(voter)) +
      2 * Number(find(one) === voter) +
      Number(!one.isRemoved)
    if (!pairs.has(voter) || rank(person) > rank(pairs.get(voter)!)) pairs.set(voter, person)
  }
  return pairs
}

/** Step 2. A voter who is no former one maps to undefined. */
function resolveAnswers<V extends ListedPerson, P extends FormerVoter>(
  names: readonly V[],
  people: readonly P[],
  { same = {}, different = [], recorded }: VoterAnswers,
): ReadonlyMap<V, P | undefined> {
  const answered = new Map<V, P | undefined>()
  if (recorded && names.length > 0) {
    const [findLine, findPerson] = [finderOf(recorded), finderOf(people)]
    for (const voter of names) {
      const line = findLine(voter)
      if (line) answered.set(voter, formerNamesOf(line).map(findPerson)[0])
    }
  }

  for (const [name, before] of [...Object.entries(same), ...different.map((name) => [name] as const)]) {
    const voter = pick(names, name, true)
    if (answered.has(voter)) throw new Refusal('usage', say.register.twoAnswers({ name: labelOf(voter) }))
    const person = before === undefined ? undefined : pick(people, before, false)
    answered.set(voter, person)
  }

  const twice = findRepeat(compact([...answered.values()]))
  if (twice) throw new Refusal('usage', say.register.sameFormer({ name: labelOf(twice) }))
  return answered
}

function pick<T extends ListedPerson>(people: readonly T[], text: string, isNew: boolean): T {
  const match =
    people.find((person) => labelOf(person) === text) ?? new PersonDirectory(people).find({ name: text })
  if (typeof match === 'object') return match
  throw new Refusal('usage', say.register.unmatched({ name: text, isSeveral: match !== undefined, isNew }))
}

type Mark = 'name' | 'id' | 'email'

/** Step 3. Pairs those of `names` and `people` whose marks lead only to each other. */
function matchMarks<V extends ListedPerson, P extends FormerVoter>(
  list: readonly V[],
  former: readonly P[],
  names: readonly V[],
  people: readonly P[],
): readonly (readonly [V, P])[] {
  if (names.length === 0 || people.length === 0) return []
  const [inList, inFormer] = [indexMarks(list), indexMarks(former)]

  // The numbers only count the lines if a voter has got the number of another.
  const isRenumbered = people.some((person) => {
    const voter = inList('name', person)
    return voter !== undefined && (inFormer('id', voter) ?? person) !== person
  })
  const marks: readonly Mark[] = isRenumbered ? ['name', 'email'] : ['name', 'id', 'email']

  const [openNames, openPeople] = [new Set(names), new Set(people)]
  return people.flatMap((person) => {
    const hits = collect(marks, (mark) => inFormer(mark, person) && inList(mark, person))
    const [voter, rival] = unique(hits)
    if (voter === undefined || rival !== undefined || !openNames.has(voter)) return []
    const others = collect(marks, (mark) => inFormer(mark, voter))
    if (others.some((other) => other !== person && openPeople.has(other))) return []

    const differs = (mark: Mark): boolean =>
      mark !== 'name' && !!person[mark] && !!voter[mark] && keyOf(mark, person) !== keyOf(mark, voter)
    // A successor who is taken for a removed voter would lose the vote.
    const isSame = haveSimilarNames(person, voter)
      ? hits.length > 1 || !marks.some(differs)
      : hits.length > 1 && !person.isRemoved
    return isSame ? [[voter, person] as const] : []
  })
}

function keyOf(mark: Mark, person: ListedPerson): string {
  return nameKey(person[mark] ?? '')
}

/** Returns a search for the only one of `people` who shares a mark with a person. */
function indexMarks<T extends ListedPerson>(
  people: readonly T[],
): (mark: Mark, person: ListedPerson) => T | undefined {
  const owners = new Map<string, T | undefined>()
  for (const person of people)
    for (const mark of ['name', 'id', 'email'] as const) {
      const key = `${mark} ${keyOf(mark, person)}`
      if (person[mark]) owners.set(key, owners.has(key) ? undefined : person)
    }
  return (mark, person) => owners.get(`${mark} ${keyOf(mark, person)}`)
}

/** Whether each word of one name begins like a word of the other. A common family name is not enough. */
function haveSimilarNames(a: ListedPerson, b: ListedPerson): boolean {
  const startsOf = ({ name }: ListedPerson): ReadonlySet<string> => {
    const letters = name.normalize('NFD').replace(/\p{M}/gu, '').normalize()
    const words = letters.match(/[\p{sc=Han}\p{sc=Hangul}]|[\p{L}\p{N}]+/gu) ?? []
    return setOf(words, (word) => nameKey(word).slice(0, 2))
  }
  return startsOf(a).isSubsetOf(startsOf(b)) || startsOf(b).isSubsetOf(startsOf(a))
}
