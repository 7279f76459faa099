/** Finds an election's exchanges that currently accept credentials, using only certified state. */
import { equalBytes } from '../../core/base/bytes.ts'
import { setOf } from '../../core/base/collections.ts'
import { type ExchangeTerms, exchangeUuid } from '../../core/election/exchange/exchange.ts'
import type { AnyElection } from '../../core/election/question-types.ts'
import { exchangeFault, isDraftedAfter, preparedElection } from '../../core/ledger/record/exchange.ts'
import { hasEndedWithoutResult, isDraft } from '../../core/ledger/record/status.ts'
import { PsephosError, unlessUnknown } from '../error.ts'
import { type ChainReader, electionWithoutVotes } from '../queries/certified-reads.ts'
import { type CertifiedExchange, readExchanges } from '../queries/exchanges.ts'
import type { CertifiedElection } from '../types.ts'
import { notOpenText } from '../voting/rejections.ts'

/** An exchange whose encryption key is ready, but which has no roll yet. */
export interface ReadyExchange extends ExchangeTerms {
  /** The exchange as a Belenios election, with its key. */
  readonly belenios: AnyElection
}

/**
 * Reads the exchanges that currently accept credentials for an election. Returns an empty list if the
 * election uses no exchange. Throws if enrolment is over or cannot begin yet, or if an exchange would fail to
 * hide who votes.
 */
export async function openExchanges(reader: ChainReader, uuid: string): Promise<readonly ReadyExchange[]> {
  const election = await electionWithoutVotes(reader, uuid)
  if (hasEndedWithoutResult(election.record))
    throw new PsephosError('not-enrolling', `${notOpenText(election.record)}. Nobody can enrol in it`)
  if (!isDraft(election.record))
    throw new PsephosError('not-enrolling', `the roll of election ${uuid} is complete, so enrolment is over`)

  const exchanges = await readExchanges(reader, election)
  if (exchanges.length === 0) await requireNoFalseExchange(reader, election)
  requireComplete(uuid, exchanges)
  return exchanges.filter(({ read }) => !hasEndedWithoutResult(read.record)).map(requireReady)
}

/**
 * Throws if the election's administrator drafted an invalid exchange for this election. An exchange drafted
 * by another administrator is ignored, so that other administrators cannot block enrolment.
 */
async function requireNoFalseExchange(reader: ChainReader, election: CertifiedElection): Promise<void> {
  const uuid = exchangeUuid(election.record.draft.uuid, 0)
  const exchange = await unlessUnknown(electionWithoutVotes(reader, uuid))
  if (exchange === undefined || !equalBytes(exchange.record.administrator, election.record.administrator))
    return
  // Ignore an exchange whose draft was published later than the election's draft. Otherwise the administrator
  // could stop enrolment at any time by publishing an invalid exchange.
  if (isDraftedAfter(exchange.record, election.record)) return

  const error = exchangeFault(exchange.record, election.record) ?? 'it is the reserve of no exchange'
  throw new PsephosError(
    'exchange-invalid',
    `exchange ${uuid} would not hide who votes: ${error}. Do not enrol; tell a registrar`,
  )
}

/** Throws unless each combination of weight and voter group has an exchange that is not abandoned. */
function requireComplete(uuid: string, exchanges: readonly CertifiedExchange[]): void {
  for (const weight of setOf(exchanges, (exchange) => exchange.weight)) {
    const ofWeight = exchanges.filter((exchange) => exchange.weight === weight)
    const { groups } = ofWeight[0]!
    for (let group = 0; group < groups; group++) {
      const ofGroup = ofWeight.filter((exchange) => exchange.group === group)
      if (ofGroup.length === 0)
        throw new PsephosError(
          'exchange-invalid',
          `election ${uuid} has no exchange ${group + 1} of ${groups} for weight ${weight}. Do not enrol; tell a registrar`,
        )
      if (ofGroup.every(({ read }) => hasEndedWithoutResult(read.record)))
        throw new PsephosError(
          'not-enrolling',
          `the exchange of election ${uuid} was abandoned, so nobody can enrol in it`,
        )
    }
  }
}

function requireReady({ read, ...exchange }: CertifiedExchange): ReadyExchange {
  const { record, ceremony } = read
  const { uuid } = record.draft
  if (!isDraft(record))
    throw new PsephosError('not-enrolling', `the roll of exchange ${uuid} is complete, so enrolment is over`)

  const belenios = preparedElection(record, ceremony)
  if (belenios === undefined)
    throw new PsephosError(
      'not-enrolling',
      `the trustees are still making the key of exchange ${uuid}; try again in some minutes`,
    )
  return { ...exchange, belenios }
}
