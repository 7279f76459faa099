/**
 * The port through which a node uses its institution's keys, after CometBFT's `PrivValidator`. No request carries
 * bytes to sign: the holder derives bytes, domain and slot itself. Requests and responses are plain data, so that
 * the holder can become a process. A request names its key by the public key.
 */
import type { Statement } from '../../consensus/index.ts'
import type { CodedError, Result } from '../../core/base/index.ts'

/** The validator's half. */
export interface ValidatorKeyHolder {
  /** The validator's public keys, the oldest first. An observer has none. */
  listValidatorKeys(): readonly Uint8Array[]
  /** Signs a statement of consensus, once the last-signed record durably covers it. */
  signStatement(validator: Uint8Array, statement: Statement): Promise<Result<Uint8Array, CodedError<string>>>
}

export interface KeyHolder extends ValidatorKeyHolder {}
