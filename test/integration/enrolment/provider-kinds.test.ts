/** Each kind of provider, from the settings to the roll, at a stand-in that follows its documentation. */

import { strict as assert } from 'node:assert'
import { generateKeyPairSync } from 'node:crypto'
import { join } from 'node:path'
import { UnsecuredJWT } from 'jose'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { encodeTerms } from '../../../apps/enrolment/entries/terms.ts'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { RETURN_LENGTH_MAX } from '../../../apps/enrolment/limits.ts'
import { createLogInStates, type LogInStates } from '../../../apps/enrolment/log-in/log-in-state.ts'
import { OidcProvider } from '../../../apps/enrolment/log-in/provider.ts'
import { ProviderKeys, verifyToken } from '../../../apps/enrolment/log-in/token.ts'
import { MAIL } from '../../../apps/enrolment/serving/mail-settings.ts'
import { buildMailerOptions } from '../../../apps/enrolment/serving/notice-text.ts'
import { voterIndexOf } from '../../../apps/enrolment/start.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { assertShows, naming } from '../../support/doors/outcomes.ts'
import { anEnrolmentServer, anEnrolmentSigner } from '../../support/enrolment/enrolment-server.ts'
import { anIdentityProvider, logInByForm } from '../../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { mergeEvidence } from '../../support/enrolment/merge.ts'
import { aStandIn, type ProviderQuirks, SECRET } from '../../support/enrolment/provider-stand-in.ts'
import { fetchTokenOf } from '../../support/enrolment/tokens.ts'

const VOTERS = 'name;account;birthday\nAda;a;02.05.1990\nBo;b;05.02.1990\n'
const PAGE = 'https://www.city.athens.example/shisei/senkyo/denshi-tohyo/2027/index.html'
const COMMON = 'client_id response_type nonce state redirect_uri scope acr_values'

const hasOnly = (query: URLSearchParams, names: string): boolean =>
  [...query.keys()].every((name) => names.split(' ').includes(name))
const hasSecret = (body: URLSearchParams): boolean => body.get('client_secret') === SECRET
const notesOf = ({ faults }: MergedEvidence): readonly string[] => faults.map(({ code }) => code)

/** Enrols Ada, and returns what another registrar makes of the server's evidence. */
async function rollAfter(
  habits: ProviderQuirks,
  written: object,
  person: Record<string, string>,
  clientSecret = SECRET,
): Promise<MergedEvidence> {
  const { issuer, server } = await aStandIn(habits)
  const { address, terms, book, stop } = await anEnrolmentServer({
    provider: { issuer },
    written: { ...written, secretFile: 'secret' },
    clientSecret,
    voters: VOTERS,
    pages: [PAGE],
    settings: { person },
  })
  try {
    const open = anOpenEntry(terms)
    const { href, hash } = await logInByForm(`${address}log-in?nonce=${open.nonce}&return=${PAGE}?lang=ja`)
    const token = await fetchTokenOf(address, hash)
    assert.equal(href.split('#')[0], `${PAGE}?lang=ja`)
    const answer = await fetch(`${address}entries`, {
      method: 'POST',
      body: JSON.stringify(open.with(token)),
    })
    assert.ok(answer.ok, await answer.text())
    return await inTemporaryDirectory(async (directory) => {
      const file = join(directory, 'evidence')
      const key = anEnrolmentSigner(terms.network, terms.election, new Uint8Array(32), terms.closesAt)
      await writeEvidence(file, { terms, electionName: 'The bridge', registrar: 'Athens' }, book, key)
      const merged = await mergeEvidence([file], unwrap(readVoterList(utf8(VOTERS))))
      assert.equal(merged.rolls.get(terms.election)?.[0]?.person.name, 'Ada')
      assert.equal(voterIndexOf(merged.people, { token }), 0, 'a restarted server finds the person')
      return merged
    })
  } finally {
    await stop()
    server.close().closeAllConnections()
  }
}

describe('a voter gets on the roll', () => {
  it('through Entra ID, which dates tokens back', async () => {
    const entra: ProviderQuirks = { knows: hasSecret, claims: (now) => ({ iat: now - 300 }) }
    assert.deepEqual(notesOf(await rollAfter(entra, { kind: 'entra' }, { oid: 'name' })), [])
  })

  it('through Google only in the weaker mode, of which every registrar is told', async () => {
    const person = { sub: 'account' }
    for (const time of [undefined, 1_000_000]) {
      const session: ProviderQuirks = { claims: () => ({ auth_time: time }) }
      await assert.rejects(rollAfter(session, {}, person), naming('token-invalid'))
      const google: ProviderQuirks = {
        ...session,
        knows: hasSecret,
        takes: (query) => query.get('prompt') === 'select_account',
      }
      const merged = await rollAfter(google, { kind: 'google', acceptsSessions: true }, person)
      assert.deepEqual(notesOf(merged), ['sessions-accepted'])
      assert.notEqual(encodeTerms(merged.terms), encodeTerms({ ...merged.terms, acceptsSessions: false }))
    }
  })

  it('through FranceConnect, by the name and birth date of its signed userinfo answer', async () => {
    const france: ProviderQuirks = {
      takes: (query) => hasOnly(query, `${COMMON} prompt`) && query.get('acr_values') === 'eidas1',
      knows: hasSecret,
      claims: () => ({ acr: 'eidas1' }),
      userinfo: 'signed',
    }
    const person = { given_name: 'name', birthdate: 'birthday' }
    const { terms } = await rollAfter(france, { kind: 'franceconnect', acceptsSessions: true }, person)
    assert.notEqual(encodeTerms(terms), encodeTerms({ ...terms, signedUserinfo: false }))
  })

  it("through Japan's app, by sub", async () => {
    const japan: ProviderQuirks = {
      takes: (query) =>
        hasOnly(query, `${COMMON} code_challenge code_challenge_method`) &&
        query.get('acr_values') === 'aal3 crl' &&
        query.get('state')!.length <= 255,
      knows: (body) => body.has('client_assertion') && body.has('code_verifier'),
    }
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const pem = String(privateKey.export({ type: 'pkcs8', format: 'pem' }))
    const merged = await rollAfter(japan, { kind: 'digital-authentication-app' }, { sub: 'account' }, pem)
    assert.deepEqual(notesOf(merged), [])
  })
})

describe('a server that accepts sessions', () => {
  it('tells the voter to log out', () => {
    const mail = MAIL.parse({ host: 'mail.example', from: 'vote@athens.example', name: 'Athens' })
    const text = (acceptsSessions: boolean): string =>
      buildMailerOptions(mail, { electionName: '', registrar: '', acceptsSessions })!.mailTo('Ada').text
    const advice = (text: string): unknown => text.match(/log out|nothing to do/g)
    assert.deepEqual([true, false].map(text).map(advice), [['log out'], ['nothing to do']])
  })

  it('logs that its entries no longer count after a change of settings', async () => {
    const { issuer, server } = await aStandIn({})
    const entry = {
      token: new UnsecuredJWT({ sub: 'a', iat: 5000 }).encode(),
      network: '',
      salt: '',
      tickets: [],
    }
    const warns = async (written: object): Promise<boolean> => {
      const database = createMemoryDatabase()
      const { book } = await EntryStore.open(database, () => 0)
      await book.enter({ entry, nonce: 'a'.repeat(64), place: 0, at: 5000, isTold: false })
      const options = { provider: { issuer }, written, voters: VOTERS, dependencies: { database } }
      const { log, stop } = await anEnrolmentServer({ ...options, settings: { person: { sub: 'account' } } })
      await stop()
      return log.join().includes('will not get on the roll')
    }
    try {
      assert.equal(await warns({ acceptsSessions: true }), false)
      assert.equal(await warns({}), true)
      assert.equal(await warns({ acceptsSessions: true, signedUserinfo: true }), true)
    } finally {
      server.close().closeAllConnections()
    }
  })
})

describe('a server with entries that release 0.5 took without email_verified', () => {
  it('logs the setting that makes them count, and does not blame the list', async () => {
    const { issuer, server } = await aStandIn({})
    const token = new UnsecuredJWT({ email: 'ada@athens.example', iat: 5000, auth_time: 5000 }).encode()
    const logWith = async (written: object): Promise<string> => {
      const database = createMemoryDatabase()
      const { book } = await EntryStore.open(database, () => 0)
      const entry = { token, network: '', salt: '', tickets: [] }
      await book.enter({ entry, nonce: 'a'.repeat(64), place: 0, at: 5000, isTold: false })
      const { log, stop } = await anEnrolmentServer({
        provider: { issuer },
        written,
        voters: 'name;email\nAda;ada@athens.example\n',
        dependencies: { database },
        settings: { person: { email: 'email' } },
      })
      await stop()
      return log.join()
    }
    try {
      const log = await logWith({})
      assertShows(log, 'assignsAddresses')
      assert.doesNotMatch(
        await logWith({ assignsAddresses: true }),
        /will not get on the roll|no longer on the list/,
      )
    } finally {
      server.close().closeAllConnections()
    }
  })
})

describe('a signed userinfo answer', () => {
  it('counts only with the ID token of the same person, client and time', async () => {
    const { issuer, token, stop } = await anIdentityProvider({})
    const asked = new OidcProvider({ issuer, clientId: 'desk-1', scopes: [], acr: [], claims: [] })
    const keys = new ProviderKeys(await asked.keys().finally(stop))
    const same = { sub: 'a', aud: 'desk-1', iat: 5000, auth_time: 5000 }
    const idToken = await token({ ...same, nonce: 'n', name: 'Bo' })
    const answer = (changes = {}): Promise<string> => token({ ...same, name: 'Ada', ...changes })
    const verdict = async (answers: readonly string[], signedUserinfo = true): Promise<string> => {
      const rule = { issuer: `${issuer}/`, audiences: ['desk-1', 'desk-2'], acr: [], signedUserinfo }
      const logIn = await verifyToken([idToken, ...answers].join('~'), 'n', keys, rule)
      return logIn.ok ? String(logIn.value.claims.name) : logIn.error.detail
    }
    const own = await answer({ iat: 5120 })
    assert.equal(await verdict([own]), 'Ada')
    const times = [4879, 5121, undefined].map((iat) => ({ iat }))
    for (const other of [{ sub: 'b' }, { aud: 'desk-2' }, { iss: 'https://other.example' }, ...times])
      assert.match(await verdict([await answer(other)]), /does not belong/)
    assert.match(await verdict([own.replace(/[^.]+$/, idToken.split('.')[2]!)]), /has not signed/)
    for (const refusal of [verdict([]), verdict([own, own]), verdict([own], false)])
      assert.match(await refusal, /does not fit the setting/)
  })
})

describe('the state of a log-in', () => {
  const started = (): LogInStates =>
    createLogInStates(new Uint8Array(32), () => 1_800_000_000_000, [PAGE], 255)
  const nonce = 'a'.repeat(64)

  it('has at most 255 characters for every return address', () => {
    const states = started()
    for (let returnTo = 'http://127.0.0.1:1/'; returnTo.length <= RETURN_LENGTH_MAX; returnTo += 'a') {
      const { state } = states.encrypt({ nonce, returnTo })
      assert.ok(state.length <= 255)
      assert.equal(states.open(state)?.returnTo, returnTo)
    }
  })

  it('keeps the whole return address over a restart, unless the provider has a limit', () => {
    const [before, after] = [0, 1].map(() => createLogInStates(new Uint8Array(32), () => 0, [PAGE]))
    const returnTo = `${PAGE}?election=${nonce}`
    assert.equal(after!.open(before!.encrypt({ nonce, returnTo }).state)?.returnTo, returnTo)
  })

  it('leads back to the command or the page after a restart', () => {
    const after = (returnTo: string): unknown =>
      started().open(started().encrypt({ nonce, returnTo }).state)?.returnTo
    const command = `http://127.0.0.1:65535/${'a'.repeat(32)}`
    assert.deepEqual([command, `${PAGE}?lang=ja`, command + nonce].map(after), [command, PAGE, undefined])
  })
})
