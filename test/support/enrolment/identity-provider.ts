/**
 * A real identity provider (OpenID Connect) on this machine, with a form for people to log in. Everybody on
 * it logs in with a name and without a password.
 *
 * Like most providers, it puts `email` and `name` into a token only if the client asks for them.
 */
import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { type JWK, SignJWT } from 'jose'
import {
  type Adapter,
  type AdapterPayload,
  type Configuration,
  interactionPolicy,
  Provider,
} from 'oidc-provider'

/** The provider's claims about each person, by log-in name. `sub` defaults to that name. */
export type ProviderAccounts = Readonly<Record<string, Readonly<Record<string, unknown>>>>

export interface IdentityProvider {
  /** Its address, which is also the issuer of its tokens. */
  readonly issuer: string
  /**
   * Names of programs that may use it. All have {@link CLIENT_SECRET}, and a server on any port of 127.0.0.1
   * that gets the answer at `/logged-in`.
   */
  readonly clients: readonly string[]
  /**
   * A token for these claims, signed with the provider's key, without a log-in. Issuer and times are set
   * unless they are given.
   */
  token(claims: Readonly<Record<string, unknown>>): Promise<string>
  /** Ends it, with all its connections. Its address is free then. */
  stop(): Promise<void>
  /** Starts it again at the same address, with the same key. */
  restart(): Promise<void>
}

export const CLIENT_SECRET = 'known to every desk of a test'

/** The keys of providers that have stopped. New providers reuse them, because making one is slow. */
const spareKeys = new Set<KeyObject>()

/** Starts a provider, by default on any free port. */
export async function anIdentityProvider(
  people: ProviderAccounts,
  clients: readonly string[] = ['desk-1', 'desk-2', 'desk-3'],
  wantedPort = 0,
): Promise<IdentityProvider> {
  const [privateKey = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey] = spareKeys
  spareKeys.delete(privateKey)
  const key: JWK = { ...(privateKey.export({ format: 'jwk' }) as JWK), kid: 'of-the-test', alg: 'RS256' }
  let server = await listen(wantedPort)
  const { port } = server.address() as AddressInfo
  const issuer = `http://127.0.0.1:${port}`
  const provider = new Provider(issuer, configurationOf(people, clients, key))
  provider.on('server_error', (_context, error) => process.stderr.write(`identity provider: ${error}\n`))
  const oidc = provider.callback()
  const answer = (request: IncomingMessage, response: ServerResponse): void => {
    if (request.url?.startsWith(FORM_PATH))
      answerForm(provider, people, request, response).catch((error: unknown) =>
        response.writeHead(400, { 'content-type': 'text/plain' }).end(String(error)),
      )
    else void oidc(request, response)
  }
  server.on('request', answer)
  return {
    issuer,
    clients,
    token: (claims) => {
      const now = Math.floor(Date.now() / 1000)
      return new SignJWT({
        iss: issuer,
        iat: now,
        exp: now + 3600,
        auth_time: now,
        email_verified: true,
        ...claims,
      })
        .setProtectedHeader({ alg: 'RS256', kid: 'of-the-test' })
        .sign(privateKey)
    },
    stop: async () => {
      const closed = once(server, 'close')
      server.close()
      server.closeAllConnections()
      await closed
      spareKeys.add(privateKey)
    },
    restart: async () => {
      spareKeys.delete(privateKey)
      server = await listen(port)
      server.on('request', answer)
    },
  }
}

async function listen(port: number): Promise<Server> {
  const server = createServer().listen(port, '127.0.0.1')
  await once(server, 'listening')
  return server
}

const FORM_PATH = '/form/'

function configurationOf(people: ProviderAccounts, clients: readonly string[], key: JWK): Configuration {
  const claims = [...new Set(Object.values(people).flatMap((one) => Object.keys(one)))]
  const policy = interactionPolicy.base()
  policy.remove('consent')
  return {
    adapter: adapterInMemory(),
    clients: clients.map((client_id) => ({
      client_id,
      client_secret: CLIENT_SECRET,
      // A client of this type may use any port of the own machine.
      application_type: 'native',
      redirect_uris: ['http://127.0.0.1/logged-in'],
    })),
    jwks: { keys: [key] },
    cookies: { keys: ['of-the-test'] },
    scopes: ['openid', 'email', 'profile'],
    claims: {
      openid: [
        'sub',
        ...claims.filter((claim) => !['sub', 'email', 'email_verified', 'name'].includes(claim)),
      ],
      email: ['email', 'email_verified'],
      profile: ['name'],
    },
    features: { devInteractions: { enabled: false }, claimsParameter: { enabled: true } },
    interactions: { policy, url: (_context, { uid }) => `${FORM_PATH}${uid}` },
    findAccount: (_context, login) => {
      const own = people[login]
      return own && { accountId: login, claims: () => ({ sub: login, email_verified: true, ...own }) }
    },
    loadExistingGrant: async ({ oidc }) => {
      const grant = new oidc.provider.Grant({
        clientId: oidc.client!.clientId,
        accountId: oidc.session!.accountId!,
      })
      grant.addOIDCScope('openid email profile')
      grant.addOIDCClaims([...claims, 'email', 'email_verified', 'name'])
      await grant.save()
      return grant
    },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 3600, Interaction: 600, Session: 600 },
  }
}

/** Keeps sessions and codes. The library's own memory warns that it is for tests. */
function adapterInMemory(): (model: string) => Adapter {
  const all = new Map<string, AdapterPayload>()
  return (model) => {
    const find = (isIt: (one: AdapterPayload) => boolean): AdapterPayload | undefined =>
      [...all].find(([key, one]) => key.startsWith(`${model} `) && isIt(one))?.[1]
    return {
      upsert: async (id, payload) => void all.set(`${model} ${id}`, payload),
      find: async (id) => all.get(`${model} ${id}`),
      findByUid: async (uid) => find((one) => one.uid === uid),
      findByUserCode: async (code) => find((one) => one.userCode === code),
      consume: async (id) => {
        const payload = all.get(`${model} ${id}`)
        if (payload !== undefined) payload.consumed = Math.floor(Date.now() / 1000)
      },
      destroy: async (id) => void all.delete(`${model} ${id}`),
      revokeByGrantId: async (grant) => {
        for (const [key, one] of all) if (one.grantId === grant) all.delete(key)
      },
    }
  }
}

/** Shows the form, and takes it: the name of a person, or `cancel`. */
async function answerForm(
  provider: Provider,
  people: ProviderAccounts,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { uid } = await provider.interactionDetails(request, response)
  const sent = new URLSearchParams(request.method === 'POST' ? await text(request) : '')
  const login = sent.get('login') ?? ''
  if (sent.has('cancel')) return provider.interactionFinished(request, response, { error: 'access_denied' })
  if (people[login] !== undefined)
    return provider.interactionFinished(request, response, { login: { accountId: login } })
  const problem = sent.has('login') ? '<p role="alert">Nobody has this name.</p>' : ''
  response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(`<!doctype html>
<html lang="en"><title>Log in</title><h1>Log in</h1>${problem}
<form method="post" action="${FORM_PATH}${uid}">
<label>Name <input name="login" autofocus></label>
<button>Log in</button> <button name="cancel" value="1">Cancel</button>
</form></html>`)
}

/**
 * Logs a person in as a browser would: opens the address, fills in the form, and follows all redirects until
 * one has `#log-in` in its address. Returns that address, or the last one if no redirect follows. Without a
 * name, the person cancels. An address with the path `lastPath` is returned without a visit.
 */
export async function logInByForm(address: string, login?: string, lastPath?: string): Promise<URL> {
  const cookies = new Map<string, string>()
  let url = new URL(address)
  let form: URLSearchParams | undefined
  for (let step = 0; step < REDIRECTS_MAX; step++) {
    const answer = await fetch(url, {
      redirect: 'manual',
      headers: { cookie: [...cookies].map((pair) => pair.join('=')).join('; ') },
      ...(form && { method: 'POST', body: form }),
    })
    for (const cookie of answer.headers.getSetCookie()) {
      const [, name = '', value = ''] = /^([^=]+)=([^;]*)/.exec(cookie) ?? []
      cookies.set(name, value)
    }
    const next = answer.headers.get('location')
    if (next !== null) {
      form = undefined
      url = new URL(next, url)
      if (url.hash.startsWith('#log-in') || url.pathname === lastPath) return url
    } else if (form === undefined && url.pathname.startsWith(FORM_PATH))
      form = new URLSearchParams(login === undefined ? { cancel: '1' } : { login })
    else return url
  }
  throw new Error(`more than ${REDIRECTS_MAX} redirects, the last one to ${url.origin}${url.pathname}`)
}

const REDIRECTS_MAX = 20
