/**
 * Carries out the registrars' part of return codes (docs/return-codes.md). The *printer*, a draft's first
 * registrar, makes the codes with their secret, and shares that secret among the trustees in the *return
 * key*. Without this key, the election is abandoned at its opening.
 */
import type { CertifiedElection, Client } from '../../../client/index.ts'
import { equalBytes } from '../../../core/base/index.ts'
import { isKeyOf } from '../../../core/election/return-codes/index.ts'
import {
  type ElectionRecord,
  isDraft,
  isVoid,
  lacksReturnKey,
  printerOf,
  provisionsOf,
  returnKeyBody,
  signTransaction,
} from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { returnCodesFault } from '../drafts/return-codes.ts'
import { OfficeError, usageError } from '../error.ts'
import { textOf } from '../message.ts'
import { namesOf } from '../names.ts'
import { type Connection, type NetworkOptions, withNetwork } from '../network.ts'
import { type OfficeOptions, type SigningKey, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { oneLine } from '../text.ts'
import { lookUntil, sendAndWait } from '../transact.ts'
import { belongsTo, type ReturnSecret, returnSecretsIn } from './return-secret.ts'
import type { RollFile } from './roll.ts'
import { standingOf } from './roll-transactions.ts'
import { testTrustees } from './trustees-test.ts'

/** The state of one election's return key. It is `unneeded` if the election was abandoned or has other codes. */
export interface KeyStanding {
  readonly election: string
  readonly name: string
  readonly state: 'sent' | 'awaits-roll' | 'awaits-ceremony' | 'unneeded'
}

export interface ReturnKeyOptions extends OfficeOptions {
  /** The addresses of the voters' page, for the test of the trustees. */
  readonly page?: readonly string[]
}

export function isPrinter({ draft }: ElectionRecord, registrar: Uint8Array): boolean {
  return equalBytes(printerOf(draft), registrar)
}

/** Whether an election cannot open until its printer sends the return key. */
export function awaitsReturnKey(record: ElectionRecord): boolean {
  return isDraft(record) && lacksReturnKey(record)
}

/** Fails if an election has return codes, but its draft would not keep their promise. */
export async function requireFitForReturnCodes(client: Client, record: ElectionRecord): Promise<void> {
  if (!provisionsOf(record).returnCodes || record.roll !== undefined) return
  const fault = returnCodesFault(record.draft, (await client.genesis()).next.trustees)
  if (fault === undefined) return
  throw new OfficeError('return-codes-unfit', `do not sign; ask for a new draft. ${textOf(fault)}`)
}

/**
 * Fails unless a registrar may sign a roll with return codes. The printer needs the roll's secret in
 * `directory`. The others need the printer's signature, because no other roll ever gets a return key.
 */
export async function requirePrintersRoll(
  client: Client,
  record: ElectionRecord,
  { roll, directory }: { readonly roll: RollFile; readonly directory: string },
  { publicKey }: SigningKey,
): Promise<void> {
  if (!provisionsOf(record).returnCodes || record.roll !== undefined) return
  await requireFitForReturnCodes(client, record)
  const { uuid, registrars } = record.draft
  if (isPrinter(record, publicKey)) {
    const own = (await returnSecretsIn(directory)).find(({ election }) => election === uuid)
    if (own !== undefined && (await belongsTo(own, roll.hash))) return
    throw new OfficeError(
      'return-secret-missing',
      `election ${uuid} has return codes, but ${directory} lacks the secret of this roll. Make the codes ` +
        'yourself with psephos credentials generate --draft FILE, and give the roll in their directory',
    )
  }
  const hasSigned = (now: ElectionRecord): boolean =>
    standingOf(now, roll)?.signers.some((signer) => isPrinter(now, signer)) === true
  const read = async (): Promise<ElectionRecord> => (await client.election(uuid)).record
  // The printer's signature follows its roll, and may not have reached these peers yet.
  if (standingOf(record, roll) !== undefined && hasSigned(await lookUntil(read, hasSigned))) return
  const [printer] = namesOf(await client.genesis(), 'registrar', registrars)
  throw new OfficeError(
    'not-printer',
    `election ${uuid} has return codes, so ${printer} must make the codes and publish their roll. ` +
      'Sign that roll afterwards',
  )
}

/** Sends each return key that is due for the codes in a directory, and tests the trustees. It can be repeated. */
export function sendReturnKeys(
  directory: string,
  options: ReturnKeyOptions,
  prompter: Prompter,
): Promise<readonly KeyStanding[]> {
  return withOffice('registrar', options, prompter, async (connection, registrar) => {
    const standings = await sendDueKeys(connection, directory, registrar, options, prompter)
    if (standings.length > 0) return standings
    throw new OfficeError(
      'return-secret-missing',
      `${directory} has no secret of return codes; name the directory that psephos credentials generate wrote`,
    )
  })
}

/** Sends the keys that the printer's own signatures have made due. Returns the records after that. */
export async function afterSigning(
  connection: Connection,
  signed: readonly ElectionRecord[],
  directory: string,
  registrar: SigningKey,
  timeoutS: number,
  prompter: Prompter,
): Promise<readonly ElectionRecord[]> {
  if (!signed.some((one) => one.roll && awaitsReturnKey(one) && isPrinter(one, registrar.publicKey)))
    return signed
  await sendDueKeys(connection, directory, registrar, { timeout: timeoutS }, prompter)
  return Promise.all(signed.map(async ({ draft }) => (await connection.client.election(draft.uuid)).record))
}

async function sendDueKeys(
  connection: Connection,
  directory: string,
  registrar: SigningKey,
  { timeout, page = [] }: Pick<ReturnKeyOptions, 'timeout' | 'page'>,
  prompter: Prompter,
): Promise<readonly KeyStanding[]> {
  const standings: KeyStanding[] = []
  const keyed: CertifiedElection[] = []
  for (const own of await returnSecretsIn(directory)) {
    const { election } = own
    const read = await connection.client.election(election)
    const { name } = read.record.draft
    const state = await stateOf(read, own)
    if (state === 'due') {
      prompter.progress(`sending the return key of "${oneLine(name)}"`)
      await sendKey(connection, read, own.secret, registrar, timeout)
    }
    if (state === 'due' || state === 'sent') keyed.push(read)
    standings.push({ election, name, state: state === 'due' ? 'sent' : state })
  }
  await testTrustees(connection, keyed, page, prompter)
  return standings
}

async function stateOf(
  { record, ceremony }: CertifiedElection,
  own: ReturnSecret,
): Promise<KeyStanding['state'] | 'due'> {
  const { returnKey, roll } = record
  if (returnKey && !isVoid(record) && isKeyOf(own.secret, returnKey)) return 'sent'
  if (!awaitsReturnKey(record)) return 'unneeded'
  if (roll === undefined) return 'awaits-roll'
  if (!(await belongsTo(own, roll.hash))) return 'unneeded'
  return ceremony.step === 'done' ? 'due' : 'awaits-ceremony'
}

async function sendKey(
  connection: Connection,
  read: CertifiedElection,
  secret: bigint,
  { publicKey, privateKey }: SigningKey,
  timeoutS: number,
): Promise<void> {
  const { uuid } = read.record.draft
  if (!isPrinter(read.record, publicKey))
    throw new OfficeError(
      'not-printer',
      `only the first registrar of ${uuid} can send its return key; use that registrar's key`,
    )
  const { networkId } = connection.trust
  const key = signTransaction(networkId, returnKeyBody(networkId, read, secret, systemRandom), privateKey)
  const { record } = await sendAndWait(connection, uuid, [key], (now) => !awaitsReturnKey(now), timeoutS)
  if (lacksReturnKey(record))
    throw new OfficeError('refused', `election ${uuid} ended before its return key was final`)
}

/** Fails if deleting the secrets in a directory would keep an election from opening. */
export async function requireKeysSent(
  directory: string,
  options: NetworkOptions,
  prompter: Prompter,
): Promise<void> {
  const secrets = await returnSecretsIn(directory)
  if (secrets.length === 0) return
  if ((options.home ?? options.genesis) === undefined)
    throw usageError(
      `${directory} has the secret of return codes, which is needed until its key is on the chain. ` +
        'To check that, name the network: --home DIR, or --genesis FILE',
    )
  await withNetwork(options, prompter, async ({ client }) => {
    for (const own of secrets) {
      const state = await stateOf(await client.election(own.election), own)
      if (state === 'sent' || state === 'unneeded') continue
      throw new OfficeError(
        'return-key-unsent',
        `nothing was deleted, because election ${own.election} cannot open without its return key. ` +
          `Send it first: psephos roll return-key ${directory} --key REGISTRAR.key ...`,
      )
    }
  })
}
