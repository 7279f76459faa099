/**
 * Creates and reads an enrolment server's key. The registrar creates this key on their own machine and signs
 * it. The signature is valid for one election and has an expiry date. This way the registrar's own key is
 * never on a server, and someone who steals the server's key can only issue receipts.
 */

import * as z from 'zod'
import { isSigned, serverKeyBytes } from '../../client/enrolment/receipts.ts'
import { fromHex, fromJson, toHex } from '../../core/base/bytes.ts'
import { jsonFileText } from '../../core/base/text.ts'
import { hasErrorCode } from '../../core/base/unknown.ts'
import {
  PRIVATE_KEY_BYTES,
  PUBLIC_KEY_BYTES,
  publicKeyOf,
  SIGNATURE_BYTES,
  sign,
} from '../../core/crypto/signatures.ts'
import { companionOf } from '../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../core/ledger/record/course.ts'
import { registrarSeatOf } from '../../core/ledger/record/registrars.ts'
import { firstUuidOf } from '../../core/ledger/record/series.ts'
import { readKeyFile } from '../../node/keys/private-file.ts'
import { hexSchema } from '../../node/system/files/json-files.ts'
import { systemRandom } from '../../node/system/random.ts'
import { say, textOf } from '../office/base/diagnostics/message.ts'
import { OfficeError, usageError } from '../office/base/error.ts'
import { writeNewFile } from '../office/base/files/read-write.ts'
import { nameOf } from '../office/network/party-names.ts'
import type { SigningSession } from '../office/network/session.ts'
import type { EnrolmentSigner } from './serving/enrolment-server.ts'

const FILE = z.object({
  kind: z.literal('psephos enrolment desk'),
  network: hexSchema(32),
  election: z.string(),
  publicKey: hexSchema(PUBLIC_KEY_BYTES),
  registrar: hexSchema(PUBLIC_KEY_BYTES),
  until: z.int(),
  signature: hexSchema(SIGNATURE_BYTES),
  privateKey: hexSchema(PRIVATE_KEY_BYTES),
})

/**
 * Creates an enrolment server's key for an election, and writes it to a new file. One of the election's
 * registrars signs the key. It is valid until the time `wanted`, or else until the election opens.
 */
export async function createEnrolmentKey(
  election: string,
  { out, wanted }: { readonly out: string; readonly wanted: number | undefined },
  { client, trust, key: signingKey, genesis }: SigningSession,
): Promise<{ readonly registrar: string; readonly until: number; readonly electionName: string }> {
  const { record } = await client.election(firstUuidOf(election))
  if (provisionsOf(record).returnCodes)
    throw new OfficeError('only-letters', textOf(say.returnCodes.onlyLetters))
  if (provisionsOf(record).maker)
    throw new OfficeError(
      'only-letters',
      `election ${election} names a maker, so voters cannot log in; ask for a draft with "logIn: true"`,
    )

  const { draft } = record
  const registrar = toHex(signingKey.publicKey)
  if (registrarSeatOf(record, signingKey.publicKey) < 0)
    throw new OfficeError(
      'unknown-registrar',
      `this key belongs to no registrar of election ${election}; ` +
        'voters would refuse the receipts of its enrolment server',
    )

  const until = wanted ?? draft.opensAt
  if (until <= Date.now())
    throw usageError('--until: the time is over; a server needs its key at least until the end of enrolment')

  const network = toHex(trust.networkId)
  const privateKey = systemRandom(PRIVATE_KEY_BYTES)
  const key = { publicKey: toHex(publicKeyOf(privateKey)), registrar, until }
  const signature = toHex(sign(serverKeyBytes(network, election, key), signingKey.privateKey))

  const file: z.infer<typeof FILE> = {
    kind: 'psephos enrolment desk',
    network,
    election,
    ...key,
    signature,
    privateKey: toHex(privateKey),
  }
  await writeNewFile(out, jsonFileText(file), 0o600)

  const name = nameOf(genesis, 'registrar', signingKey.publicKey)
  return { registrar: name, until, electionName: companionOf(record).series?.name ?? draft.name }
}

interface KeyScope {
  /** The network id in hexadecimal. */
  readonly network: string
  readonly election: string
}

/** Reads the key of an enrolment server for this election. */
export async function readEnrolmentKey(path: string, scope: KeyScope): Promise<EnrolmentSigner> {
  const bytes = await readKeyFile(path).catch((error: unknown) => {
    if (!hasErrorCode(error, 'key-missing')) throw error
    throw new OfficeError(
      'key-missing',
      `no key can be read at ${path}: make one with psephos enrolment key`,
      error,
    )
  })
  return parseEnrolmentKey(bytes, path, scope)
}

/** Parses an enrolment server's key file. */
export function parseEnrolmentKey(
  bytes: Uint8Array,
  path: string,
  { network, election }: KeyScope,
): EnrolmentSigner {
  const parsed = FILE.safeParse(fromJson(bytes))
  const invalidKeyError = (detail: string): OfficeError =>
    new OfficeError('desk-key-invalid', `${path} ${detail}`)
  if (!parsed.success)
    throw invalidKeyError('is no key of an enrolment server: make one with psephos enrolment key')

  const { network: ofNetwork, election: ofElection, kind: _, privateKey: secret, ...key } = parsed.data
  if (ofNetwork !== network || ofElection !== election)
    throw invalidKeyError(
      `is for election ${ofElection}: make one for ${election} with psephos enrolment key`,
    )

  const privateKey = fromHex(secret, PRIVATE_KEY_BYTES)!
  const isWhole =
    toHex(publicKeyOf(privateKey)) === key.publicKey &&
    isSigned(serverKeyBytes(network, election, key), key.signature, key.registrar)
  if (!isWhole) throw invalidKeyError('was altered: make a new one with psephos enrolment key')
  return { ...key, privateKey }
}
