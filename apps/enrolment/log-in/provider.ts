/**
 * Talks to the identity provider: runs OpenID Connect's authorisation code flow with PKCE, and fetches the
 * provider's public keys.
 */
import type { JWK } from 'jose'
import * as oidc from 'openid-client'
import { isThisMachine } from '../../office/mail/server.ts'
import {
  PROVIDER_KEYS_BYTES_MAX,
  PROVIDER_KEYS_MAX,
  PROVIDER_PAUSE_MS,
  PROVIDER_TIMEOUT_MS,
} from '../limits.ts'

export interface ProviderSettings {
  /** The provider's address, which is also the `iss` of its tokens. */
  readonly issuer: string
  readonly clientId: string
  /** Undefined if this enrolment server is registered at the provider without a secret. */
  readonly clientSecret?: string | undefined
  readonly scopes: readonly string[]
  /** The claims that identify a person. Many providers put them into a token only on request. */
  readonly claims: readonly string[]
  readonly acr: readonly string[]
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
  constructor(code: ProviderError['code'], message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}

export class Provider {
  readonly #settings: ProviderSettings
  #configuration: Promise<oidc.Configuration> | undefined

  constructor(settings: ProviderSettings) {
    this.#settings = settings
  }

  /** Returns the address at which a person logs in. */
  async logInAddress({ redirect, nonce, state, verifier }: LogInRequest): Promise<string> {
    const { scopes, claims, acr } = this.#settings
    const configuration = await this.#discover()
    const { claims_parameter_supported: takesClaims } = configuration.serverMetadata()
    const wanted = {
      auth_time: { essential: true },
      // Ask for `email_verified`, because an unverified email address would let a person enrol as somebody
      // else.
      ...(claims.includes('email') && { email_verified: null }),
      ...Object.fromEntries(claims.filter((claim) => claim !== 'sub').map((claim) => [claim, null])),
    }
    const url = oidc.buildAuthorizationUrl(configuration, {
      redirect_uri: redirect,
      scope: [...new Set(['openid', ...scopes])].join(' '),
      nonce,
      state,
      code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
      code_challenge_method: 'S256',
      // Force a new log-in, even if the browser still has a session at the provider.
      max_age: '0',
      ...(acr.length > 0 && { acr_values: acr.join(' ') }),
      ...(takesClaims === true && { claims: JSON.stringify({ id_token: wanted }) }),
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
        pkceCodeVerifier: verifier,
        expectedNonce: nonce,
        expectedState: state,
        idTokenExpected: true,
      })
      return answer.id_token!
    } catch (error) {
      if (error instanceof oidc.AuthorizationResponseError) {
        const isDown = error.error === 'temporarily_unavailable' || error.error === 'server_error'
        throw isDown ? down(error) : new ProviderError('not-logged-in', 'the log-in was not finished', error)
      }
      if (error instanceof oidc.ResponseBodyError)
        throw error.error === 'invalid_grant'
          ? new ProviderError('not-logged-in', 'the log-in took too long, or was used before', error)
          : new ProviderError('token-invalid', `the provider refuses this desk: ${error.error}`, error)
      const code = error instanceof oidc.ClientError ? error.code : undefined
      const isAnswer = code !== undefined && /JWT|CLAIM|ATTRIBUTE|INVALID_RESPONSE/.test(code)
      throw isAnswer
        ? new ProviderError('token-invalid', 'the provider sent a wrong token', error)
        : down(error)
    }
  }

  /** Reads the provider's public keys. */
  async keys(): Promise<readonly JWK[]> {
    const { jwks_uri: place } = (await this.#discover()).serverMetadata()
    try {
      if (place === undefined) throw new Error('the provider names no keys')
      const answer = await fetch(place, {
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
      throw down(error)
    }
  }

  /**
   * Returns the claims that the provider supports (if it lists them), whether it signs tokens with public
   * keys, and the number of its keys.
   */
  async describe(): Promise<{
    readonly claims?: readonly string[]
    readonly signs: boolean
    readonly keys: number
  }> {
    const known = (await this.#discover()).serverMetadata()
    const { claims_supported: claims, id_token_signing_alg_values_supported: signs } = known
    return {
      ...(claims !== undefined && { claims }),
      signs: signs?.some((name) => !/^HS|^none$/.test(name)) !== false,
      keys: (await this.keys()).length,
    }
  }

  /** Reads the provider's OpenID configuration, and caches it. A failure is cached only for a short time. */
  #discover(): Promise<oidc.Configuration> {
    if (this.#configuration !== undefined) return this.#configuration
    const { issuer, clientId, clientSecret } = this.#settings
    const server = new URL(issuer)
    const found = oidc
      .discovery(server, clientId, { [oidc.clockTolerance]: 120 }, authentication(clientSecret), {
        timeout: PROVIDER_TIMEOUT_MS / 1000,
        ...(isThisMachine(server.hostname) && { execute: [oidc.allowInsecureRequests] }),
      })
      .catch((error: unknown) => {
        setTimeout(() => {
          this.#configuration = undefined
        }, PROVIDER_PAUSE_MS).unref()
        throw down(error)
      })
    this.#configuration = found
    return found
  }
}

function down(cause: unknown): ProviderError {
  return new ProviderError('provider-down', 'the identity provider does not answer', cause)
}

/**
 * Sends the client secret in a way that the provider supports. The standard's default is
 * `client_secret_basic`.
 */
function authentication(secret: string | undefined): oidc.ClientAuth {
  if (secret === undefined) return oidc.None()
  const [basic, post] = [oidc.ClientSecretBasic(secret), oidc.ClientSecretPost(secret)]
  return (server, client, body, headers) => {
    const methods = server.token_endpoint_auth_methods_supported ?? ['client_secret_basic']
    return (methods.includes('client_secret_basic') ? basic : post)(server, client, body, headers)
  }
}
