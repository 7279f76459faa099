/**
 * Finds out who is on the rolls that the network has accepted, because the network itself holds no names. For
 * each accepted roll, this module searches for a selection of evidence files that reproduces the roll.
 *
 * The names are only used to keep these people off the rolls of other groups of voters. The selection is
 * never used to build a roll that has yet to be signed, because a cheating registrar can choose which roll is
 * accepted first.
 */

import { indexBy, setOf } from '../../../core/base/collections.ts'
import { unique, without } from '../../../core/base/lists.ts'
import { type IndexedVoter, namesInListOrder } from '../entries/people.ts'
import { indexExchanges } from '../entries/terms.ts'
import { findSharedKeys, type VerifiedEntry } from '../evidence/conflicts.ts'
import type { SelectionCount } from '../evidence/counts.ts'
import {
  buildRoll,
  type Enrollee,
  keyIn,
  type MergedChoices,
  type MergedEvidence,
  type MergeWarning,
  warnAbout,
} from '../evidence/merge.ts'

/** The people on an accepted roll. */
interface NamedRoll {
  /** One entry for each key of the roll. */
  readonly entries: readonly VerifiedEntry[]
  /**
   * Everyone who might have appeared on this roll, according to the evidence files of any registrar that
   * signed it.
   */
  readonly claimants: ReadonlySet<IndexedVoter>
}

const OTHER_GROUP =
  'they are on the accepted roll of another group, so their entries for this one do not count'
const TICKET_SHARED =
  'some files put their names beside keys of the accepted roll that belong to other people'

/**
 * Replaces each merged roll with the roll that the network has accepted, if some selection of evidence files
 * reproduces the accepted roll. `accepted` maps election ids (UUID) to the hashes of their accepted rolls,
 * and `hashOf` hashes a roll. The returned `acceptedEntries` are the entries on the accepted rolls.
 */
export function withAcceptedRolls(
  { merged, common, verified, counts }: MergedChoices,
  accepted: ReadonlyMap<string, string>,
  hashOf: (roll: readonly Enrollee[]) => string,
): MergedEvidence & { readonly acceptedEntries: readonly VerifiedEntry[] } {
  if (accepted.size === 0) return { ...merged, acceptedEntries: [] }

  const { terms, desks: servers } = merged
  const exchanges = indexExchanges(terms)
  const selections = [...counts()]
  const ownEntries = selections[0]!.entries
  const nonces = new Map(ownEntries.map(({ person, nonce }) => [person, nonce]))

  /**
   * Whether one of `entries` uses a key that belongs to another person. Such an entry counts only because
   * this selection of files leaves out the real owner's entry.
   */
  const hasTakenKey = (entries: readonly VerifiedEntry[], { held }: SelectionCount): boolean => {
    const others = entries.filter(({ person, nonce }) => nonces.get(person) !== nonce)
    return others.length > 0 && findSharedKeys(others, [...common, ...held()], servers.length).size > 0
  }

  const rolls = new Map(merged.rolls)
  const named = new Map<string, NamedRoll>()
  const groupOf = (uuid: string): string => `${exchanges.get(uuid)?.weight} ${exchanges.get(uuid)?.group}`
  /** Removes the people who are on another group's accepted roll, as the signers of this roll did. */
  const withoutOtherGroups = (
    election: string,
    entries: readonly VerifiedEntry[],
  ): readonly VerifiedEntry[] => {
    const others = [...named].filter(([uuid]) => groupOf(uuid) !== groupOf(election))
    return entries.filter(({ person }) => !others.some(([, { claimants }]) => claimants.has(person)))
  }
  const identifyRoll = (election: string, hash: string): NamedRoll | undefined => {
    const matching = selections.flatMap((count) => {
      const whole = count.entries.filter((entry) => keyIn(election, entry) !== undefined)
      const lists = [whole, withoutOtherGroups(election, whole)]
      const entries = lists.find((list) => hashOf(buildRoll(election, list)) === hash)
      return entries === undefined || hasTakenKey(entries, count) ? [] : [{ ...count, entries }]
    })
    return findKeyOwners(election, ownEntries, servers.length, matching)
  }

  // Repeat until no further roll is identified. To work out who is on one group's roll, we may first need to
  // know who is on another group's roll.
  for (let before = -1; named.size > before;) {
    before = named.size
    for (const [election, hash] of accepted) {
      const roll = named.get(election) ?? identifyRoll(election, hash)
      if (roll !== undefined) named.set(election, roll)
    }
  }

  const leftOut = new Set<IndexedVoter>()
  for (const [election, whole] of merged.rolls) {
    const entries = named.get(election)?.entries ?? withoutOtherGroups(election, ownEntries)
    const roll = buildRoll(election, entries)
    const onRoll = setOf(roll, ({ person }) => person)
    if (!accepted.has(election)) for (const { person } of whole) if (!onRoll.has(person)) leftOut.add(person)
    rolls.set(election, roll)
  }

  const acceptedEntries = [...named.values()].flatMap(({ entries }) => entries)
  // The register of all voters must have everybody who is on the accepted roll of a ballot paper.
  if (terms.series) {
    const entries = indexBy([...ownEntries, ...acceptedEntries], ({ person }) => person)
    rolls.set(terms.election, buildRoll(terms.election, [...entries.values()]))
  }
  const shared = findSharedKeys(acceptedEntries, verified, servers.length)
  const faults = [
    ...indexBy<MergeWarning, string>([...shared.values(), ...merged.faults], (fault) =>
      JSON.stringify(fault),
    ).values(),
    ...warnAbout(namesInListOrder(leftOut), { code: 'other-group', detail: OTHER_GROUP }),
    ...warnAbout(namesInListOrder(unique([...named.values()].flatMap(findKeyless))), {
      code: 'ticket-shared',
      detail: TICKET_SHARED,
    }),
  ]
  return { ...merged, rolls, faults, acceptedEntries }
}

function findKeyless({ entries, claimants }: NamedRoll): readonly IndexedVoter[] {
  const owners = setOf(entries, ({ person }) => person)
  return without([...claimants], owners)
}

/**
 * Finds the owner of each key on an accepted roll. Returns undefined if no selection of evidence files
 * reproduces the roll. `merged` holds the entries from the evidence files that are being merged, and `servers`
 * is the number of those files. `matching` holds the selections that reproduce the roll.
 *
 * If two people have logged in with the same nonce, two selections can give the same roll but name different
 * owners for a key. In that case, an entry in `merged` wins if most enrolment servers hold it. Otherwise the
 * earlier log-in wins, as in `conflicts.ts`.
 */
function findKeyOwners(
  election: string,
  merged: readonly VerifiedEntry[],
  servers: number,
  matching: readonly SelectionCount[],
): NamedRoll | undefined {
  const keyOf = (entry: VerifiedEntry): string | undefined => keyIn(election, entry)
  const ownEntries = indexBy(merged, (entry) => entry.person)
  const isCommon = ({ files }: VerifiedEntry): boolean => 2 * files.size > servers
  // Even an honest server's file can contain a key that the voter later replaced, if the file was exported
  // before enrolment ended.
  const isReplaced = (entry: VerifiedEntry): boolean => {
    const current = ownEntries.get(entry.person)
    return current !== undefined && current.nonce !== entry.nonce && isCommon(current)
  }

  const [first, ...others] = matching.filter(
    ({ entries, hasEarlyFile }) => !hasEarlyFile || !entries.some(isReplaced),
  )
  if (first === undefined) return undefined

  const owners = indexBy(first.entries, keyOf)
  const claimants = setOf(first.entries, ({ person }) => person)
  for (const entry of [...merged, ...others.flatMap(({ entries }) => entries)]) {
    const owner = owners.get(keyOf(entry))
    if (owner === undefined || claimants.has(entry.person)) continue
    claimants.add(entry.person)
    const order = entry.issuedAt - owner.issuedAt || entry.person.place - owner.person.place
    const hasOtherKey = (ownEntries.get(entry.person) ?? entry).nonce !== entry.nonce
    if (order < 0 && !hasOtherKey) owners.set(keyOf(entry), entry)
  }

  // If most servers hold an entry, its person is the owner of its key. Additional evidence files must not
  // overrule this, because a single enrolment server can sign any number of files.
  for (const entry of merged) if (isCommon(entry) && owners.has(keyOf(entry))) owners.set(keyOf(entry), entry)
  return { entries: [...owners.values()], claimants }
}
