/**
 * Recognises the voters whose paper ballots the clerk ruled out after a correction. The copy of a plain
 * election has other credentials, and its list can have other names and details.
 */
import { nameKey } from '../../../office/voters/names.ts'
import { ElectionFolder } from '../../store/election.ts'
import { type KnownVoter, type Named, type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { originalsOf, recordsOf } from '../members.ts'
import type { DeskElection } from '../situation.ts'
import { asKnown, copiesAmong, dated, refusedIn } from './copies.ts'
import { paperPeopleOf } from './people.ts'
import { ticked, tickedIn } from './ticks.ts'

/** The people of this election who may have cast a paper ballot that is ruled out. */
export interface RuledOut {
  /** The credentials of the people whom the label of a ruled-out line identifies. */
  readonly sure: ReadonlySet<string>
  /** The credentials of the people who have the name, details or voter number of one of the other lines. */
  readonly maybe: ReadonlySet<string>
  /** The names in all ruled-out lines, normalised with `nameKey`. */
  readonly names: ReadonlySet<string>
}

export function labelOf({ name, about }: Named): string {
  return about === '' ? name : `${name} (${about})`
}

/** Splits a label, such as an unclear name, into the name and the details in brackets. */
export function splitLabel(label: string): Named {
  const [, name = label, about = ''] = /^(.*) \(([^()]*)\)$/s.exec(label) ?? []
  return { name, about }
}

/** Maps each label to its person. A label that fits several people identifies none. */
export function byLabel<T extends Named>(people: readonly T[]): ReadonlyMap<string, T | undefined> {
  const found = new Map<string, T | undefined>()
  for (const one of people) found.set(labelOf(one), found.has(labelOf(one)) ? undefined : one)
  return found
}

/** Returns the ticks and unclear names that the clerk has ruled out, in this copy or an earlier one. */
async function ruledOutLines(desk: Desk, election: DeskElection): Promise<readonly Named[]> {
  // The ticks of several ballot papers keep their credentials, and have the answers in `copies`.
  if (election.papers || election.slowest === undefined) return []
  const originals = await originalsOf(desk.network!, election.slowest.record)
  const folders = [
    election.folder,
    ...originals.map(({ draft }) => new ElectionFolder(desk.folder, draft.uuid)),
  ]
  const files = await Promise.all(folders.map((folder) => paperFileOf(folder).read()))
  const refusal = files.findIndex((file) => refusedIn(file).length > 0)
  const earlier = refusal < 0 ? [] : files.slice(refusal + 1)
  return [
    ...files.flatMap((file) => file.ruledOut ?? []),
    ...earlier.flatMap((file) => [...file.sent, ...file.waiting, ...file.unclear.map(splitLabel)]),
  ]
}

/** Finds the people who may have cast a ruled-out paper ballot. */
export async function ruledOutIn(desk: Desk, election: DeskElection): Promise<RuledOut> {
  const lines = await ruledOutLines(desk, election)
  const people = (lines.length > 0 && (await paperPeopleOf(election))) || []
  const labelled = byLabel(people)
  const unmatched = lines.filter((line) => labelled.get(labelOf(line)) === undefined)
  const keysOf = (texts: readonly string[]) => new Set(texts.map(nameKey).filter((key) => key !== ''))
  const names = keysOf(unmatched.map(({ name }) => name))
  // The details begin with the voter number, if the voter has one.
  const details = keysOf(unmatched.flatMap(({ about }) => [about, about.split(', ')[0]!]))
  const similar = people.filter(
    ({ name, about, id = '' }) =>
      names.has(nameKey(name)) || details.has(nameKey(about)) || details.has(nameKey(id)),
  )
  return {
    sure: new Set(lines.flatMap((line) => labelled.get(labelOf(line))?.credential ?? [])),
    maybe: new Set(similar.map(({ credential }) => credential)),
    names: keysOf(lines.map(({ name }) => name)),
  }
}

/**
 * Ticks off the voter whom the clerk has picked for an unclear name, as far as that is safe. `isCurrent` says
 * whether the voter is then ticked off for the current ballot papers.
 */
export function pickedFor(
  election: DeskElection,
  file: PaperFile,
  unclear: string,
  voter: KnownVoter,
  { sure, maybe, names }: RuledOut,
): { readonly file: PaperFile; readonly isCurrent: boolean } {
  const { credential } = voter
  const isDoubtful =
    sure.has(credential) || maybe.has(credential) || names.has(nameKey(splitLabel(unclear).name))
  const lines = election.papers ? dated(file, unclear, [voter]) : [voter]
  const after = ticked(file, asKnown(file, lines, new Set(isDoubtful ? [credential] : [])), [unclear])
  return { file: after, isCurrent: tickedIn(after, copiesAmong(recordsOf(election)))(voter) }
}
