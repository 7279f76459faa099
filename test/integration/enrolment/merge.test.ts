/** The rolls that registrars make from the evidence of several servers, some of which cheat. */

import { strict as assert } from 'node:assert'
import { generateKeyPairSync } from 'node:crypto'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type JWK, SignJWT } from 'jose'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import type { EnrolmentTerms } from '../../../apps/enrolment/entries/terms.ts'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import type { MergedEvidence } from '../../../apps/enrolment/evidence/merge.ts'
import { readVoterList } from '../../../apps/office/importing/voters/voter-list.ts'
import type { Entry } from '../../../client/api/enrolment-messages.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createCredential } from '../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { naming } from '../../support/doors/outcomes.ts'
import { anEnrolmentSigner, SERVER_ELECTION } from '../../support/enrolment/enrolment-server.ts'
import { anOpenEntry } from '../../support/enrolment/log-in-entries.ts'
import { mergeEvidence } from '../../support/enrolment/merge.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'

const NAMES = ['Ada', 'Bo', 'Cy', 'Di']
const VOTERS = unwrap(
  readVoterList(utf8(`name,email\n${NAMES.map((name) => `${name},${name}@x.example`).join('\n')}`)),
)
const NETWORK = toHex(systemRandom(32))
const TERMS: EnrolmentTerms = {
  network: NETWORK,
  election: SERVER_ELECTION,
  opensAt: 1_000_000,
  closesAt: 9_000_000,
  issuer: 'https://login.example/',
  audiences: ['a', 'b', 'c'],
  acr: [],
  person: { email: 'email' },
  exchanges: [],
}

/** A provider's key, and a function that signs log-ins with it. */
function aProvider(): {
  readonly jwk: JWK
  readonly sign: (name: string, nonce: string, at: number) => Promise<string>
} {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  return {
    jwk: { ...(publicKey.export({ format: 'jwk' }) as JWK), alg: 'ES256' },
    sign: (name, nonce, at) =>
      new SignJWT({
        iss: 'https://login.example',
        aud: 'a',
        email: `${name}@x.example`,
        email_verified: true,
        nonce,
        auth_time: at,
        iat: at,
      })
        .setProtectedHeader({ alg: 'ES256' })
        .sign(privateKey),
  }
}

const PROVIDER = aProvider()

async function anEntry(name: string, at = 2000, provider = PROVIDER, credential?: string): Promise<Entry> {
  const open = anOpenEntry({ network: NETWORK, election: SERVER_ELECTION }, credential)
  return open.with(await provider.sign(name, open.nonce, at))
}

describe('the merged evidence of several servers', () => {
  /** Writes the evidence of a server that has these entries, and returns its file. */
  const evidence = async (
    directory: string,
    registrar: string,
    entries: readonly Entry[],
    {
      keys = [PROVIDER.jwk],
      terms = TERMS,
    }: { readonly keys?: readonly JWK[]; readonly terms?: EnrolmentTerms } = {},
  ): Promise<string> => {
    const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
    await book.keepKeys(keys)
    for (const [place, entry] of entries.entries())
      await book.enter({ entry, at: 1, nonce: toHex(systemRandom(32)), place, isTold: false })
    const path = join(directory, registrar)
    const key = anEnrolmentSigner(NETWORK, SERVER_ELECTION, privateKeyOf(registrar), 10_000_000)
    await writeEvidence(path, { terms, electionName: 'The bridge', registrar }, book, key)
    return path
  }
  const namesOn = ({ rolls }: MergedEvidence): readonly string[] =>
    (rolls.get(SERVER_ELECTION) ?? []).map(({ person }) => person.name)
  const faultsOf = ({ faults }: MergedEvidence): readonly unknown[] =>
    faults.map(({ code, desk, people }) => [code, ...(desk === undefined ? [] : [desk]), ...people])

  it('T42 has everybody whom one server knows, and names who is missing elsewhere', () =>
    inTemporaryDirectory(async (directory) => {
      const [ada, bo, cy] = await Promise.all(['Ada', 'Bo', 'Cy'].map((name) => anEntry(name)))
      const files = [
        await evidence(directory, 'Athens', [ada!, bo!]),
        await evidence(directory, 'Sparta', [bo!, cy!]),
      ]
      const merged = await mergeEvidence(files, VOTERS)
      assert.deepEqual(namesOn(merged), ['Ada', 'Bo', 'Cy'])
      assert.deepEqual(faultsOf(merged).toSorted(), [
        ['entries-missing', 'Athens', 'Cy'],
        ['entries-missing', 'Sparta', 'Ada'],
      ])
      assert.deepEqual(await mergeEvidence(files.toReversed(), VOTERS), merged)
    }))

  it('T42 has nobody whom a server invented, not even with a key of its own', () =>
    inTemporaryDirectory(async (directory) => {
      const forger = aProvider()
      const ada = await anEntry('Ada')
      const invented = [await anEntry('Bo', 2000, forger), await anEntry('Eve')]
      const files = [
        await evidence(directory, 'Athens', [ada]),
        await evidence(directory, 'Corinth', [ada]),
        await evidence(directory, 'Sparta', [ada, ...invented], { keys: [PROVIDER.jwk, forger.jwk] }),
      ]
      const merged = await mergeEvidence(files, VOTERS)
      assert.deepEqual(namesOn(merged), ['Ada'])
      assert.deepEqual(faultsOf(merged), [
        ['other-keys', 'Sparta'],
        ['entries-invalid', 'Sparta'],
        ['entries-invalid', 'Sparta'],
      ])
    }))

  it('T42 has the right people although one server drops entries, another one adds some, and the third is dead', () =>
    inTemporaryDirectory(async (directory) => {
      const forger = aProvider()
      const [ada, bo] = [await anEntry('Ada'), await anEntry('Bo')]
      const files = [
        await evidence(directory, 'Athens', [bo]),
        await evidence(directory, 'Sparta', [ada, bo, await anEntry('Cy', 2000, forger)], {
          keys: [PROVIDER.jwk, forger.jwk],
        }),
      ]
      const merged = await mergeEvidence(files, VOTERS)
      assert.deepEqual(namesOn(merged), ['Ada', 'Bo'])
      assert.deepEqual(faultsOf(merged), [
        ['other-keys', 'Sparta'],
        ['entries-invalid', 'Sparta'],
        ['entries-missing', 'Athens', 'Ada'],
      ])
    }))

  it('has the entry of the latest log-in, and none of two from one log-in', () =>
    inTemporaryDirectory(async (directory) => {
      const [old, recent] = [await anEntry('Ada', 2000), await anEntry('Ada', 3000)]
      const twice = [await anEntry('Bo'), await anEntry('Bo')]
      const files = [
        await evidence(directory, 'Athens', [old, twice[0]!]),
        await evidence(directory, 'Corinth', [recent, ...twice]),
        await evidence(directory, 'Sparta', [recent, twice[1]!]),
      ]
      const merged = await mergeEvidence(files, VOTERS)
      const [enrollee] = merged.rolls.get(SERVER_ELECTION) ?? []
      assert.equal(toHex(enrollee!.credential), recent.tickets[0]!.credential)
      assert.deepEqual(namesOn(merged), ['Ada'])
      assert.deepEqual(faultsOf(merged)[0], ['log-in-used', 'Bo'])
    }))

  it('has nobody who shares a ticket, and nobody who logged in too early or late', () =>
    inTemporaryDirectory(async (directory) => {
      const credential = createCredential(systemRandom)
      const shared = [
        await anEntry('Ada', 2000, PROVIDER, credential),
        await anEntry('Bo', 2000, PROVIDER, credential),
      ]
      const late = [await anEntry('Cy', 999), await anEntry('Cy', 9001), await anEntry('Di')]
      // A server would not take the second one, so it comes from another one.
      const files = [
        await evidence(directory, 'Athens', [shared[0]!, ...late]),
        await evidence(directory, 'Sparta', [shared[1]!, late[2]!]),
      ]
      const merged = await mergeEvidence(files, VOTERS)
      assert.deepEqual(namesOn(merged), ['Di'])
      assert.deepEqual(faultsOf(merged), [
        ['entries-invalid', 'Athens'],
        ['key-shared', 'Ada', 'Bo'],
        ['key-shared', 'Bo', 'Ada'],
        ['ticket-shared', 'Ada', 'Bo'],
      ])
    }))

  it('follows the settings of most servers, and refuses to choose between two', () =>
    inTemporaryDirectory(async (directory) => {
      const ada = await anEntry('Ada')
      const other = { terms: { ...TERMS, issuer: 'https://other.example/' } }
      const [athens, corinth, sparta] = [
        await evidence(directory, 'Athens', [ada]),
        await evidence(directory, 'Corinth', [ada]),
        await evidence(directory, 'Sparta', [ada], other),
      ]
      const merged = await mergeEvidence([sparta, athens, corinth], VOTERS)
      assert.deepEqual([namesOn(merged), faultsOf(merged)], [['Ada'], [['other-terms', 'Sparta']]])
      await assert.rejects(
        mergeEvidence([sparta, athens], VOTERS),
        naming('https://other.example/', 'Sparta', 'Athens'),
      )
      await assert.rejects(mergeEvidence([athens, athens], VOTERS), naming('Athens'))
    }))

  it('needs whole files', () =>
    inTemporaryDirectory(async (directory) => {
      const path = await evidence(directory, 'Athens', [await anEntry('Ada'), await anEntry('Bo')])
      const lines = readFileSync(path, 'utf8').split('\n')
      for (const damaged of [
        lines.slice(0, 2),
        lines.slice(0, 1),
        [lines[0]!, ...lines.slice(2)],
        ['{}'],
        [],
      ]) {
        writeFileSync(path, damaged.join('\n'))
        await assert.rejects(mergeEvidence([path], VOTERS), { code: 'evidence-invalid' }, damaged.join('\n'))
      }
      writeFileSync(path, lines.join('\r\n'))
      assert.deepEqual(namesOn(await mergeEvidence([path], VOTERS)), ['Ada', 'Bo'])
      appendFileSync(path, '{}\n')
      await assert.rejects(mergeEvidence([path], VOTERS), { code: 'evidence-invalid' })
      await assert.rejects(mergeEvidence([join(directory, 'none')], VOTERS), { code: 'file-not-found' })
    }))
})
