/**
 * Drafts an election together with its exchanges. The exchanges are sent first, so that no voter's device
 * ever sees the election without them. Otherwise a device would skip the exchange and hand in a credential
 * that the registrars can link to its voter.
 */

import { asResult } from '../../../client/index.ts'
import { equalBytes, type Refusal, type Result } from '../../../core/base/index.ts'
import { anyQuestionsJson } from '../../../core/election/index.ts'
import { exchangeIn, exchangeUuid } from '../../../core/election/internal.ts'
import { applies, type ElectionDraft, exchangeFault } from '../../../core/ledger/index.ts'
import { sendFiles } from '../appearance/send.ts'
import { OfficeError, orFail } from '../error.ts'
import type { Connection } from '../network.ts'
import type { SigningKey } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { versionIn } from '../risks.ts'
import { count } from '../text.ts'
import { contentOf, exchangeDrafts, uuidOfContents } from './exchange-drafts.ts'
import type { ExchangeFields } from './exchange-field.ts'
import {
  type ElectionWithExchange,
  type ExchangePlan,
  type ExchangeSurroundings,
  type ExchangeTimes,
  planExchanges,
} from './exchange-plan.ts'
import { idTaken, knownUuids, requireUncancelled, sendDrafts } from './send-drafts.ts'

/** An election and its exchanges, before they are drafted. */
export interface ExchangedDraft {
  readonly election: ElectionDraft
  readonly plan: ExchangePlan
  readonly exchanges: readonly ElectionDraft[]
}

/** The content of a draft file with exchanges. */
export interface ExchangedFile {
  readonly draft: ElectionDraft
  /**
   * Whether the file specifies the election's uuid. If it does not, the uuid is derived from the file's
   * contents.
   */
  readonly isNamed: boolean
  readonly exchange: ExchangeFields
}

/** Returns the value of a result, or throws an error that names the draft file. */
type OfFile = <T>(result: Result<T, Refusal>) => T

/**
 * Plans the exchanges of an election. Fails if the network does not support exchanges, or if the planned
 * times or sizes are impossible.
 */
export async function planExchanged(
  connection: Connection,
  signingKey: SigningKey,
  { draft, isNamed, exchange }: ExchangedFile,
  surroundings: Omit<ExchangeSurroundings, 'drafted'>,
  ofFile: OfFile,
): Promise<ExchangedDraft> {
  const origin = { networkId: connection.trust.networkId, administrator: signingKey.publicKey }
  const election = isNamed ? draft : { ...draft, uuid: uuidOfContents(draft, exchange, origin) }
  const [planned] = await planAll(connection, signingKey, [{ election, exchange }], surroundings, ofFile)
  return planned!
}

/**
 * Plans the exchanges of elections that open and close together, such as the elections of a poll. The
 * exchanges of all these elections get the same times.
 */
export async function planAll(
  connection: Connection,
  signingKey: SigningKey,
  elections: readonly ElectionWithExchange[],
  surroundings: Omit<ExchangeSurroundings, 'drafted'>,
  ofFile: OfFile,
): Promise<readonly ExchangedDraft[]> {
  const canBeLarge = applies('largeCounts', await versionWithMixnet(connection))
  const { election: first } = elections[0]!
  const drafted = await draftedExchange(connection, first, 0, signingKey)
  // A run that began before an upgrade goes on with its groups.
  const isLarge = drafted === undefined ? canBeLarge : exchangeIn(drafted.questions)?.isLarge === true
  const planned = (draftedReserve?: ExchangeTimes): readonly ExchangePlan[] =>
    ofFile(planExchanges(elections, { ...surroundings, isLarge, drafted, draftedReserve }))
  const firstReserve = planned()[0]!.sizes.reduce((sum, { groups }) => sum + groups, 0)
  const plans = planned(drafted && (await draftedExchange(connection, first, firstReserve, signingKey)))
  return plans.map((plan, i) => {
    const { election } = elections[i]!
    return { election, plan, exchanges: exchangeDrafts(election, plan) }
  })
}

/** Returns the network's protocol version. Fails if it cannot shuffle ballots, which every exchange needs. */
async function versionWithMixnet({ client }: Connection): Promise<number> {
  const version = versionIn(await client.governance())
  if (applies('allQuestions', version)) return version
  throw new OfficeError(
    'wrong-version',
    `this network has protocol version ${version}, and an exchange needs version 2; its validators ` +
      'decide on that (psephos governance --help). Without "exchange", registrars can see who voted',
  )
}

/**
 * Returns the draft of the exchange with this `number`, if an earlier, interrupted run of the command has
 * already drafted it. The remaining exchanges must use the same times.
 */
async function draftedExchange(
  { client }: Connection,
  { uuid }: ElectionDraft,
  number: number,
  signingKey: SigningKey,
): Promise<ElectionDraft | undefined> {
  const read = await asResult(client.election(exchangeUuid(uuid, number)))
  if (!read.ok && read.error.code === 'unknown-election') return undefined
  const { record } = orFail(read)
  if (!equalBytes(record.administrator, signingKey.publicKey)) return undefined
  return number === 0 || exchangeIn(record.draft.questions)?.isReserve ? record.draft : undefined
}

/**
 * Drafts the exchanges and then the election, skipping any that already exist, and waits until all drafts are
 * final. Returns a height at which the election's draft is final.
 */
export async function draftExchanged(
  connection: Connection,
  exchanged: ExchangedDraft,
  signingKey: SigningKey,
  timeoutS: number,
  prompter: Pick<Prompter, 'progress'>,
): Promise<number> {
  const { election } = exchanged
  const known = await draftExchanges(connection, [exchanged], signingKey, timeoutS, prompter)
  if (known.has(election.uuid)) {
    const { record } = await connection.client.election(election.uuid)
    if (!equalBytes(record.administrator, signingKey.publicKey)) throw idTaken(record)
    requireUncancelled(record)
    if (contentOf(record.draft) === contentOf(election))
      return (await sendFiles(connection, election, signingKey, timeoutS, prompter)).height
    throw new OfficeError(
      'election-exists',
      `there is another election ${election.uuid}; leave "uuid" out of the draft, or choose another one`,
    )
  }
  prompter.progress(`drafting election ${election.uuid}`)
  const [final] = await sendDrafts(connection, [election], signingKey, timeoutS, prompter)
  return final?.height ?? 0
}

/**
 * Drafts the exchanges that do not exist yet, and waits until they are final. Returns the uuids of all
 * elections that existed before this call.
 */
export async function draftExchanges(
  connection: Connection,
  all: readonly ExchangedDraft[],
  signingKey: SigningKey,
  timeoutS: number,
  prompter: Pick<Prompter, 'progress'>,
): Promise<ReadonlySet<string>> {
  const known = await knownUuids(connection)
  const missing: ElectionDraft[] = []
  for (const { election, exchanges } of all) {
    const open = exchanges.filter(({ uuid }) => !known.has(uuid))
    // Refuse to add exchanges to an existing election. Devices may already have handed in credentials that
    // the registrars can link to their voters.
    if (open.length > 0 && known.has(election.uuid))
      throw new OfficeError(
        'election-exists',
        `there is already an election ${election.uuid} without these exchanges; ` +
          'draft this one with another name, or another "uuid"',
      )
    for (const exchange of exchanges)
      if (!open.includes(exchange)) await requireSame(connection, exchange, election, signingKey)
    missing.push(...open)
  }
  const existing = all.reduce((sum, { exchanges }) => sum + exchanges.length, 0) - missing.length
  const whose = all.length === 1 ? `election ${all[0]!.election.uuid}` : `${all.length} elections`
  const verb = existing === 1 ? 'is' : 'are'
  const others = existing === 0 ? '' : `; ${existing} ${verb} there already`
  prompter.progress(`drafting ${count(missing.length, 'exchange')} for ${whose}${others}`)
  await sendDrafts(connection, missing, signingKey, timeoutS)
  return known
}

/** Fails if the network has a different election under this exchange's uuid. */
async function requireSame(
  { client }: Connection,
  exchange: ElectionDraft,
  election: ElectionDraft,
  { publicKey: administrator }: SigningKey,
): Promise<void> {
  const { record } = await client.election(exchange.uuid)
  if (!equalBytes(record.administrator, administrator)) throw idTaken(record)
  const { opensAt, closesAt } = record.draft
  const fault =
    exchangeFault(record, { ...record, draft: election, administrator }) ??
    (anyQuestionsJson(record.draft.questions) === anyQuestionsJson(exchange.questions)
      ? undefined
      : 'it is for other voters') ??
    (opensAt === exchange.opensAt && closesAt === exchange.closesAt ? undefined : 'it has other times')
  if (fault === undefined) return
  throw new OfficeError(
    'election-exists',
    `there is already an election ${exchange.uuid}, where an exchange for ${election.uuid} belongs, ` +
      `but ${fault}; draft the election with another "uuid"`,
  )
}
