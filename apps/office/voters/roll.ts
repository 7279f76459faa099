/**
 * Rolls: registrars check the public credentials of an election, publish them on the chain, and co-sign them.
 */

import { type Custody, custodyOf } from '../../../client/index.ts'
import { equalBytes, toHex } from '../../../core/base/index.ts'
import { exchangeIn } from '../../../core/election/any/index.ts'
import {
  parsePublicCredentials,
  payloadHash,
  publicCredentialsJson,
  type RollEntry,
} from '../../../core/election/index.ts'
import {
  type ElectionRecord,
  MAX_TOTAL_WEIGHT,
  MAX_VOTERS,
  signTransaction,
  splitRoll,
  type Transaction,
  withStep,
} from '../../../core/ledger/index.ts'
import { OfficeError, ofFile, orFail } from '../error.ts'
import {
  confirmReserve,
  confirmShortExchanges,
  requireExchanged,
  requireOwnTickets,
} from '../exchange/compare.ts'
import { warnOfUncomparedGroups } from '../exchange/groups.ts'
import { readText } from '../files.ts'
import { ROLL_BYTES_MAX } from '../limits.ts'
import { namesOf } from '../names.ts'
import { type Connection, type NetworkOptions, withNetwork } from '../network.ts'
import { type OfficeOptions, type Pen, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { showBeforeSigning } from '../records/custody.ts'
import { warnOfDescriptions } from '../records/poll-text.ts'
import { confirmTerms, showTerms } from '../records/terms.ts'
import { lookUntil, send } from '../transact.ts'
import { isRollOf } from './roll-forms.ts'
import {
  type Comparison,
  compareWithList,
  type ListOptions,
  type RollPlace,
  type WithList,
  withList,
} from './roll-list.ts'
import { type WeightReport, weightReport, weightWarning } from './weight-report.ts'

/** A roll file that was read and checked. */
export interface RollFile {
  readonly entries: readonly RollEntry[]
  readonly isWeighted: boolean
  /** The Belenios credentials hash. */
  readonly hash: Uint8Array
}

/** A roll that this registrar has signed. */
export interface SignedRoll {
  readonly roll: RollFile
  readonly accepted: boolean
  readonly signatures: number
  readonly registrarThreshold: number
  readonly weights?: WeightReport
  readonly compared: Comparison['compared']
  /** Whether it was compared with the exchanges of the election, and follows from them. */
  readonly isExchanged: boolean
}

/** Options of {@link publishRollFile} and {@link signRollFile}. */
export interface SigningOptions extends OfficeOptions, ListOptions {
  /** What to do with the roll of a reserve whose first exchange is not abandoned. By default it asks. */
  readonly earlyReserve?: 'refuse' | 'sign'
  /** Signs a roll even if it does not follow from the exchanges of the election. */
  readonly despiteExchange?: boolean
  /** Goes on without the voters of exchanges that were abandoned, together with their reserve. */
  readonly withoutAbandoned?: boolean
}

/** Chunks that are sent before the next wait. The peers' pools have room for them. */
const CHUNKS_AT_ONCE = 16

/** The errors of a registrar whose roll has gone from the chain. */
const LOST: readonly string[] = ['roll-unknown', 'roll-incomplete', 'not-final-in-time']

/** Reads the entries of a roll file; an error names the entry. */
export async function readRoll(file: string): Promise<RollFile> {
  const json = (await readText(file, ROLL_BYTES_MAX)).trimEnd()
  const { entries, weighted } = ofFile(file, parsePublicCredentials(json))
  const total = entries.reduce((sum, { weight }) => sum + weight, 0n)
  if (entries.length > MAX_VOTERS || total > MAX_TOTAL_WEIGHT)
    throw new OfficeError(
      'roll-invalid',
      `${file}: ${entries.length} voters with ${total} votes altogether; an election has at most ${MAX_VOTERS} voters and ${MAX_TOTAL_WEIGHT} votes`,
    )
  return { entries, isWeighted: weighted, hash: payloadHash(json) }
}

/** Returns a roll in the form in which the election has accepted it, if that has the same voters. */
function asAccepted(roll: RollFile, { roll: accepted }: ElectionRecord): RollFile {
  if (accepted === undefined || accepted.isWeighted === roll.isWeighted) return roll
  const isSame = isRollOf(publicCredentialsJson(roll.entries, roll.isWeighted), toHex(accepted.hash))
  return isSame ? { ...roll, isWeighted: accepted.isWeighted, hash: accepted.hash } : roll
}

/** Warns if the voters' weights can reveal votes, and returns the figures. */
export function warnOfWeights(
  voters: readonly { readonly weight: bigint }[],
  prompter: Pick<Prompter, 'warn'>,
): WeightReport {
  const report = weightReport(voters.map(({ weight }) => weight))
  const warning = weightWarning(report)
  if (warning !== undefined) prompter.warn(`${warning}.`)
  return report
}

/**
 * Publishes a roll and signs it. If the election has exchanges, it must be the roll that follows from them.
 */
export async function publishRollFile(
  uuid: string,
  file: string,
  options: SigningOptions,
  prompter: Prompter,
): Promise<SignedRoll> {
  const roll = await readRoll(file)
  return withOffice('registrar', options, prompter, async (connection, registrar) => {
    const { record } = orFail(await connection.client.election(uuid))
    if (record.roll !== undefined)
      throw new OfficeError(
        'roll-exists',
        `election ${uuid} already has an accepted roll of ${record.roll.voters} voters, which nobody can change`,
      )
    const given = await withList(options, prompter)
    const isExchanged = await requireRight(connection, uuid, { ...roll, file }, given, prompter)
    const place = { client: connection.client, record, signer: { key: options.key, pen: registrar } }
    const { compared } = await compareWithList({ ...roll, file }, place, given, prompter)
    // An exchange has no votes that its result could reveal.
    const isExchange = exchangeIn(record.draft.questions) !== undefined
    const weights = warnOfWeights(roll.entries, isExchange ? { warn: () => {} } : prompter)
    const signed = await despiteCopies(connection, uuid, registrar, async () => {
      await publishRoll(connection, uuid, roll, registrar, options.timeout, prompter.progress)
      return signRoll(connection, uuid, roll, registrar, options.timeout)
    })
    return { ...signedRoll(roll, signed), weights, compared, isExchanged }
  })
}

/**
 * Co-signs a roll that another registrar published. The registrar must give the file, so that nobody signs a
 * roll that they do not have.
 */
export async function signRollFile(
  uuid: string,
  file: string,
  options: SigningOptions,
  prompter: Prompter,
): Promise<SignedRoll> {
  const own = await readRoll(file)
  return withOffice('registrar', options, prompter, async (connection, registrar) => {
    const record = await lookUntil(
      async () => orFail(await connection.client.election(uuid)).record,
      (read) => read.phase === 'abandoned' || read.roll !== undefined || standingOf(read, own) !== undefined,
    )
    const roll = asAccepted(own, record)
    if (record.phase === 'abandoned')
      throw new OfficeError(
        'refused',
        `election ${uuid} was abandoned: ${record.reason ?? 'no reason is given'}; it needs a new draft, and a new roll for that draft`,
      )
    if (record.roll !== undefined && standingOf(record, roll) === undefined)
      throw new OfficeError(
        'roll-exists',
        `election ${uuid} has accepted another roll, of ${record.roll.voters} voters, which nobody can change`,
      )
    if (standingOf(record, roll) === undefined)
      throw new OfficeError(
        'roll-unknown',
        `nobody has published this roll (hash ${toHex(roll.hash)}) for election ${uuid}; publish it with psephos roll publish ${uuid} ${file}`,
      )
    const given = await withList(options, prompter)
    const isExchanged = await requireRight(connection, uuid, { ...roll, file }, given, prompter)
    const place = { client: connection.client, record, signer: { key: options.key, pen: registrar } }
    const { compared } = await compareWithList({ ...roll, file }, place, given, prompter)
    const signed = await signRoll(connection, uuid, roll, registrar, options.timeout)
    return { ...signedRoll(roll, signed), compared, isExchanged }
  })
}

/**
 * Before a registrar signs a roll, shows the election's terms and who can decrypt. Then compares the roll
 * with the exchanges, and returns whether it did.
 */
async function requireRight(
  { client }: Connection,
  uuid: string,
  roll: RollFile & { readonly file: string },
  options: SigningOptions & WithList,
  prompter: Prompter,
): Promise<boolean> {
  const { record } = orFail(await client.election(uuid))
  await confirmTerms(record, prompter)
  await warnOfDescriptions(client, uuid, prompter)
  await showBeforeSigning(orFail(await client.custody(uuid)), prompter)
  if (options.earlyReserve !== 'sign')
    await confirmReserve(client, record, options.earlyReserve === 'refuse', prompter)
  if (options.despiteExchange === true) {
    requireOwnTickets(record, roll)
    prompter.warn('this roll is not compared with the exchanges of the election, as you asked')
    return false
  }
  const isExchanged = await requireExchanged(client, uuid, roll, options, prompter)
  if (!isExchanged) return false
  prompter.progress(`${roll.file} is the roll that follows from the exchanges of the election`)
  await warnOfUncomparedGroups(client, uuid, options.key, prompter)
  await confirmShortExchanges(client, uuid, prompter)
  return true
}

function signedRoll(roll: RollFile, record: ElectionRecord): Omit<SignedRoll, 'compared' | 'isExchanged'> {
  const { accepted = false, signers = [] } = standingOf(record, roll) ?? {}
  const { registrarThreshold } = record.draft
  return { roll, accepted, signatures: signers.length, registrarThreshold }
}

/**
 * Repeats `work` if it fails while another registrar replaces its roll. That one can publish a copy first,
 * and drop it before it is signed. The ledger limits the replacements, and so the repetitions.
 */
export async function despiteCopies<T>(
  { client }: Pick<Connection, 'client'>,
  uuid: string,
  { publicKey }: Pen,
  work: () => Promise<T>,
): Promise<T> {
  const begunByOthers = async (): Promise<number> => {
    const { draft, roll, safeguards } = orFail(await client.election(uuid)).record
    if (roll !== undefined || safeguards === undefined) return 0
    const steps = safeguards.rollSteps.filter((_, i) => !equalBytes(draft.registrars[i]!, publicKey))
    return steps.reduce((sum, step) => sum + step, 0)
  }
  for (let before = await begunByOthers(); ; ) {
    try {
      return await work()
    } catch (error) {
      const now = error instanceof OfficeError && LOST.includes(error.code) ? await begunByOthers() : 0
      if (now <= before) throw error
      before = now
    }
  }
}

/** Sends all chunks in batches, until the roll is complete on the chain. */
export async function publishRoll(
  connection: Pick<Connection, 'client' | 'trust'>,
  uuid: string,
  roll: RollFile,
  registrar: Pen,
  timeoutS: number,
  onProgress: (line: string) => void,
): Promise<void> {
  const { record: before } = orFail(await connection.client.election(uuid))
  const chunks = splitRoll(uuid, registrar.publicKey, roll.entries, roll.isWeighted).map((chunk) =>
    signTransaction(connection.trust.networkId, withStep(before, chunk), registrar.privateKey),
  )
  for (let from = 0; from < chunks.length; from += CHUNKS_AT_ONCE) {
    const upTo = Math.min(from + CHUNKS_AT_ONCE, chunks.length)
    const isThere = (record: ElectionRecord): boolean => receivedOf(record, roll, registrar.publicKey) >= upTo
    await sendChunks(connection, chunks.slice(from, upTo))
    orFail(await connection.client.waitFor(uuid, isThere, timeoutS * 1000))
    onProgress(`roll: chunk ${upTo} of ${chunks.length} is final`)
  }
}

/** Sends chunks. Those that are there since an earlier, interrupted publication are left out. */
async function sendChunks(
  connection: Pick<Connection, 'client'>,
  chunks: readonly Transaction[],
): Promise<void> {
  const unlessThere = (error: unknown): void => {
    if (!(error instanceof OfficeError && error.code === 'roll-exists')) throw error
  }
  try {
    await send(connection, chunks)
  } catch (error) {
    unlessThere(error)
    for (const chunk of chunks) await send(connection, [chunk]).catch(unlessThere)
  }
}

/** Signs a roll that is complete on the chain, and waits until the signature is final. */
export async function signRoll(
  connection: Pick<Connection, 'client' | 'trust'>,
  uuid: string,
  roll: RollFile,
  { publicKey, privateKey }: Pen,
  timeoutS: number,
): Promise<ElectionRecord> {
  const body = { kind: 'rollSignature', uuid, registrar: publicKey, rollHash: roll.hash } as const
  const { record: before } = orFail(await connection.client.election(uuid))
  const transaction = signTransaction(connection.trust.networkId, withStep(before, body), privateKey)
  const hasSigned = (record: ElectionRecord): boolean => {
    const standing = standingOf(record, roll)
    return standing?.accepted === true || standing?.signers.some((one) => equalBytes(one, publicKey)) === true
  }
  if (hasSigned(before)) return before
  await send(connection, [transaction]).catch((error: unknown) => {
    if (!(error instanceof OfficeError && error.code === 'already-signed')) throw error
  })
  return orFail(await connection.client.waitFor(uuid, hasSigned, timeoutS * 1000)).record
}

/** A published roll on the chain. */
interface Standing {
  /** Whether the election has accepted it. */
  readonly accepted: boolean
  readonly signers: readonly Uint8Array[]
}

/**
 * Undefined if no registrar has published the whole roll. An unfinished one may be anything under this hash.
 */
function standingOf({ roll: accepted, rolls }: ElectionRecord, { hash }: RollFile): Standing | undefined {
  if (accepted !== undefined && equalBytes(accepted.hash, hash))
    return { accepted: true, signers: accepted.signers }
  const complete = rolls.find((roll) => equalBytes(roll.hash, hash) && roll.received === roll.chunks)
  return complete && { accepted: false, signers: complete.signers }
}

/** Counts the chunks of a roll that this registrar need not send any more. */
function receivedOf(record: ElectionRecord, roll: RollFile, registrar: Uint8Array): number {
  if (standingOf(record, roll) !== undefined) return Number.POSITIVE_INFINITY
  const own = record.rolls.find(
    (one) => equalBytes(one.registrar, registrar) && equalBytes(one.hash, roll.hash),
  )
  return own?.received ?? 0
}

export interface RollCheckOptions extends NetworkOptions, ListOptions {
  /** The election on the chain to compare the roll with. */
  readonly election?: string
  /** See {@link SigningOptions}. */
  readonly withoutAbandoned?: boolean
}

/** A sound roll, and how it stands on the chain if an election was named. */
export interface CheckedRoll extends Comparison {
  readonly roll: RollFile
  readonly weights: WeightReport
  /** Whether it was compared with the exchanges of the election, and follows from them. */
  readonly isExchanged?: boolean
  /** Who can decrypt the election. */
  readonly custody?: Custody
  readonly standing?: {
    readonly isPublished: boolean
    readonly accepted: boolean
    /** Names of registrars. */
    readonly signers: readonly string[]
    readonly registrarThreshold: number
  }
}

/**
 * Makes the checks that a registrar makes before signing: of the file itself, against the list of voters, and
 * against the chain.
 */
export async function checkRoll(
  file: string,
  options: RollCheckOptions,
  prompter: Prompter,
): Promise<CheckedRoll> {
  const { election: uuid } = options
  let roll = await readRoll(file)
  const weights = warnOfWeights(roll.entries, prompter)
  const given = await withList(options, prompter)
  const compare = (place?: RollPlace): Promise<Comparison> =>
    compareWithList({ ...roll, file }, place, given, prompter)
  if (uuid === undefined) return { roll, weights, ...(await compare()) }
  return withNetwork(options, prompter, async ({ client }) => {
    const read = orFail(await client.election(uuid))
    const { record } = read
    roll = asAccepted(roll, record)
    const genesis = orFail(await client.genesis())
    const standing = standingOf(record, roll)
    if (record.roll !== undefined && standing?.accepted !== true)
      throw new OfficeError(
        'roll-differs',
        `election ${uuid} has accepted another roll, of ${record.roll.voters} voters, with hash ${toHex(record.roll.hash)}`,
      )
    showTerms(record.draft, prompter)
    const isExchanged = await requireExchanged(client, uuid, { ...roll, file }, given, prompter)
    const comparison = await compare({ client, record })
    const isPublished = standing !== undefined
    const accepted = standing?.accepted === true
    const signers = namesOf(genesis, 'registrar', standing?.signers ?? [])
    const { registrarThreshold } = record.draft
    const stands = { isPublished, accepted, signers, registrarThreshold }
    return { roll, weights, ...comparison, isExchanged, custody: custodyOf(read, genesis), standing: stands }
  })
}
