/** A small identity provider that can behave as real ones are reported to. It logs Ada in without a form. */
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { SignJWT } from 'jose'

export const SECRET = 'some-secret_of~a.test'
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })

export interface ProviderQuirks {
  readonly issuer?: string
  readonly userinfo?: 'signed' | 'plain'
  /** The answer that is signed with the client's secret instead of the provider's key. */
  readonly signsWithSecret?: 'token' | 'userinfo'
  /** The header WWW-Authenticate of the token address. */
  readonly challenge?: string
  readonly afterToken?: string
  readonly claims?: (now: number) => object
  readonly knows?: (body: URLSearchParams, basic: string) => boolean | Promise<boolean>
  readonly takes?: (query: URLSearchParams) => boolean
}

export async function aStandIn(
  habits: ProviderQuirks,
): Promise<{ readonly issuer: string; readonly server: Server }> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}/tenant`
  server.on('request', async (request, response) => {
    const { pathname, searchParams: query } = new URL(request.url!, issuer)
    const json = (value: object, status = 200): unknown =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value))
    if (pathname === '/tenant/.well-known/openid-configuration')
      return json({
        issuer: habits.issuer ?? issuer,
        authorization_endpoint: `${issuer}/auth`,
        token_endpoint: `${issuer}/token`,
        ...(habits.userinfo && { userinfo_endpoint: `${issuer}/userinfo` }),
        claims_parameter_supported: true,
        jwks_uri: `${issuer}/keys`,
        id_token_signing_alg_values_supported: ['ES256', 'HS256'],
      })
    if (pathname === '/tenant/keys') return json({ keys: [publicKey.export({ format: 'jwk' })] })
    if (pathname === '/tenant/auth') {
      const result = habits.takes?.(query) === false ? 'error=invalid_request' : `code=${query.get('nonce')}`
      const location = `${query.get('redirect_uri')}?${result}&state=${query.get('state')}`
      return response.writeHead(303, { location }).end()
    }
    const now = Math.floor(Date.now() / 1000)
    if (pathname === '/tenant/userinfo' && request.headers.authorization === 'Bearer a') {
      const person = {
        iss: issuer,
        aud: 'desk-1',
        sub: 'a',
        iat: now,
        given_name: 'Ada',
        birthdate: '1990-05-02',
      }
      if (habits.userinfo === 'plain') return json(person)
      return response
        .writeHead(200, { 'content-type': 'application/jwt' })
        .end(await signed(person, habits.signsWithSecret === 'userinfo'))
    }
    if (habits.challenge !== undefined) response.setHeader('www-authenticate', habits.challenge)
    const body = new URLSearchParams(await text(request))
    if ((await habits.knows?.(body, atob(request.headers.authorization?.slice(6) ?? ''))) === false)
      return json({ error: 'invalid_client', error_description: `Ada, ${SECRET}` }, 401)
    if (!/^[0-9a-f]{64}$/.test(body.get('code')!)) return response.writeHead(500).end()
    const times = { iat: now, exp: now + 3600, auth_time: now }
    const claims = { iss: issuer, aud: 'desk-1', sub: 'a', oid: 'Ada', nonce: body.get('code') }
    const token = await signed(
      { ...claims, ...times, ...habits.claims?.(now) },
      habits.signsWithSecret === 'token',
    )
    return json({ access_token: 'a', token_type: 'Bearer', id_token: token + (habits.afterToken ?? '') })
  })
  return { issuer, server }
}

function signed(claims: object, usesSecret: boolean): Promise<string> {
  return new SignJWT({ ...claims })
    .setProtectedHeader({ alg: usesSecret ? 'HS256' : 'ES256' })
    .sign(usesSecret ? Buffer.from(SECRET) : privateKey)
}
