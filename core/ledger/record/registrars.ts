/**
 * Says who holds the seats of an election. The draft names the first holders and never changes. From protocol
 * version 5 on, a seat can pass to a successor (requests/succession.ts).
 */

import { equalBytes } from '../../base/index.ts'
import type { ElectionDraft, ElectionOffice, ElectionRecord, Party, Succession } from '../types.ts'

type Seated = Pick<ElectionRecord, 'draft' | 'requests'>

export function successionsOf({ requests }: Pick<ElectionRecord, 'requests'>): readonly Succession[] {
  return requests?.successions ?? []
}

/** Returns the last succession in the seat that this key had in the draft; undefined if there was none. */
function lastSuccession(election: Seated, office: ElectionOffice, first: Uint8Array): Succession | undefined {
  let last: Succession | undefined
  for (const one of successionsOf(election))
    if (one.office === office && equalBytes(one.leaving, last?.joining ?? first)) last = one
  return last
}

/** Returns the keys that hold the registrars' seats now, in the draft's order. */
export function registrarsOf(election: Seated): readonly Uint8Array[] {
  const { registrars } = election.draft
  if (successionsOf(election).length === 0) return registrars
  return registrars.map((key) => lastSuccession(election, 'registrar', key)?.joining ?? key)
}

/** Returns the seat that a registrar holds now, which is an index in the draft's list; -1 if it has none. */
export function seatOf(election: Seated, registrar: Uint8Array): number {
  return registrarsOf(election).findIndex((key) => equalBytes(key, registrar))
}

/** Returns the seat that a registrar holds or once held; -1 if it never had one. */
export function everSeatOf(election: Seated, registrar: Uint8Array): number {
  let key = registrar
  for (const one of successionsOf(election))
    if (one.office === 'registrar' && equalBytes(one.leaving, key)) key = one.joining
  return seatOf(election, key)
}

export function administratorOf(election: Seated & Pick<ElectionRecord, 'administrator'>): Uint8Array {
  return lastSuccession(election, 'administrator', election.administrator)?.joining ?? election.administrator
}

/**
 * Returns the draft with the present holders of its seats. A later motion or a copy must name these. The
 * election's own shares stay with the trustees of its draft.
 */
export function presentDraft(election: Seated): ElectionDraft {
  const present = (party: Party): Party => {
    const last = lastSuccession(election, 'trustee', party.publicKey)
    return last === undefined ? party : { name: last.name, publicKey: last.joining }
  }
  const { draft } = election
  return {
    ...draft,
    registrars: registrarsOf(election),
    mandatoryTrustees: draft.mandatoryTrustees.map(present),
    trustees: draft.trustees.map(present),
  }
}

/**
 * Returns the registrar that prints the letters. The draft fixes its seat, because any registrar can publish
 * a copy of the roll before the registrar that made the roll.
 */
export function printerOf({ registrars }: Pick<ElectionDraft, 'registrars'>): Uint8Array {
  return registrars[0]!
}
