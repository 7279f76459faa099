/** Authenticates an enrolment server to the identity provider (OpenID Connect Core 1.0, section 9). */

import { createPrivateKey } from 'node:crypto'
import { importPKCS8 } from 'jose'
import * as oidc from 'openid-client'
import { present } from '../../../core/base/present.ts'
import { OfficeError } from '../../office/base/error.ts'

export const AUTHENTICATIONS = ['client_secret_basic', 'client_secret_post', 'private_key_jwt'] as const

export interface AuthenticationSettings {
  /** By default `client_secret_basic` if the provider offers it, and otherwise `client_secret_post`. */
  readonly authentication?: (typeof AUTHENTICATIONS)[number]
  /** The provider's name for the key of `private_key_jwt`. */
  readonly keyId?: string
}

/** Returns the function that authenticates a request. For `private_key_jwt`, the secret is a key in PEM. */
export function createAuthentication(
  { authentication, keyId }: AuthenticationSettings,
  secret: string | undefined,
): oidc.ClientAuth {
  if (secret === undefined) return oidc.None()
  if (authentication === 'private_key_jwt')
    return async (...request) => {
      const key = await importClientKey(secret)
      return oidc.PrivateKeyJwt({ key, ...present({ kid: keyId }) })(...request)
    }

  return (server, client, body, headers) => {
    const methods = authentication ? [authentication] : server.token_endpoint_auth_methods_supported
    if (methods?.includes('client_secret_basic') === false)
      return oidc.ClientSecretPost(secret)(server, client, body, headers)

    // The library also escapes "-", ".", "_" and "~", which some providers do not decode.
    const pair = [client.client_id, secret].map((text) => encodeURIComponent(text).replaceAll('%20', '+'))
    headers.set('authorization', `Basic ${btoa(pair.join(':'))}`)
  }
}

/** Imports the key for `private_key_jwt`. Throws `settings-invalid` if the text has no suitable key. */
export async function importClientKey(pem: string): Promise<oidc.CryptoKey> {
  try {
    const key = createPrivateKey(pem)
    const algorithm = key.asymmetricKeyType === 'rsa' ? 'RS256' : 'ES256'
    return await importPKCS8(String(key.export({ type: 'pkcs8', format: 'pem' })), algorithm)
  } catch {
    throw new OfficeError(
      'settings-invalid',
      'provider.secretFile: private_key_jwt needs a private key in PEM, RSA or P-256, without a password',
    )
  }
}
