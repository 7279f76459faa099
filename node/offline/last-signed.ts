/** Derives from the WAL the last statement that a validator may have signed. */

import { verifySigned } from '../../consensus/authenticate.ts'
import { MAX_ROUND } from '../../consensus/limits.ts'
import { createState } from '../../consensus/state.ts'
import { statementBytes } from '../../consensus/statement.ts'
import { step } from '../../consensus/step.ts'
import type { Statement, ValidatorSet } from '../../consensus/types.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import type { Genesis } from '../../core/ledger/types.ts'
import { compareSlots, createSignedSlot, type SignedSlot } from '../../storage/last-signed.ts'
import { decodeWalRecord, hasVotingBar } from '../chain/validators/wal-record.ts'
import { listFollowingVotes, signingSlotOf } from '../keys/signing-rules.ts'
import { createSigningBarrier } from '../safety/signed-slots.ts'

export interface Signatory {
  readonly networkId: Uint8Array
  /** The validator's keys in all key sets of the home. */
  readonly publicKeys: readonly Uint8Array[]
  /** Returns the genesis file with the amendments that apply at a height. */
  readonly genesisAt: (height: number) => Genesis
  /**
   * Whether the validators that `genesisAt` returns are reliable. False if the database is lost, because the
   * validators may have changed since the genesis file was made.
   */
  readonly isCertain: boolean
}

/**
 * Derives the last-signed record from a sound WAL. The validator stores every input durably before it
 * signs a statement that follows from that input, apart from its own proposal, whose prepare the record reserves.
 * So the result covers every statement that was signed, and possibly some that were about to be signed. It also
 * forbids signing below the WAL's height.
 *
 * Returns undefined if a WAL entry cannot be decoded. If `isCertain` is false, the validator set is only
 * a guess. If a signature in the WAL shows that guess to be wrong, the returned record also forbids
 * signing anything at the WAL's height.
 */
export function deriveLastSigned(
  wal: { readonly height: number; readonly records: readonly Uint8Array[] },
  { networkId, publicKeys, genesisAt, isCertain }: Signatory,
): SignedSlot | undefined {
  const { height, records } = wal
  if (height === 0) return undefined
  if (hasVotingBar(records)) return createSigningBarrier(height)

  const { validators: seats, parameters: timing } = genesisAt(height)
  const validators: ValidatorSet = { keys: seats.map((seat) => seat.publicKey) }
  const self = validators.keys.findIndex((key) => publicKeys.some((own) => equalBytes(key, own)))
  if (self < 0) return isCertain ? createSigningBarrier(height - 1) : createSigningBarrier(height)

  let state = createState({ height, validators, timing, self })
  let highest: SignedSlot = createSigningBarrier(height - 1)
  const encode = (statement: Statement): Uint8Array => statementBytes(networkId, statement)
  const noteSigned = (statement: Statement): void => {
    const slot = signingSlotOf(statement)
    if (compareSlots(slot, highest.slot) <= 0) return
    highest = createSignedSlot(slot, encode(statement), listFollowingVotes(statement).map(encode))
  }

  for (const bytes of records) {
    const record = decodeWalRecord(bytes)
    if (!record.ok) return undefined
    const { input } = record.value
    const isGuessWrong =
      !isCertain && input.type === 'message' && !verifySigned(input.message.signed, validators, networkId).ok
    if (isGuessWrong) return createSigningBarrier(height)

    if (input.type === 'message' && input.message.signed.validator === self)
      noteSigned(input.message.signed.statement)
    const next = step(state, input)
    state = next.state
    for (const effect of next.effects) if (effect.type === 'sign') noteSigned(effect.draft.statement)
  }
  return highest
}

const STATEMENTS = ['round change', 'proposal', 'prepare', 'commit']

export function describeLastSignedSlot(recorded: SignedSlot): string {
  const { height, round, step } = recorded.slot
  const statement = STATEMENTS[step] ?? `step ${step}`
  const later = recorded.reserved === undefined ? '' : ', or a later vote for its block'
  return round === MAX_ROUND
    ? `nothing more is signed up to height ${height}`
    : `the last statement is a ${statement} of height ${height}, round ${round}${later}`
}
