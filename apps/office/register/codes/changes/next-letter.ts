/** Chooses the spare letter that a person gets. All of the person's ballot papers give out the same one. */
import type { Client } from '../../../../../client/connection/client.ts'
import { collect } from '../../../../../core/base/lists.ts'
import type { VoterChange } from '../../../../../core/ledger/types.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import { hasSigned, waitingRequests } from '../../../network/queries/request-status.ts'
import type { SigningKey } from '../../../network/session.ts'
import type { SpareLine } from '../register.ts'
import { type ElectionCodes, isLive, isUnusedOn, numberOn, type VoterRegister } from '../voter-register.ts'

interface PersonChange {
  readonly kind: VoterChange['kind']
  readonly person: ListedPerson
}

interface Progress {
  /** The spare letter that the person has now. */
  readonly held: number | undefined
  /** The letter that an earlier attempt gave out in only some elections. */
  readonly begun: number | undefined
  /** The elections that lack the change. */
  readonly elections: readonly ElectionCodes[]
}

interface LetterRequest extends Omit<Progress, 'held'> {
  readonly person: ListedPerson
  readonly weight: bigint
  /** The registrar who will sign. */
  readonly signer: Pick<SigningKey, 'publicKey'>
}

/** Says how far a change has come in the elections that need it. */
export function progressOf(
  register: VoterRegister,
  { kind, person }: PersonChange,
  targets: readonly ElectionCodes[],
): Progress {
  const numbers = collect(
    register.elections.filter((codes) => isLive(codes, kind)),
    (codes) => numberOn(codes, register.currentCode(person, codes)),
  )
  const begun =
    kind === 'remove'
      ? undefined
      : numbers.find((number) => targets.some((codes) => isUnusedOn(codes, number)))
  const elections = targets.filter((codes) => begun === undefined || isUnusedOn(codes, begun))
  return { held: numbers[0], begun, elections }
}

/** Returns the number of the letter to hand out; undefined if no letter of this weight is left. */
export async function chooseLetter(
  client: Pick<Client, 'voter'>,
  register: VoterRegister,
  request: LetterRequest,
): Promise<number | undefined> {
  const { weight, begun, elections } = request
  const fitting = register.unusedSpares.filter(
    (spare) => spare.weight === weight && elections.every((codes) => isUnusedOn(codes, spare.number)),
  )
  const number = begun ?? chooseSpare(register, fitting, request)
  if (number === undefined) return undefined

  // The register is another registrar's word, so the roll must confirm the weight.
  for (const { record, spares } of elections) {
    const entry = await client.voter(record.draft.uuid, spares.get(number)!)
    if (!entry.isOnRoll || entry.weight !== weight) return undefined
  }
  return number
}

/** Returns the ledger's form of a change that hands out the letter with this number. */
export function buildChange(
  register: VoterRegister,
  codes: ElectionCodes,
  { kind, person }: PersonChange,
  number: number,
): VoterChange {
  const credential = register.currentCode(person, codes)!
  const spare = codes.spares.get(number)!
  if (kind === 'add') return { kind, spare, person: register.tagOf(person) }
  return kind === 'remove' ? { kind, credential } : { kind, credential, spare }
}

/**
 * Prefers a spare that is requested for this person, then a free one. Never signs one for two people. With
 * several papers, any request for another person bars a spare, because it could still be made on its paper.
 */
function chooseSpare(
  register: VoterRegister,
  spares: readonly SpareLine[],
  { person, signer }: LetterRequest,
): number | undefined {
  const claims = register.elections.flatMap((codes) =>
    waitingRequests([codes.record]).flatMap((status) => {
      const { change } = status.request
      if (!('spare' in change)) return []
      const claimant = register.personIn(codes, change)
      const isSame = claimant !== undefined && personKey(claimant) === personKey(person)
      const bars = register.elections.length > 1 || hasSigned(status, signer)
      return { number: numberOn(codes, change.spare), isSame, bars }
    }),
  )

  const claimsOn = (number: number): typeof claims => claims.filter((claim) => claim.number === number)
  const allowed = spares
    .map(({ number }) => number)
    .filter((number) => claimsOn(number).every(({ isSame, bars }) => isSame || !bars))
  return (
    allowed.find((number) => claimsOn(number).some(({ isSame }) => isSame)) ??
    allowed.find((number) => claimsOn(number).length === 0) ??
    allowed[0]
  )
}
