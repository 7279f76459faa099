/**
 * Verifies the tokens of an identity provider (OpenID Connect Core 1.0, section 3.1.3.7).
 *
 * A token must still be verifiable weeks after the log-in. So its expiry time (`exp`) is ignored, and the
 * provider's keys come from the copies that the enrolment servers have stored. Only public-key signatures are
 * accepted, because other registrars must be able to verify them.
 *
 * Some providers name the person only in a signed userinfo answer (section 5.3.2). The token is then
 * `ID-TOKEN~USERINFO`, which devices pass on like any other token.
 *
 * Remaining risks (docs/security/risks.md):
 * - An attacker who uses a voter's session at the provider can replace the voter's entry, and learns the
 *   voter's name and weight. Voters should be told if `acceptsSessions` is set.
 * - With `acceptsSessions`, a cheating server can replace the entry once for each stolen log-in. While its
 *   entry stands, renewing the token every second can make the voter's own log-in seem too old.
 * - Even a prepared link to an honest server works, if its author can read the browser's history or runs a
 *   program on the voter's machine. So voters should log in only from the voters' page.
 * - The attacker can suppress the confirmation by exhausting the daily limit of e-mails. Confirmations name
 *   no key, so a voter who also enrolled may suspect nothing. `enrolment roll` names people with replaced
 *   entries.
 * - Without PKCE, a thief of an unfinished log-in can read the voter's details.
 * - The provider learns who enrols. False log-ins can make it throttle a server.
 */

import { compactVerify, decodeJwt, decodeProtectedHeader, importJWK, type JWK } from 'jose'
import { fromJson } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { type CodedError, ok, type Result, refuse } from '../../../core/base/result.ts'
import { sha256Hex } from '../../../core/base/sha256.ts'
import { isObject } from '../../../core/base/unknown.ts'
import type { IdentityClaims } from '../entries/people.ts'
import { BACKDATED_S, CLOCK_SKEW_S, ENTRY_AGE_S, FRESH_S, TOKEN_LENGTH_MAX } from '../limits.ts'

/** The requirements for a token. */
export interface TokenRule {
  /** The identity provider's address, normalised by `new URL(...).href`. */
  readonly issuer: string
  /** The client ids of all enrolment servers. A log-in through one server is valid at all servers. */
  readonly audiences: readonly string[]
  /** The accepted ways of logging in, as values of the `acr` claim. An empty list accepts every way. */
  readonly acr: readonly string[]
  /** Whether the provider's `iat` is five minutes before the true time, as at Microsoft Entra ID. */
  readonly backdatesTokens?: boolean
  /** Whether a token counts without a new log-in. The time of the token then stands for that of the log-in. */
  readonly acceptsSessions?: boolean
  /** Whether a signed userinfo answer follows each ID token, and has the claims about the person. */
  readonly signedUserinfo?: boolean
}

/** A verified token. */
export interface VerifiedLogIn {
  /** The claims about the person. */
  readonly claims: IdentityClaims
  /** When the person proved who they are, in seconds since 1970. */
  readonly at: number
  /** The date of the ID token (`iat`). */
  readonly issuedAt: number
  /** The client id of the enrolment server through which the person logged in. */
  readonly client: string
}

/** Separates an ID token from its userinfo answer. Neither can contain this character. */
export const TOKEN_SEPARATOR = '~'

const ALGORITHMS = [
  'RS256',
  'RS384',
  'RS512',
  'PS256',
  'PS384',
  'PS512',
  'ES256',
  'ES384',
  'ES512',
  'EdDSA',
  'Ed25519',
]

type Imported = Awaited<ReturnType<typeof importJWK>>

/** The public keys of a provider. */
export class ProviderKeys {
  readonly #keys = new Map<string, JWK>()
  readonly #imported = new Map<string, Promise<Imported>>()
  readonly #triesMax: number

  /** `triesMax` is the maximum number of keys that are tried for one token. */
  constructor(keys: Iterable<JWK> = [], triesMax: number = Number.POSITIVE_INFINITY) {
    this.#triesMax = triesMax
    for (const key of keys) this.add(key)
  }

  /** Whether `add` would accept this key. Known keys, encryption keys and shared secrets are refused. */
  isNew(key: JWK): boolean {
    return key.kty !== 'oct' && key.use !== 'enc' && !this.#keys.has(keyId(key))
  }

  /** Adds a key, and returns whether it is new. */
  add(key: JWK): boolean {
    if (!this.isNew(key)) return false
    this.#keys.set(keyId(key), key)
    return true
  }

  get all(): readonly JWK[] {
    return [...this.#keys.values()]
  }

  /**
   * Whether a known key might have signed the token, judging by the token's key id (`kid`). If not, the
   * provider might have published a new key.
   */
  mayKnow(token: string): boolean {
    return token.split(TOKEN_SEPARATOR, 2).every((part) => {
      const kid = readHeader(part)?.kid
      return this.all.some((key) => kid === undefined || key.kid === undefined || key.kid === kid)
    })
  }

  /** Returns the claims of a signed token; undefined if none of the keys has signed it. */
  async verify(token: string): Promise<IdentityClaims | undefined> {
    const header = readHeader(token)
    if (header === undefined || !ALGORITHMS.includes(header.alg)) return undefined

    let tries = 0
    for (const [id, key] of this.#keys) {
      if (header.kid !== undefined && key.kid !== undefined && key.kid !== header.kid) continue
      if (++tries > this.#triesMax) break

      const imported = this.#imported.getOrInsertComputed(`${id} ${header.alg}`, () =>
        importJWK(key, header.alg),
      )
      try {
        const { payload } = await compactVerify(token, await imported, { algorithms: [header.alg] })
        const claims = fromJson(payload)
        return isObject(claims) ? (claims as IdentityClaims) : undefined
      } catch {
        // This key is of the wrong type or did not sign the token, so try the next key.
      }
    }
    return undefined
  }
}

/** Returns a hash that identifies a key by its content. The key's `kid` field is ignored. */
export function keyId({ kty, n, e, crv, x, y }: JWK): string {
  return sha256Hex(JSON.stringify([kty, n, e, crv, x, y]))
}

/** Returns the unverified claims of the ID token and of its userinfo answer. A malformed part has none. */
export function unverifiedParts(token: string): readonly IdentityClaims[] {
  return token.split(TOKEN_SEPARATOR, 2).map((part) => {
    try {
      return decodeJwt(part)
    } catch {
      return {}
    }
  })
}

/** Returns a token's claims about the person, without verifying them. */
export function unverifiedClaims(token: string): IdentityClaims {
  return unverifiedParts(token).at(-1)!
}

/** Whether a token's header names a kind of signature that other registrars can verify. */
export function hasPublicSignature(token: string): boolean {
  return ALGORITHMS.includes(readHeader(token)?.alg ?? '')
}

/** Whether the way of logging in is one of those that the rule accepts. */
export function isStrongEnough(claims: IdentityClaims, { acr }: Pick<TokenRule, 'acr'>): boolean {
  return acr.length === 0 || acr.includes(String(claims.acr))
}

function readHeader(token: string): { readonly alg: string; readonly kid?: string } | undefined {
  if (token.length > TOKEN_LENGTH_MAX) return undefined
  try {
    const { alg, kid } = decodeProtectedHeader(token)
    return alg === undefined ? undefined : { alg, ...present({ kid }) }
  } catch {
    return undefined
  }
}

/** Verifies a token's signature and claims, and checks that the token contains `nonce`. */
export async function verifyToken(
  token: string,
  nonce: string,
  keys: ProviderKeys,
  rule: TokenRule,
): Promise<Result<VerifiedLogIn, CodedError<'token-invalid'>>> {
  const { issuer, audiences, signedUserinfo = false } = rule
  if (token.length > TOKEN_LENGTH_MAX)
    return refuseToken(`the token has more than ${TOKEN_LENGTH_MAX} characters`)

  const [idToken = '', ...answers] = token.split(TOKEN_SEPARATOR, 3)
  const claims = await keys.verify(idToken)
  if (claims === undefined) return refuseToken('the provider has not signed this token')
  // Compare the addresses as URLs, because some providers leave out the final `/`.
  if (typeof claims.iss !== 'string' || URL.parse(claims.iss)?.href !== issuer)
    return refuseToken('the token is from another provider')

  const audience = [claims.aud].flat()
  const client = audience.length === 1 ? audience[0] : claims.azp
  if (typeof client !== 'string' || !audience.includes(client) || !audiences.includes(client))
    return refuseToken('the token is for another service than these servers')

  if (claims.nonce !== nonce) return refuseToken('the log-in was not made for these tickets')
  if (!isStrongEnough(claims, rule)) return refuseToken('this way of logging in is not strong enough')
  const at = logInTime(claims, rule)
  if (!at.ok) return at

  if (answers.length !== (signedUserinfo ? 1 : 0))
    return refuseToken('the token does not fit the setting provider.signedUserinfo')
  const person = signedUserinfo ? await keys.verify(answers[0]!) : claims
  if (person === undefined) return refuseToken('the provider has not signed this userinfo answer')
  if (signedUserinfo && !isUserinfoOf(claims, person, client))
    return refuseToken('the userinfo answer does not belong to this log-in')

  return ok({ claims: person, at: at.value, issuedAt: Number(claims.iat), client })
}

/**
 * Whether a userinfo answer is about the person of an ID token. A `sub` can mean another person at another
 * client, and an old answer can have a name or an address that the person has lost.
 */
export function isUserinfoOf(
  idToken: IdentityClaims,
  { iss, aud, sub, iat }: IdentityClaims,
  client: string,
): boolean {
  const isSamePerson = typeof sub === 'string' && sub === idToken.sub
  const isSameTime = typeof iat === 'number' && Math.abs(iat - Number(idToken.iat)) <= CLOCK_SKEW_S
  return iss === idToken.iss && [aud].flat().includes(client) && isSamePerson && isSameTime
}

/** Returns the time of an ID token's log-in in seconds since 1970. Refuses a log-in that is not new. */
export function logInTime(
  { auth_time: authenticated, iat }: IdentityClaims,
  { backdatesTokens, acceptsSessions }: Pick<TokenRule, 'backdatesTokens' | 'acceptsSessions'>,
): Result<number, CodedError<'token-invalid'>> {
  if (!Number.isSafeInteger(iat) || !(acceptsSessions || Number.isSafeInteger(authenticated)))
    return refuseToken('the token does not say when the person logged in')

  const issuedAt = Number(iat) + (backdatesTokens ? BACKDATED_S : 0)
  const at = acceptsSessions ? issuedAt : Number(authenticated)
  if (issuedAt - at > FRESH_S)
    return refuseToken('the person had logged in long before; a new log-in is needed')
  return issuedAt - at < -CLOCK_SKEW_S ? refuseToken('the token is dated before the log-in') : ok(at)
}

/** Says why a log-in at `at` (in seconds) cannot count at `now` (in milliseconds); undefined if it can. */
export function ageError(at: number, now: number): string | undefined {
  const age = now / 1000 - at
  if (age < -CLOCK_SKEW_S) return "the log-in is dated in the future; check the server's clock"
  return age > ENTRY_AGE_S ? 'the log-in is too old; a new one is needed' : undefined
}

function refuseToken(detail: string): Result<never, CodedError<'token-invalid'>> {
  return refuse('token-invalid', detail)
}
