/**
 * Writes the evidence of an enrolment server without running one. Its people log in at a provider of the
 * test.
 */
import { generateKeyPairSync } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { type JWK, SignJWT } from 'jose'
import { EntryStore } from '../../../apps/enrolment/entries/entry-store.ts'
import { indexExchanges } from '../../../apps/enrolment/entries/terms.ts'
import { writeEvidence } from '../../../apps/enrolment/evidence/file.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { privateKeyOf } from '../basics/parties.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { anEnrolmentSigner } from './enrolment-server.ts'
import { anExchangedEntry, anOpenEntry } from './log-in-entries.ts'
import type { ServerIdentity } from './scripted-server.ts'

const ISSUER = 'https://login.example/'

/**
 * Writes the evidence that a registrar's server has after these people have logged in. Their e-mail addresses
 * look like `ada@x.example`. `exchanges` holds the Belenios JSON of the election's exchanges.
 */
export async function someEvidence(
  { network, election }: ServerIdentity,
  people: readonly string[],
  closesAt: number,
  registrar = 'registrar 1',
  exchanges: readonly string[] = [],
): Promise<Uint8Array> {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const jwk: JWK = { ...(publicKey.export({ format: 'jwk' }) as JWK), alg: 'ES256' }
  const at = Math.floor(closesAt / 1000) - 600
  const { book } = await EntryStore.open(createMemoryDatabase(), () => undefined)
  await book.keepKeys([jwk])
  for (const [place, name] of people.entries()) {
    const open =
      exchanges.length === 0
        ? anOpenEntry({ network, election })
        : anExchangedEntry({ network, election }, [...indexExchanges({ exchanges }).values()])
    const claims = { iss: ISSUER, aud: 'desk', email: `${name}@x.example`, auth_time: at, iat: at }
    const token = await new SignJWT({ ...claims, email_verified: true, nonce: open.nonce })
      .setProtectedHeader({ alg: 'ES256' })
      .sign(privateKey)
    await book.enter({ entry: open.with(token), at, nonce: open.nonce, place, isTold: false })
  }
  const terms = {
    network,
    election,
    opensAt: closesAt - 3_600_000,
    closesAt,
    issuer: ISSUER,
    audiences: ['desk'],
    acr: [],
    person: { email: 'email' },
    exchanges,
  }
  const key = anEnrolmentSigner(network, election, privateKeyOf(registrar), closesAt + 3_600_000)
  return inTemporaryDirectory(async (directory) => {
    const path = join(directory, toHex(systemRandom(8)))
    await writeEvidence(
      path,
      { terms, electionName: 'The bridge', registrar, exportedAt: Date.now() },
      book,
      key,
    )
    return new Uint8Array(await readFile(path))
  })
}
