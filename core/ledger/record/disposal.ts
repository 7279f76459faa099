/** Reads an election's disposal and holds from its record. disposal/disposal.ts has the rules. */
import { equalBytes, toHex } from '../../base/bytes.ts'
import type { DisposalHold, DisposalSignature, ElectionRecord, WaitingRequest } from '../types.ts'
import { supportersOf } from './course.ts'
import { registrarsOf } from './registrars.ts'

type WithDisposal = Pick<ElectionRecord, 'disposal'>

/** Whether an election's ballots, shuffles, rolls and files are gone. */
export function isDisposed(election: WithDisposal | undefined): boolean {
  return election?.disposal?.doneAt !== undefined
}

/** Returns the earliest time at which a scheduled disposal takes effect; undefined if none waits. */
export function disposalDueAt({ disposal }: WithDisposal): number | undefined {
  return disposal?.doneAt === undefined ? disposal?.scheduled?.dueAt : undefined
}

/** Returns the holds that are not lifted, the oldest first. */
export function standingHoldsOf({ disposal }: WithDisposal): readonly DisposalHold[] {
  return (disposal?.holds ?? []).filter(({ lifted }) => lifted === undefined)
}

export function findStandingHold(election: WithDisposal, holder: Uint8Array): DisposalHold | undefined {
  return standingHoldsOf(election).find((hold) => equalBytes(hold.holder, holder))
}

/** Counts a key's holds so far. That is the `number` which its next `hold` or a lifting must name. */
export function countHoldsOf({ disposal }: WithDisposal, holder: Uint8Array): number {
  return (disposal?.holds ?? []).filter((hold) => equalBytes(hold.holder, holder)).length
}

/** Returns the signatures that still count under a waiting request to dispose, each with its evidence. */
export function listDisposalSignatures(
  record: ElectionRecord,
  waiting: WaitingRequest,
): readonly DisposalSignature[] {
  const registrars = registrarsOf(record)
  return supportersOf(waiting).flatMap(
    (seat) =>
      record.disposal?.signatures.find(
        ({ request, registrar }) =>
          equalBytes(request, waiting.id) && equalBytes(registrar, registrars[seat]!),
      ) ?? [],
  )
}

/** Describes why a scheduled or finished disposal allows no change of an election; undefined if it has none. */
export function findDisposedError(election: WithDisposal): string | undefined {
  if (election.disposal?.scheduled === undefined) return undefined
  return isDisposed(election)
    ? 'the election was disposed of'
    : 'the disposal of the election is scheduled; a hold must stop it first'
}

/** Describes why a key's hold with this number, counted from 1, cannot be lifted; undefined if it can. */
export function findLiftingError(
  election: WithDisposal,
  { holder, number }: { readonly holder: Uint8Array; readonly number: number },
): string | undefined {
  if (findStandingHold(election, holder) === undefined) return `the key ${toHex(holder)} has no hold to lift`
  const count = countHoldsOf(election, holder)
  return number === count ? undefined : `the standing hold of this key is number ${count}, not ${number}`
}
