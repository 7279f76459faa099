/**
 * Encrypts and decrypts the data that an enrolment server needs again when a person returns from the identity
 * provider. The data travels in OpenID Connect's `state` parameter. So the server stores nothing, needs no
 * cookie, and can restart during a log-in.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'
import { fromJson } from '../../../core/base/index.ts'
import { LOG_IN_MS } from '../limits.ts'

export interface LogInState {
  readonly nonce: string
  /** The address to which the browser is sent after the log-in. */
  readonly returnTo: string
  /**
   * Whether the redirect to `returnTo` carries a reference to the token (see `references.ts`) instead of the
   * token itself.
   */
  readonly isByReference?: boolean
}

/** An encrypted log-in state, as it is sent to the provider. */
export interface SealedLogInState {
  readonly state: string
  /** PKCE's code verifier (RFC 7636). Only this enrolment server can compute it from `state`. */
  readonly verifier: string
}

const IV_BYTES = 12
const TAG_BYTES = 16

export class LogInStates {
  readonly #key: Buffer
  readonly #pkce: Buffer
  readonly #now: () => number

  /**
   * `secret` is one of this enrolment server's private keys. The encryption key is derived from it, so log-in
   * states can still be decrypted after a restart.
   */
  constructor(secret: Uint8Array, now: () => number) {
    const derive = (purpose: string): Buffer =>
      createHmac('sha256', secret).update(`psephos/log-in-${purpose}/1`).digest()
    this.#key = derive('state')
    this.#pkce = derive('verifier')
    this.#now = now
  }

  seal({ nonce, returnTo, isByReference = false }: LogInState): SealedLogInState {
    const iv = randomBytes(IV_BYTES)
    const cipher = createCipheriv('aes-256-gcm', this.#key, iv)
    const sealed = cipher.update(JSON.stringify([this.#now(), nonce, returnTo, isByReference]))
    const state = Buffer.concat([iv, sealed, cipher.final(), cipher.getAuthTag()]).toString('base64url')
    return { state, verifier: this.#verifierOf(state) }
  }

  /**
   * Decrypts a log-in state. Returns undefined if this enrolment server did not make the state, or if the
   * state is too old.
   */
  open(state: string): (LogInState & SealedLogInState) | undefined {
    const bytes = Buffer.from(state, 'base64url')
    if (bytes.length <= IV_BYTES + TAG_BYTES) return undefined
    try {
      const opened = createDecipheriv('aes-256-gcm', this.#key, bytes.subarray(0, IV_BYTES))
      opened.setAuthTag(bytes.subarray(-TAG_BYTES))
      const plain = Buffer.concat([opened.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), opened.final()])
      const [at, nonce, returnTo, isByReference = false] = fromJson(plain) as [
        number,
        string,
        string,
        boolean?,
      ]
      if (this.#now() - at > LOG_IN_MS) return undefined
      return { nonce, returnTo, isByReference, state, verifier: this.#verifierOf(state) }
    } catch {
      return undefined
    }
  }

  #verifierOf(state: string): string {
    return createHmac('sha256', this.#pkce).update(state).digest('base64url')
  }
}
