/**
 * Talks to the identity provider: runs OpenID Connect's authorisation code flow with PKCE, and fetches the
 * provider's public keys.
 */

import { randomUUID } from 'node:crypto'
import type { JWK } from 'jose'
import * as oidc from 'openid-client'
import { objectFrom } from '../../../core/base/collections.ts'
import { unique } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { isThisMachine } from '../../office/mail/grants.ts'
import { fetchThroughProxy } from '../../office/network/proxy-fetch.ts'
import {
  PROVIDER_KEYS_BYTES_MAX,
  PROVIDER_KEYS_MAX,
  PROVIDER_PAUSE_MS,
  PROVIDER_TIMEOUT_MS,
  QUOTE_LENGTH_MAX,
} from '../limits.ts'
import type { EnrolmentSettings } from '../settings.ts'
import { createAuthentication } from './authentication.ts'
import type { RequestSettings } from './kinds.ts'
import { ADVICE, classifyFailure, type ProviderFailure } from './provider-failures.ts'
import { hasPublicSignature, isUserinfoOf, TOKEN_SEPARATOR, unverifiedClaims } from './token.ts'

export interface ProviderSettings extends RequestSettings {
  /** The provider's address, which is also the `iss` of its tokens. */
  readonly issuer: string
  readonly clientId: string
  /** Undefined if this enrolment server is registered at the provider without a secret. */
  readonly clientSecret?: string | undefined
  /** The claims that identify a person. Many providers put them into a token only on request. */
  readonly claims: readonly string[]
}

/** The parameters of a log-in request to the provider. */
export interface LogInRequest {
  /** The address on this enrolment server to which the identity provider sends the browser back. */
  readonly redirect: string
  readonly nonce: string
  readonly state: string
  /** PKCE's code verifier (RFC 7636). */
  readonly verifier: string
}

/**
 * Thrown when a log-in yields no token, because the provider is down, the person gave up, or the provider's
 * answer is invalid.
 */
export class ProviderError extends Error {
  readonly code: 'provider-down' | 'not-logged-in' | 'token-invalid'
  /** Undefined if the registrar has nothing to correct, as when the person gave up. */
  readonly fault: ProviderFailure | undefined
  constructor(code: ProviderError['code'], message: string, cause?: unknown, fault?: ProviderFailure) {
    super(fault === undefined ? message : `${message}: ${ADVICE[fault]}`, { cause })
    this.code = code
    this.fault = fault
  }
}

export class OidcProvider {
  readonly #settings: ProviderSettings
  #configuration: Promise<oidc.Configuration> | undefined

  constructor(settings: ProviderSettings) {
    this.#settings = settings
  }

  /** Returns the address at which a person logs in. */
  async logInAddress({ redirect, nonce, state, verifier }: LogInRequest): Promise<string> {
    const { scopes, claims, acr, acrValues, omit = [], signedUserinfo } = this.#settings
    const { prompt = omit.includes('max_age') ? 'login' : undefined } = this.#settings

    const configuration = await this.#discover()
    const { claims_parameter_supported: takesClaims } = configuration.serverMetadata()

    const time = { auth_time: { essential: true } }
    const person = {
      // Ask for `email_verified`, because an unverified email address would let a person enrol as somebody
      // else.
      ...(claims.includes('email') && { email_verified: null }),
      ...objectFrom(
        claims.filter((claim) => claim !== 'sub'),
        () => null,
      ),
    }
    const wanted = signedUserinfo
      ? { id_token: time, userinfo: person }
      : { id_token: { ...time, ...person } }

    const url = oidc.buildAuthorizationUrl(configuration, {
      redirect_uri: redirect,
      scope: unique(['openid', ...scopes]).join(' '),
      nonce,
      state,
      ...(this.#usesPkce && {
        code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
      }),
      // Force a new log-in, even if the browser still has a session at the provider.
      ...(!omit.includes('max_age') && { max_age: '0' }),
      ...(prompt !== undefined && !omit.includes('prompt') && { prompt }),
      ...present({ acr_values: acr.length > 0 ? acr.join(' ') : acrValues }),
      ...(takesClaims === true && !omit.includes('claims') && { claims: JSON.stringify(wanted) }),
    })
    return url.href
  }

  /**
   * Trades the authorisation code for the signed token. `address` is the URL to which the provider sent the
   * browser back. It contains the code.
   */
  async token(address: URL, { nonce, state, verifier }: Omit<LogInRequest, 'redirect'>): Promise<string> {
    const configuration = await this.#discover()
    try {
      const answer = await oidc.authorizationCodeGrant(configuration, address, {
        ...(this.#usesPkce && { pkceCodeVerifier: verifier }),
        expectedNonce: nonce,
        expectedState: state,
        idTokenExpected: true,
      })

      const idToken = answer.id_token!
      if (this.#settings.signedUserinfo !== true) return idToken
      return idToken + TOKEN_SEPARATOR + (await this.#userinfo(configuration, idToken, answer.access_token))
    } catch (error) {
      throw explainTokenError(error)
    }
  }

  /** Fetches the userinfo answer with its signature, which the library's own function would drop. */
  async #userinfo(configuration: oidc.Configuration, idToken: string, accessToken: string): Promise<string> {
    const { userinfo_endpoint: endpoint } = configuration.serverMetadata()
    const unusable = new ProviderError('provider-down', 'voters cannot log in', undefined, 'userinfo')
    if (endpoint === undefined) throw unusable

    const headers = new Headers({ accept: 'application/jwt' })
    const answer = await oidc
      .fetchProtectedResource(configuration, accessToken, new URL(endpoint), 'GET', undefined, headers)
      .catch((error: unknown) => {
        throw error instanceof oidc.WWWAuthenticateChallengeError ? unusable : error
      })

    const text = (await answer.text()).trim()
    const isOwn = isUserinfoOf(unverifiedClaims(idToken), unverifiedClaims(text), this.#settings.clientId)
    if (isOwn && hasPublicSignature(text) && /^[\w-]+\.[\w-]+\.[\w-]+$/.test(text)) return text
    throw unusable
  }

  /**
   * Sends a made-up code, and throws if the provider refuses this enrolment server rather than the code. A
   * wrong secret passes if the provider looks at the code first.
   */
  async trySecret(redirect: string): Promise<void> {
    const configuration = await this.#discover()
    try {
      await oidc.genericGrantRequest(configuration, 'authorization_code', {
        code: randomUUID(),
        redirect_uri: redirect,
        ...(this.#usesPkce && { code_verifier: oidc.randomPKCECodeVerifier() }),
      })
    } catch (error) {
      const failure = explainTokenError(error)
      // A working provider may answer such a code with any error, even with status 500.
      const isAboutCode = [undefined, 'request-refused', 'wrong-answer'].includes(failure.fault)
      if (!isAboutCode) throw failure
    }
  }

  get #usesPkce(): boolean {
    return this.#settings.omit?.includes('pkce') !== true
  }

  /** Reads the provider's public keys. */
  async keys(): Promise<readonly JWK[]> {
    const { jwks_uri: endpoint } = (await this.#discover()).serverMetadata()
    try {
      if (endpoint === undefined) throw new Error('the provider names no keys')
      const answer = await fetchThroughProxy(endpoint, {
        redirect: 'error',
        headers: { accept: 'application/json' },
        signal: AbortSignal.timeout(PROVIDER_TIMEOUT_MS),
      })
      const text = answer.ok ? await answer.text() : ''
      if (text === '' || text.length > PROVIDER_KEYS_BYTES_MAX) throw new Error(`status ${answer.status}`)

      const { keys } = JSON.parse(text) as { readonly keys?: unknown }
      if (!Array.isArray(keys)) throw new Error('the list of keys has another form')
      return keys.slice(0, PROVIDER_KEYS_MAX) as readonly JWK[]
    } catch (error) {
      throw toProviderDown(error)
    }
  }

  /**
   * Returns the claims that the provider supports (if it lists them), whether it signs tokens with public
   * keys, whether it gives each client other values of `sub`, and the number of its keys.
   */
  async describe(): Promise<{
    readonly claims?: readonly string[]
    readonly signs: boolean
    readonly isPairwise: boolean
    readonly keys: number
  }> {
    const metadata = (await this.#discover()).serverMetadata()
    const { claims_supported: claims, id_token_signing_alg_values_supported: signs } = metadata
    return {
      ...present({ claims }),
      signs: signs?.some((name) => !/^HS|^none$/.test(name)) !== false,
      isPairwise: metadata.subject_types_supported?.includes('public') === false,
      keys: (await this.keys()).length,
    }
  }

  /** Reads the provider's OpenID configuration, and caches it. A failure is cached only for a short time. */
  #discover(): Promise<oidc.Configuration> {
    if (this.#configuration !== undefined) return this.#configuration

    const { issuer, clientId, clientSecret } = this.#settings
    const server = new URL(issuer)
    // Given the issuer alone, the library would compare issuers itself, but not those of Microsoft.
    // If the setting is the configuration's address by mistake, the error below names the right issuer.
    const endpoint = new URL(
      `${server.href.replace(/\/(\.well-known\/.*)?$/, '')}/.well-known/openid-configuration`,
    )

    const authentication = createAuthentication(this.#settings, clientSecret)
    this.#configuration = oidc
      .discovery(endpoint, clientId, { [oidc.clockTolerance]: 120 }, authentication, {
        [oidc.customFetch]: (address, init) => fetchThroughProxy(address, init as RequestInit),
        timeout: PROVIDER_TIMEOUT_MS / 1000,
        ...(isThisMachine(server.hostname) && { execute: [oidc.allowInsecureRequests] }),
      })
      .then((configuration) => {
        const { href } = new URL(configuration.serverMetadata().issuer)
        if (href === server.href) return configuration
        const message = `the issuer is ${href.slice(0, QUOTE_LENGTH_MAX)}`
        throw new ProviderError('provider-down', message, undefined, 'other-issuer')
      })
      .catch((error: unknown) => {
        setTimeout(() => {
          this.#configuration = undefined
        }, PROVIDER_PAUSE_MS).unref()
        throw toProviderDown(error)
      })

    return this.#configuration
  }
}

function toProviderDown(cause: unknown): ProviderError {
  if (cause instanceof ProviderError) return cause
  return new ProviderError(
    'provider-down',
    'the identity provider does not answer',
    cause,
    classifyFailure(cause),
  )
}

/** Explains why a code could not be traded for a token. */
function explainTokenError(error: unknown): ProviderError {
  // A new log-in would not help, so the voter is told that the provider is down.
  const isClientRefused =
    error instanceof oidc.WWWAuthenticateChallengeError ||
    (error instanceof oidc.ResponseBodyError && /^(invalid|unauthorized)_client$/.test(error.error))
  if (isClientRefused)
    return new ProviderError('provider-down', 'voters cannot log in', error, 'client-refused')

  if (error instanceof oidc.AuthorizationResponseError) {
    if (error.error === 'temporarily_unavailable' || error.error === 'server_error')
      return toProviderDown(error)
    const fault = /^(invalid|unauthorized|unsupported)_/.test(error.error) ? 'request-refused' : undefined
    return new ProviderError('not-logged-in', 'the log-in was not finished', error, fault)
  }

  if (error instanceof oidc.ResponseBodyError)
    return error.error === 'invalid_grant'
      ? new ProviderError('not-logged-in', 'the log-in took too long, or was used before', error)
      : new ProviderError('token-invalid', 'the provider gives no token', error, 'request-refused')

  const code = error instanceof oidc.ClientError ? error.code : undefined
  return code !== undefined && /JWT|CLAIM|ATTRIBUTE|INVALID_RESPONSE/.test(code)
    ? new ProviderError('token-invalid', 'the provider sent a wrong token', error, classifyFailure(error))
    : toProviderDown(error)
}

/** Returns the identity provider that an enrolment server's settings name. */
export function providerOf(
  { provider, person }: Pick<EnrolmentSettings, 'provider' | 'person'>,
  { clientSecret }: Pick<ProviderSettings, 'clientSecret'>,
): OidcProvider {
  return new OidcProvider({ ...provider, claims: Object.keys(person), clientSecret })
}
