/**
 * Gives a seat of an election to a successor. Two parties must agree: the validators decide that the old key
 * leaves its office and that the new one holds it, and the election's registrars sign the succession. So
 * neither can take over a seat alone.
 *
 * From protocol version 6 on, the remaining registrars are enough for a registrar's seat. If none remains,
 * the election's administrator *stands in* for them. Registrars of other electorates do not, because each of
 * them could then take over a whole poll together with the validators.
 *
 * A trustee's shares stay with the key that made them. Its successor takes part in later motions and copies.
 *
 * Remaining risks (docs/security/risks.md):
 * - The validators can take over all registrars' seats together with one registrar or the administrator.
 * - An election that has lost all its registrars and its administrator gets no successors.
 */
import { assert } from '../../base/assert.ts'
import { equalBytes } from '../../base/bytes.ts'
import { type ActFault, actFault } from '../changes/fault.ts'
import { administratorOf, buildCurrentDraft, registrarSeatOf } from '../record/registrars.ts'
import { allTrustees } from '../record/trustees.ts'
import { withoutRollSignature } from '../roll/roll-signature.ts'
import { type Amended, holdersOf } from '../state/amendments.ts'
import type { ElectionEntry } from '../state/election-state.ts'
import { computeDecidedGenesis, findTrusteeSuccessor, hasLeftOffice } from '../state/offices.ts'
import { removeStoredRollChunks, withRegistrarRequests } from '../state/update.ts'
import type { ApplyContext } from '../transactions/kind.ts'
import type { Act, ElectionRecord, MadeAct, Party, SuccessionAct } from '../types.ts'
import { dropSeatSignatures } from './waiting.ts'

function findAdmittedSeatSuccessor(
  network: Amended,
  { office, leaving, joining }: SuccessionAct,
): Party | undefined {
  // Registrars cannot choose a trustee, because trustees keep the ballots secret from them, too.
  const candidates =
    office === 'trustee'
      ? [findTrusteeSuccessor(network, leaving) ?? []].flat()
      : holdersOf(computeDecidedGenesis(network), office)
  return candidates.find(({ publicKey }) => equalBytes(publicKey, joining))
}

/** Describes why the validators' decisions do not allow a succession; undefined if they do. */
export function findSeatSuccessionError(
  network: Amended,
  record: ElectionRecord,
  act: SuccessionAct,
): ActFault | undefined {
  const { office, leaving } = act
  if (!hasLeftOffice(network, office, leaving, Number.POSITIVE_INFINITY))
    return actFault('notRemoved', `the validators have not removed the leaving ${office}`, { office })

  const successor = findAdmittedSeatSuccessor(network, act)
  if (successor === undefined)
    return actFault('notAdmitted', `the validators have not admitted the successor as this ${office}`, {
      office,
    })

  const trustees = office === 'trustee' ? allTrustees(buildCurrentDraft(record)) : []
  const isNamesake = trustees.some(
    ({ name, publicKey }) => name === successor.name && !equalBytes(publicKey, leaving),
  )
  return isNamesake
    ? actFault('namesake', `another trustee of the election is called "${successor.name}"`, {
        name: successor.name,
      })
    : undefined
}

/**
 * Whether the signature of `key` makes this act, because it is the administrator's and no registrar remains.
 */
export function standsInForRegistrars(
  record: ElectionRecord,
  act: Act,
  vacant: readonly number[],
  key: Uint8Array,
): boolean {
  if (act.kind !== 'succeed' || act.office !== 'registrar') return false
  return vacant.length === record.draft.registrars.length && equalBytes(administratorOf(record), key)
}

export function applySeatSuccession(
  election: ElectionEntry,
  act: SuccessionAct,
  agreed: MadeAct,
  { state, log }: ApplyContext,
): ElectionEntry {
  const { office, leaving, joining } = act
  const successor = findAdmittedSeatSuccessor(state, act)
  assert(successor !== undefined, 'the validators have admitted a checked successor')

  const succession = { office, leaving, joining, name: successor.name, ...agreed }
  const vacated = office === 'registrar' ? dropRegistrarWork(election, leaving, log) : election
  return withRegistrarRequests(vacated, ({ successions }) => ({ successions: [...successions, succession] }))
}

/** Drops all that a registrar has begun, so that none of it counts for the successor. */
function dropRegistrarWork(
  before: ElectionEntry,
  registrar: Uint8Array,
  log: ApplyContext['log'],
): ElectionEntry {
  const election = dropSeatSignatures(
    withoutRollSignature(before, registrar),
    registrarSeatOf(before.record, registrar),
  )
  const ownRoll = election.rolls.find((roll) => equalBytes(roll.registrar, registrar))
  if (ownRoll !== undefined) removeStoredRollChunks(election, ownRoll, log)
  return { ...election, rolls: election.rolls.filter((roll) => roll !== ownRoll) }
}
