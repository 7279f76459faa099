/** The adapter of `KeyHolder` that keeps the keys in the node's own process. All of its signatures are made here. */
import { reachedBytes } from '../../consensus/height-attestation.ts'
import { statementBytes } from '../../consensus/statement.ts'
import type { Statement } from '../../consensus/types.ts'
import { equalBytes } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { ok, refuse } from '../../core/base/result.ts'
import { createSigner, type Signer } from '../../core/crypto/signatures.ts'
import { signTransactionBy } from '../../core/ledger/transactions/sign.ts'
import type { LastSigned } from '../../storage/types.ts'
import type { KeyHolder, Signing } from './key-holder.ts'
import type { KeySet } from './key-set.ts'
import { encodePulseForSigning, listFollowingVotes, mayReportHeight, signingSlotOf } from './signing-rules.ts'

export interface LocalKeyHolder extends KeyHolder {
  /** Replaces the key sets. One record guards all of them, because only one key has the seat at a height. */
  setKeys(sets: readonly KeySet[]): void
}

/** Creates a holder, which owns the record from now on. */
export function createLocalKeyHolder(
  networkId: Uint8Array,
  initialSets: readonly KeySet[],
  record: LastSigned,
): LocalKeyHolder {
  let signers = createSigners(initialSets)
  let isClosed = false

  async function signAs<T>(
    validator: Uint8Array,
    sign: (signer: Signer) => Signing<T> | Awaited<Signing<T>>,
  ): Signing<T> {
    if (isClosed) return refuse('closed', 'the key holder is closed')
    const signer = signers.find(({ publicKey }) => equalBytes(publicKey, validator))
    return signer === undefined ? refuse('unknown-key', 'this home has no such key') : sign(signer)
  }
  const encode = (statement: Statement): Uint8Array => statementBytes(networkId, statement)

  return {
    listValidatorKeys: () => signers.map(({ publicKey }) => publicKey),
    lastSlot: () => record.lastSlot(),
    mayHaveSigned: (statement) => record.mayHaveSigned(signingSlotOf(statement), encode(statement)),

    signStatement: (validator, statement) =>
      signAs(validator, (signer) =>
        record.sign(
          signingSlotOf(statement),
          encode(statement),
          (bytes) => signer.sign(bytes),
          listFollowingVotes(statement).map(encode),
        ),
      ),
    signPulse: (validator, pulse) =>
      signAs(validator, (signer) => ok(signer.sign(encodePulseForSigning(networkId, pulse)))),
    signHeight: (validator, nonce, height) =>
      signAs(validator, (signer) =>
        mayReportHeight(record.lastSlot(), height)
          ? ok(signer.sign(reachedBytes(networkId, nonce, height)))
          : refuse('slot-regression', `this validator may have signed above height ${height + 1}`),
      ),
    signFinding: (validator, { uuid, subject, outcome }) => {
      const body = { kind: 'finding', validator, uuid, subject, ...present({ outcome }) } as const
      return signAs(validator, (signer) => ok(signTransactionBy(networkId, body, signer)))
    },
    signAcceptance: (validator, { decided }) => {
      const body = { kind: 'acceptance', validator, decided } as const
      return signAs(validator, (signer) => ok(signTransactionBy(networkId, body, signer)))
    },

    setKeys: (sets) => {
      signers = createSigners(sets)
    },
    close: () => {
      isClosed = true
      return record.close()
    },
  }
}

function createSigners(sets: readonly KeySet[]): readonly Signer[] {
  return sets.flatMap(({ validator }) => (validator === undefined ? [] : createSigner(validator)))
}
