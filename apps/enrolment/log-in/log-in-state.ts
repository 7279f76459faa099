/**
 * Encrypts and decrypts the data that an enrolment server needs again when a person returns from the identity
 * provider. The data travels in OpenID Connect's `state` parameter. So the server needs no cookie, and can
 * restart during a log-in.
 *
 * If the provider limits `state` and the return address is too long, its hash travels instead, and the
 * address stays in memory. After a restart or a flood of such addresses, the voter returns to the same page
 * without its query.
 */
import { createCipheriv, createDecipheriv, createHmac, hash, randomBytes } from 'node:crypto'
import { fromJson } from '../../../core/base/bytes.ts'
import { indexBy } from '../../../core/base/collections.ts'
import { LruMap } from '../../../core/base/lru-map.ts'
import { LOG_IN_MS, LONG_RETURNS_MAX } from '../limits.ts'

export interface LogInState {
  readonly nonce: string
  /** The address to which the browser is sent after the log-in. */
  readonly returnTo: string
}

/** An encrypted log-in state, as it is sent to the provider. */
export interface EncryptedLogInState {
  readonly state: string
  /** PKCE's code verifier (RFC 7636). Only this enrolment server can compute it from `state`. */
  readonly verifier: string
}

/** The hashes of a long return address, and of that address without its query. */
type Hashes = readonly [address: string, page: string]

/** The beginning of the state of a trial log-in. No encrypted state has a dot. */
export const TRIAL_STATE = 'trial.'

const HASH_BYTES = 16
const IV_BYTES = 12
const TAG_BYTES = 16

export interface LogInStates {
  encrypt(logIn: LogInState): EncryptedLogInState
  /**
   * Decrypts a log-in state. Returns undefined if this enrolment server did not make the state, or if the
   * state is too old or its return address is forgotten.
   */
  open(state: string): (LogInState & EncryptedLogInState) | undefined
}

/**
 * `secret` is one of this enrolment server's private keys. The encryption key is derived from it, so log-in
 * states can still be decrypted after a restart. `pages` are the voters' pages of the settings.
 */
export function createLogInStates(
  secret: Uint8Array,
  now: () => number,
  pages: readonly string[] = [],
  lengthMax: number = Infinity,
): LogInStates {
  const derive = (purpose: string): Buffer =>
    createHmac('sha256', secret).update(`psephos/log-in-${purpose}/1`).digest()
  const key = derive('state')
  const pkce = derive('verifier')
  const withVerifier = (state: string): EncryptedLogInState => ({
    state,
    verifier: createHmac('sha256', pkce).update(state).digest('base64url'),
  })
  const pagesByHash = indexBy(
    pages.map((page) => new URL(page).href),
    hashAddress,
  )
  const longReturns = new LruMap<string>(LONG_RETURNS_MAX)

  return {
    encrypt({ nonce, returnTo }) {
      const stateWith = (target: string | Hashes): string =>
        encryptText(key, JSON.stringify([now(), nonce, target]))
      const whole = stateWith(returnTo)
      if (whole.length <= lengthMax) return withVerifier(whole)

      const address = hashAddress(returnTo)
      longReturns.set(address, returnTo)
      return withVerifier(stateWith([address, hashAddress(returnTo.split('?')[0]!)]))
    },
    open(state) {
      const bytes = Buffer.from(state, 'base64url')
      if (bytes.length <= IV_BYTES + TAG_BYTES) return undefined

      try {
        const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, IV_BYTES))
        decipher.setAuthTag(bytes.subarray(-TAG_BYTES))
        const plain = Buffer.concat([decipher.update(bytes.subarray(IV_BYTES, -TAG_BYTES)), decipher.final()])

        const [at, nonce, target] = fromJson(plain) as [number, string, string | Hashes]
        const returnTo =
          typeof target === 'string' ? target : (longReturns.get(target[0]) ?? pagesByHash.get(target[1]))
        if (returnTo === undefined || now() - at > LOG_IN_MS) return undefined
        return { nonce, returnTo, ...withVerifier(state) }
      } catch {
        return undefined
      }
    },
  }
}

function encryptText(key: Buffer, text: string): string {
  const iv = randomBytes(IV_BYTES)
  const cipher = createCipheriv('aes-256-gcm', key, iv)
  return Buffer.concat([iv, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64url')
}

function hashAddress(address: string): string {
  return hash('sha256', address, 'buffer').toString('base64url', 0, HASH_BYTES)
}
