/** Says in which slot a statement is signed, and what else a signature covers. Verifiers use it too. */
import type { Statement, StatementKind } from '../../consensus/types.ts'
import { concatAll, utf8 } from '../../core/base/bytes.ts'
import { SIGNATURE_BYTES } from '../../core/crypto/signatures.ts'
import { encodePulse, type Pulse } from '../../network/messages/pulse.ts'
import type { SigningSlot } from '../../storage/types.ts'

/** Order of the statements within a round (`SigningSlot`). */
const STEP: Readonly<Record<StatementKind, number>> = { roundChange: 0, proposal: 1, prepare: 2, commit: 3 }

/** Returns a statement's slot. A validator may sign only one statement for each slot. */
export function signingSlotOf({ height, round, kind }: Statement): SigningSlot {
  return { height, round, step: STEP[kind] }
}

/** Returns the votes for the same block that follow a statement in its round, if the round succeeds. */
export function listFollowingVotes(statement: Statement): readonly Statement[] {
  if (statement.kind === 'roundChange') return []
  const kinds = (['prepare', 'commit'] as const).filter((kind) => STEP[kind] > STEP[statement.kind])
  return kinds.map((kind) => ({ ...statement, kind }))
}

/** Whether a validator's last signature is at most one height above its last block. */
export function mayReportHeight(last: SigningSlot | undefined, height: number): boolean {
  return (last?.height ?? 0) <= height + 1
}

const PULSE_DOMAIN = utf8('psephos/pulse/1'.padEnd(32, '\0'))

/** Returns the bytes to sign: domain tag, network id, and the pulse with a signature of zeros. */
export function encodePulseForSigning(networkId: Uint8Array, pulse: Omit<Pulse, 'signature'>): Uint8Array {
  return concatAll([
    PULSE_DOMAIN,
    networkId,
    encodePulse({ ...pulse, signature: new Uint8Array(SIGNATURE_BYTES) }),
  ])
}
