/**
 * Compares a roll with a registrar's own list of voters. A roll has no names, so the comparison needs a
 * register to link credentials to people. The register must contain exactly the credentials on the roll and
 * exactly the people on the list, and the weights must match.
 *
 * The comparison does not prove that each person has received the credential that the register lists for
 * them.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { addTo, indexBy } from '../../../../core/base/collections.ts'
import { compact, intersect, without } from '../../../../core/base/lists.ts'
import type { ExchangeTerms } from '../../../../core/election/exchange/exchange.ts'
import type { RollEntry } from '../../../../core/election/types.ts'
import type { FlatRoll } from '../../../../core/election/voters/roll-stream.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { PAPER_ERRORS_MAX } from '../../base/limits.ts'
import { type ListedPerson, PersonDirectory, personKey } from '../../importing/voters/directory.ts'
import { nameKey } from '../../importing/voters/names.ts'
import type { ListedVoter } from '../../importing/voters/voter-list.ts'
import { formerNamesOf, type TracedPerson } from './history.ts'
import type { RegisterEntry } from './register.ts'

/** The differences between a register and a list of voters, as lists of names. */
export interface PeopleDifferences {
  /** People in the register who are not on the list, or who have a second credential. */
  readonly strangers: readonly string[]
  /** Voters on the list who have no credential. */
  readonly missing: readonly string[]
  /** Voters whose weight on the roll differs from their weight in the list. */
  readonly reweighted: readonly string[]
}

/** Thrown when the people on a roll differ from the people on the list of voters. */
export class PeopleDiffer extends Refusal {
  readonly differences: PeopleDifferences
  constructor(differences: PeopleDifferences) {
    const { strangers, missing, reweighted } = differences
    super(
      'people-differ',
      say.register.peopleDiffer({
        strangers: strangers.length,
        strangerNames: quotedNames(strangers),
        missing: missing.length,
        missingNames: quotedNames(missing),
        reweighted: reweighted.length,
        reweightedNames: quotedNames(reweighted),
      }),
    )
    this.differences = differences
  }
}

/** Quotes the first few names of a list, for an error message. */
export function quotedNames(names: readonly string[]): string {
  const shown = names.slice(0, PAPER_ERRORS_MAX).map((name) => `"${name}"`)
  return compact([...shown, names.length > shown.length && '...']).join(', ')
}

/** A voter of the registrar's own list, with the public credential in hexadecimal. */
export interface ComparedVoter extends ListedVoter, TracedPerson {
  readonly credential: string
}

/** The voters who are on a roll, in the order of the list. */
export interface ComparedPeople {
  readonly voters: readonly ComparedVoter[]
  /**
   * The voters who have the weight that this exchange is for, but no ticket on its roll. Empty unless the
   * roll belongs to an exchange.
   */
  readonly withoutTicket: readonly string[]
  /** Voters who are not on the roll, if the roll may leave people out. */
  readonly omitted: readonly string[]
  /**
   * Voters whose line in the register has a voter number or e-mail address that is not in their row of the
   * list.
   */
  readonly aliased: readonly string[]
  /** The marks that the register has, but the list has for no voter. They make no voter `aliased`. */
  readonly unlisted: readonly VoterMark[]
}

export type VoterMark = 'id' | 'email'
const MARKS: readonly VoterMark[] = ['id', 'email']

/**
 * Compares the people in a register with the list of voters, and throws if they differ. Voters are allowed to
 * be missing from the register in two cases: if `mayOmit` is set, or if the roll belongs to an exchange. An
 * exchange's roll has only the voters who enrolled for that exchange.
 */
export function comparePeople(
  entries: readonly RollEntry[],
  register: readonly RegisterEntry[],
  list: readonly ListedVoter[],
  exchange?: ExchangeTerms,
  mayOmit?: boolean,
): ComparedPeople {
  if (register.some(({ isSecret }) => isSecret))
    throw new Refusal('register-secret', say.roll.errors.secretRegister)

  const weights = new Map(entries.map(({ credential, weight }) => [toHex(credential), weight]))
  const credentials = register.map((person) => toHex(person.credentialOf()))
  requireWhole(credentials, weights)

  const find = finderOf(list)
  const listed = new Set(list.flatMap(cellsOf))
  const marks = new Set(list.flatMap(marksOf))
  const credentialByVoter = new Map<ListedVoter, string>()
  const strangers: string[] = []
  const reweighted: string[] = []
  const borrowers: string[] = []
  const aliased: string[] = []
  const lacking = MARKS.filter((mark) => !list.some((voter) => voter[mark]))
  const unlisted = new Set<VoterMark>()
  for (const [i, person] of register.entries()) {
    const voter = find(person)
    if (voter === undefined || credentialByVoter.has(voter)) {
      strangers.push(labelOf(person))
      continue
    }

    credentialByVoter.set(voter, credentials[i]!)
    const aliases = aliasesOf(person, voter)
    const isBorrowed =
      aliases.some((mark) => listed.has(nameKey(person[mark]!))) || hasMarkOfAnother(person, voter, marks)
    if (isBorrowed) borrowers.push(labelOf(voter))
    for (const mark of aliases) if (lacking.includes(mark)) unlisted.add(mark)
    const differing = without(aliases, lacking).map((mark) => person[mark])
    if (differing.length > 0) aliased.push(`${labelOf(voter)}: ${differing.join(', ')}`)
    if (voter.weight !== (exchange?.weight ?? weights.get(credentials[i]!))) reweighted.push(labelOf(voter))
  }

  const absent = without(list, credentialByVoter)
  const omitted = exchange ? [] : absent.map(labelOf)
  const missing = mayOmit ? [] : omitted
  if (strangers.length + missing.length + reweighted.length > 0)
    throw new PeopleDiffer({ strangers, missing, reweighted })
  if (borrowers.length > 0)
    throw new Refusal('register-unfit', say.register.borrowed({ names: quotedNames(borrowers) }))

  return {
    voters: list.flatMap((voter) =>
      credentialByVoter.has(voter) ? [{ ...voter, credential: credentialByVoter.get(voter)! }] : [],
    ),
    withoutTicket: absent.filter(({ weight }) => weight === exchange?.weight).map(labelOf),
    omitted,
    aliased,
    unlisted: [...unlisted],
  }
}

/**
 * Returns the values in a voter's row of the list, normalised with `nameKey`. A polling station can identify
 * the voter by any of these values.
 */
export function cellsOf({
  name,
  id = '',
  email = '',
  others = [],
}: ListedPerson & Pick<ListedVoter, 'others'>): readonly string[] {
  return [name, id, email, ...others].map(nameKey).filter(Boolean)
}

/** Returns the marks in a line of the register that are missing from the voter's row of the list. */
function aliasesOf(person: ListedPerson, voter: ListedVoter): readonly VoterMark[] {
  const cells = ['', ...cellsOf(voter)]
  return MARKS.filter((mark) => !cells.includes(nameKey(person[mark] ?? '')))
}

/** Returns a person's name, voter number and e-mail address, normalised with `nameKey`. */
function marksOf({ name, id = '', email = '' }: ListedPerson): readonly string[] {
  return cellsOf({ name, id, email })
}

/**
 * Whether a line of the register gives `voter` a number or e-mail address that identifies another voter, by
 * matching that voter's name, number or e-mail address. The result is true even if `voter` has the same text
 * in an unrelated column, such as the house number.
 */
function hasMarkOfAnother(
  { id = '', email = '' }: ListedPerson,
  voter: ListedVoter,
  marks: ReadonlySet<string>,
): boolean {
  return [id, email].map(nameKey).some((key) => marks.has(key) && !marksOf(voter).includes(key))
}

/** Fails unless the register contains each credential on the roll exactly once, and no other credentials. */
function requireWhole(credentials: readonly string[], roll: ReadonlyMap<string, bigint>): void {
  const named = new Set(intersect(credentials, roll)).size
  if (named === roll.size && named === credentials.length) return
  throw new Refusal(
    'register-unfit',
    say.register.otherRoll({ lacking: roll.size - named, extra: credentials.length - named }),
  )
}

/**
 * Returns a function that finds the voter for a line of a register. The names must match. If both the line
 * and the voter have a voter number, the numbers must match too. Otherwise, if both have an e-mail address,
 * the addresses must match.
 */
export function finderOf<T extends ListedPerson>(
  list: readonly T[],
  known?: PersonDirectory<T>,
): (person: ListedPerson) => T | undefined {
  const exact = indexBy(list, personKey)
  let directory = known
  return (person) => {
    const same = exact.get(personKey(person))
    if (same) return same
    // Built only if needed, because it takes seconds for a long list.
    directory ??= new PersonDirectory(list)
    const match = directory.find(person)
    return typeof match === 'object' && isSamePerson(person, match) ? match : undefined
  }
}

/** Like {@link finderOf}, but also follows former names. It takes a register's word, so it must check no roll. */
export function tracerOf<T extends TracedPerson>(
  list: readonly T[],
): (person: TracedPerson) => T | undefined {
  const find = finderOf(list)
  const findFormer = finderOf(list.flatMap((line) => formerNamesOf(line).map((name) => ({ ...name, line }))))
  const trace = (person: ListedPerson): T | undefined => find(person) ?? findFormer(person)?.line
  return (person) => trace(person) ?? formerNamesOf(person).map(trace).find(Boolean)
}

/** Whether two lines have the same name, and agree in the voter number, or else in the address. */
export function isSamePerson(person: ListedPerson, voter: ListedPerson): boolean {
  const [name, id, email] = personKey(person).split('\n')
  const marks = personKey(voter).split('\n')
  // In an entry that a voter has handed in, the name field can hold the voter's number or e-mail address.
  if (id === '' && email === '') return marks.includes(name!)
  if (name !== marks[0]) return false
  if (id !== '' && marks[1] !== '') return id === marks[1]
  return email === '' || marks[2] === '' || email === marks[2]
}

/** Returns a person's name, followed by their number or e-mail address in brackets if they have one. */
export function labelOf({ name, id = '', email = '' }: ListedPerson): string {
  const mark = id || email
  return mark === '' ? name : `${name} (${mark})`
}

/**
 * Fails unless, for each weight, the roll and the list have the same number of voters. Without a register,
 * nothing more can be compared.
 */
export function compareNumbers(
  file: string,
  roll: FlatRoll,
  path: string,
  voters: readonly ListedVoter[],
): void {
  const counts = new Map<bigint, number>()
  for (const { weight } of voters) addTo(counts, weight)
  for (const weight of roll.weights) addTo(counts, BigInt(weight), -1)
  const odd = [...counts].find(([, difference]) => difference !== 0)
  if (odd === undefined) return

  const [weight, difference] = odd
  const files = { file, list: path }
  throw new Refusal(
    'roll-differs',
    roll.voters === voters.length
      ? say.register.otherWeights({
          ...files,
          gap: Math.abs(difference),
          isFewer: difference > 0,
          weight: `${weight}`,
        })
      : say.register.otherCount({ ...files, voters: roll.voters, listed: voters.length }),
  )
}
