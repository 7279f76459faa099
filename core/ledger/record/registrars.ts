/**
 * Says who holds the seats of an election. The draft names the first holders and never changes. From protocol
 * version 5 on, a seat can pass to a successor (requests/succession.ts).
 */

import { equalBytes } from '../../base/bytes.ts'
import type { ElectionDraft, ElectionOffice, ElectionRecord, Party, Succession } from '../types.ts'

type Seated = Pick<ElectionRecord, 'draft' | 'requests'>

export function successionsOf({ requests }: Pick<ElectionRecord, 'requests'>): readonly Succession[] {
  return requests?.successions ?? []
}

/** Returns the last succession in the seat that this key had in the draft; undefined if there was none. */
function findLastSuccession(
  election: Seated,
  office: ElectionOffice,
  first: Uint8Array,
): Succession | undefined {
  let last: Succession | undefined
  for (const succession of successionsOf(election))
    if (succession.office === office && equalBytes(succession.leaving, last?.joining ?? first))
      last = succession
  return last
}

/** Returns the keys that hold the registrars' seats now, in the draft's order. */
export function registrarsOf(election: Seated): readonly Uint8Array[] {
  const { registrars } = election.draft
  if (successionsOf(election).length === 0) return registrars
  return registrars.map((key) => findLastSuccession(election, 'registrar', key)?.joining ?? key)
}

/** Returns the seat that a registrar holds now, which is an index in the draft's list; -1 if it has none. */
export function registrarSeatOf(election: Seated, registrar: Uint8Array): number {
  return registrarsOf(election).findIndex((key) => equalBytes(key, registrar))
}

/** Returns the seat that a registrar holds or once held; -1 if it never had one. */
export function anyRegistrarSeatOf(election: Seated, registrar: Uint8Array): number {
  let key = registrar
  for (const { office, leaving, joining } of successionsOf(election))
    if (office === 'registrar' && equalBytes(leaving, key)) key = joining
  return registrarSeatOf(election, key)
}

export function administratorOf(election: Seated & Pick<ElectionRecord, 'administrator'>): Uint8Array {
  const { administrator } = election
  return findLastSuccession(election, 'administrator', administrator)?.joining ?? administrator
}

/**
 * Returns the draft with the present holders of its seats. A later motion or a copy must name these. The
 * election's own shares stay with the trustees of its draft.
 */
export function buildCurrentDraft(election: Seated): ElectionDraft {
  const successorOrSelf = (trustee: Party): Party => {
    const last = findLastSuccession(election, 'trustee', trustee.publicKey)
    return last === undefined ? trustee : { name: last.name, publicKey: last.joining }
  }

  const { draft } = election
  return {
    ...draft,
    registrars: registrarsOf(election),
    mandatoryTrustees: draft.mandatoryTrustees.map(successorOrSelf),
    trustees: draft.trustees.map(successorOrSelf),
  }
}

/**
 * Returns the registrar that prints the letters. The draft fixes its seat, because any registrar can publish
 * a copy of the roll before the registrar that made the roll.
 */
export function printerOf({ registrars }: Pick<ElectionDraft, 'registrars'>): Uint8Array {
  return registrars[0]!
}
