/**
 * Implements the `LogInVoter` methods that contact the network or an enrolment server. Web pages load this
 * module on demand.
 */
import { toHex } from '../../core/base/bytes.ts'
import { exchangeIn } from '../../core/election/exchange/exchange.ts'
import { registrarsOf } from '../../core/ledger/record/registrars.ts'
import { firstUuidOf } from '../../core/ledger/record/series.ts'
import type { Fetch } from '../../network/http/requests.ts'
import type { HandedIn, LoggedIn } from '../api/enrolment.ts'
import { PsephosError } from '../error.ts'
import { type ChainReader, electionWithoutVotes } from '../queries/certified-reads.ts'
import { handInAt } from './requests.ts'

export { prepareExchange } from './letter.ts'
export { prepareLogIn } from './prepare.ts'
export { fetchEnrolmentStatus, fetchToken, readDesk } from './requests.ts'

/**
 * Sends an entry to the enrolment servers. Receipts are accepted only from the registrars listed in the
 * election's certified record.
 */
export async function handIn(
  reader: ChainReader,
  { desks, ...entry }: LoggedIn & { readonly desks: readonly string[] },
  via?: Fetch,
): Promise<HandedIn> {
  const uuid = /"election":"(\w+)"/.exec(entry.entry)?.[1]
  if (uuid === undefined)
    throw new PsephosError('answers-invalid', 'this is not an entry that prepareLogIn has made')

  const { record } = await electionWithoutVotes(reader, firstUuidOf(uuid))
  reader.signal?.throwIfAborted()
  return handInAt(
    desks,
    entry,
    {
      network: toHex(reader.trust.networkId),
      election: exchangeIn(record.draft.questions)?.election ?? uuid,
      registrars: registrarsOf(record).map(toHex),
    },
    via,
  )
}
