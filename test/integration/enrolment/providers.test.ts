/** Log-ins at a stand-in that behaves as real identity providers are reported to. */

import { strict as assert } from 'node:assert'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer as createTlsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { jwtVerify } from 'jose'
import { findUnusualDates } from '../../../apps/enrolment/entries/people.ts'
import { importClientKey } from '../../../apps/enrolment/log-in/authentication.ts'
import { findImposture, findObstacle } from '../../../apps/enrolment/log-in/kinds.ts'
import { OidcProvider } from '../../../apps/enrolment/log-in/provider.ts'
import { logInTime } from '../../../apps/enrolment/log-in/token.ts'
import type { EnrolmentSettings } from '../../../apps/enrolment/settings.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { assertShows, naming } from '../../support/doors/outcomes.ts'
import { anEnrolmentServer, type TestEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, CLIENT_SECRET, logInByForm } from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { aStandIn, type ProviderQuirks, SECRET } from '../../support/enrolment/provider-stand-in.ts'
import { fetchTokenOf } from '../../support/enrolment/tokens.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../../support/programs/pebble.ts'

const CLIENT = { name: 'Town', clientId: 'desk-1', scopes: [], acr: [], claims: [] }
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })

async function enrol({ address, terms }: TestEnrolmentServer): Promise<string> {
  const entry = anOpenEntry(terms)
  const { hash } = await logInByForm(`${address}log-in?nonce=${entry.nonce}&return=${address}`)
  const [name, value = ''] = hash.split('=')
  if (name !== '#log-in-reference') return value
  const token = await fetchTokenOf(address, hash)
  const answer = await fetch(`${address}entries`, { method: 'POST', body: JSON.stringify(entry.with(token)) })
  return ((await answer.json()) as { readonly code?: string }).code ?? 'enrolled'
}

/** Enrols twice. Returns the first outcome, followed by each logged fault with its count. */
async function outcomeOf(
  habits: ProviderQuirks,
  settings: Partial<EnrolmentSettings['provider']> = {},
  clientSecret = SECRET,
  person: EnrolmentSettings['person'] = { oid: 'name' },
): Promise<string> {
  const { issuer, server } = await aStandIn(habits)
  const provider = { ...CLIENT, issuer, ...settings }
  const now = Date.now()
  const desk = await anEnrolmentServer({
    provider,
    clientSecret,
    voters: 'name,email\nAda,ada@x.example\n',
    settings: { provider, person },
    dependencies: { now: () => now },
  })
  let outcome: string
  try {
    outcome = await enrol(desk)
    await enrol(desk)
  } finally {
    await desk.stop()
    server.close().closeAllConnections()
  }
  assert.doesNotMatch(desk.log.join(), /Ada|some-secret/)
  const lines = desk.log.map((line) => JSON.parse(line))
  const counts = lines.find(({ day }) => day !== undefined)
  const faults = lines.filter(({ msg }) => msg === 'log-ins fail')
  return [outcome, ...faults.map(({ fault }) => `${counts[`fault-${fault}`]} ${fault}`)].join(', ')
}

describe('a log-in at an unusual provider', () => {
  it('has its fault logged once and counted each time', async () => {
    for (const [habits, expected] of [
      [{ knows: () => false }, 'provider-down, 2 client-refused'],
      [{ knows: () => false, challenge: 'Basic realm="a"' }, 'provider-down, 2 client-refused'],
      [{ issuer: 'https://other.example' }, 'provider-down, 2 other-issuer'],
      [{ takes: () => false }, 'not-logged-in, 2 request-refused'],
      [{ claims: () => ({ exp: 1 }) }, 'token-invalid, 2 clock'],
      [{ claims: (now: number) => ({ iat: now + 180, auth_time: now + 180 }) }, 'token-invalid, 2 clock'],
      [{ claims: () => ({ oid: undefined }) }, 'not-on-list, 2 claim-missing'],
    ] as const)
      assert.equal(await outcomeOf(habits), expected)
  })

  it('names the right issuer if the setting is the address of the configuration', async () => {
    const { issuer, server } = await aStandIn({})
    const wrong = `${issuer}/.well-known/openid-configuration`
    const provider = new OidcProvider({ ...CLIENT, clientSecret: SECRET, issuer: wrong })
    await assert
      .rejects(provider.describe(), {
        fault: 'other-issuer',
        message: new RegExp(`^the issuer is ${issuer}: `),
      })
      .finally(() => server.close().closeAllConnections())
  })

  it('fails with its cause if the userinfo answer is missing or unsigned', async () => {
    for (const habits of [
      {},
      { userinfo: 'plain' },
      { userinfo: 'signed', signsWithSecret: 'userinfo' },
    ] as const)
      assert.equal(await outcomeOf(habits, { signedUserinfo: true }), 'provider-down, 2 userinfo')
  })

  it('fails with its cause if the token has a wrong signature or acr, or no email_verified', async () => {
    const outcomes = [
      await outcomeOf({ signsWithSecret: 'token' }),
      await outcomeOf({}, { acr: ['strong'] }),
      await outcomeOf({ claims: () => ({ email: 'ada@x.example' }) }, {}, SECRET, { email: 'email' }),
    ]
    assert.deepEqual(outcomes, [
      'token-invalid, 2 signature',
      'token-invalid, 2 weak-log-in',
      'not-on-list, 2 email-unverified',
    ])
  })

  it('cannot write into the log through its token', async () => {
    assert.equal(await outcomeOf({ afterToken: '#log-in-refused=Ada' }), 'token-invalid')
  })

  it('may be dated back only at Entra, and must be as fresh as any other', async () => {
    const entra: ProviderQuirks = { claims: (now) => ({ iat: now - 300 }) }
    assert.equal(await outcomeOf(entra), 'token-invalid, 2 no-fresh-log-in')
    assert.equal(await outcomeOf(entra, { kind: 'entra' }), 'enrolled')
    for (const early of [0, 300]) {
      const isFresh = (age: number): boolean =>
        logInTime({ iat: 5000 - early, auth_time: 5000 - age }, { backdatesTokens: early > 0 }).ok
      assert.deepEqual([-121, -120, 600, 601].map(isFresh), [false, true, true, false])
    }
  })

  it('works with a secret in the header or the body, or with a private key', async () => {
    assert.equal(await outcomeOf({ knows: (_, basic) => basic === `desk-1:${SECRET}` }), 'enrolled')
    const post: ProviderQuirks = { knows: (body) => body.get('client_secret') === SECRET }
    assert.equal(await outcomeOf(post, { authentication: 'client_secret_post' }), 'enrolled')
    const signed: ProviderQuirks = {
      knows: async (body) =>
        (await jwtVerify(body.get('client_assertion')!, publicKey)).protectedHeader.kid === 'one',
    }
    const pem = String(privateKey.export({ type: 'sec1', format: 'pem' }))
    assert.equal(
      await outcomeOf(signed, { authentication: 'private_key_jwt', keyId: 'one' }, pem),
      'enrolled',
    )
    await assert.rejects(importClientKey(SECRET), naming('PEM'))
  })

  it('leaves out the parameters that the provider refuses', async () => {
    const strict: ProviderQuirks = {
      takes: (query) => !/max_age|code_challenge/.test(String(query)) && query.get('prompt') === 'login',
      knows: (body) => !body.has('code_verifier'),
    }
    assert.equal(await outcomeOf(strict, { omit: ['pkce', 'max_age'] }), 'enrolled')
  })
})

describe('the check of a provider', () => {
  it('finds a wrong secret, and a provider that is down', async () => {
    const { issuer, stop } = await anIdentityProvider({})
    const attempt = (clientSecret: string): Promise<void> =>
      new OidcProvider({ ...CLIENT, issuer, clientSecret }).trySecret('http://127.0.0.1/logged-in')
    try {
      await attempt(CLIENT_SECRET)
      await assert.rejects(attempt(SECRET), { fault: 'client-refused' })
    } finally {
      await stop()
    }
    await assert.rejects(attempt(CLIENT_SECRET), { fault: 'no-connection' })
  })

  it('passes a provider that answers the made-up code with an error page', async () => {
    const { issuer, server } = await aStandIn({})
    await new OidcProvider({ ...CLIENT, issuer, clientSecret: SECRET })
      .trySecret('http://127.0.0.1/logged-in')
      .finally(() => server.close().closeAllConnections())
  })

  it('says what to do about an unknown certificate authority', async () => {
    const server = createTlsServer({ cert: readFileSync(SERVER_CERTIFICATE), key: readFileSync(SERVER_KEY) })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const issuer = `https://127.0.0.1:${(server.address() as AddressInfo).port}`
    const asking = new OidcProvider({ ...CLIENT, issuer }).describe().finally(() => server.close())
    await assert.rejects(asking, naming('NODE_EXTRA_CA_CERTS'))
  })

  it('says why a kind of provider cannot work', () => {
    const issuer = 'https://login.example/'
    assertShows(findObstacle({ issuer: 'https://accounts.google.com' }, ['email'])!, 'kind: google')
    assertShows(findObstacle({ issuer, kind: 'digital-authentication-app' }, ['name'])!, 'name')
    assert.equal(findObstacle({ issuer, kind: 'digital-authentication-app' }, ['sub']), undefined)
    assertShows(findObstacle({ issuer, kind: 'entra' }, ['sub'])!, 'oid')
    assert.equal(findObstacle({ issuer, kind: 'entra' }, ['oid']), undefined)
  })

  it('finds names that users of Keycloak can edit, unless they are locked or do not decide', () => {
    const realm = { issuer: 'https://login.example/realms/athens' }
    for (const provider of [realm, { issuer: 'https://login.example/', kind: 'keycloak' } as const])
      assertShows(findImposture(provider, ['name', 'birthdate'])!, 'assignsNames')
    assert.equal(findObstacle(realm, ['name', 'birthdate']), undefined, 'the names may be locked')
    assert.equal(findImposture({ ...realm, assignsNames: true }, ['name', 'birthdate']), undefined)
    for (const claims of [['family_name', 'email'], ['number']])
      assert.equal(findImposture(realm, claims), undefined)
  })

  it('finds birth dates that no claim can match', () => {
    const list = unwrap(
      readVoterList(utf8('name;birthday\nAda;1990-05-02\nBo;02/05/1990\nCy;\nDi;2.5.1990\nEd;1990/5/2\n')),
    )
    assert.deepEqual(findUnusualDates(list, { birthdate: 'birthday' }), [3])
  })
})
