/** Checks, publishes or co-signs a roll file on behalf of a registrar. */

import { dirname } from 'node:path'
import { type Custody, custodyOf } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { exchangeIn } from '../../../core/election/internal.ts'
import { type ElectionRecord, eligibleOf, isVoid, membershipOf } from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import {
  confirmReserve,
  confirmShortExchanges,
  requireExchanged,
  requireOwnTickets,
} from '../exchange/compare.ts'
import { warnOfUncomparedGroups } from '../exchange/groups.ts'
import { namesOf } from '../names.ts'
import { type Connection, type NetworkOptions, withNetwork } from '../network.ts'
import { type OfficeOptions, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { showBeforeSigning } from '../records/custody.ts'
import { warnOfDescriptions } from '../records/poll-text.ts'
import { confirmTerms, showWholeTerms } from '../records/terms.ts'
import { fetchPapers, requireSameTerms } from '../series/papers.ts'
import { lookUntil } from '../transact.ts'
import { afterSigning, awaitsReturnKey, requireFitForReturnCodes, requirePrintersRoll } from './return-key.ts'
import { asAccepted, type RollFile, readRoll, warnOfWeights, withoutSpares } from './roll.ts'
import {
  type Comparison,
  compareWithList,
  type ListOptions,
  type RollPlace,
  type WithList,
  withList,
} from './roll-list.ts'
import { despiteCopies, publishRoll, signRoll, standingOf } from './roll-transactions.ts'
import type { WeightReport } from './weight-report.ts'

/** A roll that this registrar has signed. */
export interface SignedRoll {
  readonly roll: RollFile
  readonly accepted: boolean
  readonly signatures: number
  readonly registrarThreshold: number
  readonly weights?: WeightReport
  readonly compared: Comparison['compared']
  /** True if the roll was compared with the result of the election's exchanges and matched it. */
  readonly isExchanged: boolean
  /** Set if the election cannot open until its first registrar sends the return key. */
  readonly awaitsReturnKey?: true
}

/** Options of {@link publishRollFile} and {@link signRollFile}. */
export interface SigningOptions extends OfficeOptions, ListOptions {
  /**
   * What to do with the roll of a reserve exchange if the first exchange has not been abandoned. By default,
   * the registrar is asked.
   */
  readonly earlyReserve?: 'refuse' | 'sign'
  /** Whether to sign a roll without checking it against the election's exchanges. */
  readonly despiteExchange?: boolean
  /**
   * Whether to leave out a group of voters if both their first exchange and their reserve exchange were
   * abandoned.
   */
  readonly withoutAbandoned?: boolean
}

/**
 * Publishes a roll and signs it. If the election has exchanges, the roll must be the one that they produce.
 */
export async function publishRollFile(
  uuid: string,
  file: string,
  options: SigningOptions,
  prompter: Prompter,
): Promise<SignedRoll> {
  const roll = await readRoll(file)
  return withOffice('registrar', options, prompter, async (connection, registrar) => {
    const { record } = await connection.client.election(uuid)
    if (record.roll !== undefined)
      throw new OfficeError(
        'roll-exists',
        `election ${uuid} already has an accepted roll of ${eligibleOf(record)!.voters} voters. ` +
          'An accepted roll cannot be replaced',
      )
    const directory = dirname(file)
    await requirePrintersRoll(connection.client, record, { roll, directory }, registrar)
    const given = await withList(options, prompter)
    const isExchanged = await checkBeforeSigning(connection, uuid, { ...roll, file }, given, prompter)
    const place = { client: connection.client, record, signer: { key: options.key, signingKey: registrar } }
    const { compared } = await compareWithList({ ...roll, file }, place, given, prompter)
    // Do not warn about weights for an exchange, because its result contains no votes.
    const isExchange = exchangeIn(record.draft.questions) !== undefined
    const weights = warnOfWeights(withoutSpares(roll), isExchange ? { warn: () => {} } : prompter)
    const signed = await despiteCopies(connection, uuid, registrar, async () => {
      await publishRoll(connection, uuid, roll, registrar, options.timeout, prompter.progress)
      return signRoll(connection, uuid, roll, registrar, options.timeout)
    })
    const [now] = await afterSigning(connection, [signed], directory, registrar, options.timeout, prompter)
    return { ...signedRoll(roll, now!), weights, compared, isExchanged }
  })
}

/**
 * Co-signs a roll that another registrar published. The roll file is required, so that a registrar never
 * signs a roll without having seen it.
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
      async () => (await connection.client.election(uuid)).record,
      (read) => isVoid(read) || read.roll !== undefined || standingOf(read, own) !== undefined,
    )
    const roll = asAccepted(own, record)
    if (isVoid(record))
      throw new OfficeError(
        'refused',
        `election ${uuid} was abandoned: ${record.reason ?? 'no reason is given'}; ` +
          'it needs a new draft, and a new roll for that draft',
      )
    if (record.roll !== undefined && standingOf(record, roll) === undefined)
      throw new OfficeError(
        'roll-exists',
        `election ${uuid} has accepted another roll, ` +
          `of ${eligibleOf(record)!.voters} voters. An accepted roll cannot be replaced`,
      )
    if (standingOf(record, roll) === undefined)
      throw new OfficeError(
        'roll-unknown',
        `nobody has published this roll (hash ${toHex(roll.hash)}) for election ${uuid}; ` +
          `publish it with psephos roll publish ${uuid} ${file}`,
      )
    const directory = dirname(file)
    await requirePrintersRoll(connection.client, record, { roll, directory }, registrar)
    const given = await withList(options, prompter)
    const isExchanged = await checkBeforeSigning(connection, uuid, { ...roll, file }, given, prompter)
    const place = { client: connection.client, record, signer: { key: options.key, signingKey: registrar } }
    const { compared } = await compareWithList({ ...roll, file }, place, given, prompter)
    const signed = await signRoll(connection, uuid, roll, registrar, options.timeout)
    const [now] = await afterSigning(connection, [signed], directory, registrar, options.timeout, prompter)
    return { ...signedRoll(roll, now!), compared, isExchanged }
  })
}

/**
 * Runs before a registrar signs a roll. Shows the election's terms and who can decrypt, then checks that the
 * roll is the result of the election's exchanges. Returns true if the roll passes that check, and false if
 * there are no exchanges or the options skip the check.
 */
async function checkBeforeSigning(
  { client }: Connection,
  uuid: string,
  roll: RollFile & { readonly file: string },
  options: SigningOptions & WithList,
  prompter: Prompter,
): Promise<boolean> {
  const { record } = await client.election(uuid)
  const member = membershipOf(record)
  if (member?.series.kind === 'papers') requireSameTerms(await fetchPapers(client, member.id))
  await confirmTerms(client, record, prompter)
  await warnOfDescriptions(client, uuid, prompter)
  await showBeforeSigning(await client.custody(uuid), prompter)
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
  return {
    roll,
    accepted,
    signatures: signers.length,
    registrarThreshold,
    ...(awaitsReturnKey(record) && { awaitsReturnKey: true }),
  }
}

export interface RollCheckOptions extends NetworkOptions, ListOptions {
  /** The uuid of an election on the chain. The roll is checked against that election. */
  readonly election?: string
  /** See {@link SigningOptions}. */
  readonly withoutAbandoned?: boolean
}

/**
 * A roll that passed the checks. If the options named an election, this includes the roll's state on the
 * chain.
 */
export interface CheckedRoll extends Comparison {
  readonly roll: RollFile
  readonly weights: WeightReport
  /** True if the roll was compared with the result of the election's exchanges and matched it. */
  readonly isExchanged?: boolean
  /** Who can decrypt the election. */
  readonly custody?: Custody
  readonly standing?: {
    readonly isPublished: boolean
    readonly accepted: boolean
    /** The names of the registrars who have signed. */
    readonly signers: readonly string[]
    readonly registrarThreshold: number
  }
}

/**
 * Runs the checks that a registrar makes before signing a roll. Validates the file, then compares the roll
 * with the list of voters and with the chain.
 */
export async function checkRoll(
  file: string,
  options: RollCheckOptions,
  prompter: Prompter,
): Promise<CheckedRoll> {
  const { election: uuid } = options
  let roll = await readRoll(file)
  const weights = warnOfWeights(withoutSpares(roll), prompter)
  const given = await withList(options, prompter)
  const compare = (place?: RollPlace): Promise<Comparison> =>
    compareWithList({ ...roll, file }, place, given, prompter)
  if (uuid === undefined) return { roll, weights, ...(await compare()) }
  return withNetwork(options, prompter, async ({ client }) => {
    const read = await client.election(uuid)
    const { record } = read
    roll = asAccepted(roll, record)
    const genesis = await client.genesis()
    const standing = standingOf(record, roll)
    if (record.roll !== undefined && standing?.accepted !== true)
      throw new OfficeError(
        'roll-differs',
        `election ${uuid} has accepted another roll, ` +
          `of ${eligibleOf(record)!.voters} voters, with hash ${toHex(record.roll.hash)}`,
      )
    await requireFitForReturnCodes(client, record)
    await showWholeTerms(client, record, prompter)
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
