/**
 * Takes a voter's entry from the log-in to the enrolment servers, for a program that waits during the log-in. A page
 * leaves for the log-in instead, and keeps the same rules in `apps/pages/vote/enrolment/log-in.ts`.
 *
 * An entry is never sent a second time. A server that saw it the first time could submit it under another
 * person's log-in before the voter does, and then replace it.
 *
 * If two people log in with the same nonce, the person whose token was issued first gets onto the roll. So
 * only one server gets the nonce during the log-in. The other servers learn the nonce at least a second after
 * the voter's token was issued.
 */

import { ignoreError } from '../../core/base/unknown.ts'
import type { Fetch } from '../../network/http/requests.ts'
import type { HandedIn, LoggedIn } from '../api/enrolment.ts'
import type { DeskNotice } from '../api/enrolment-messages.ts'
import { MAX_NAMED_SERVERS, TOKEN_SECOND_MS } from '../limits.ts'
import { warningsIn } from './receipts.ts'
import { fetchToken } from './requests.ts'

/** What the voter's browser brings back: a one-time reference to the token, or the code of a refusal. */
export type LogInResult = { readonly reference: string } | { readonly refused: string }

interface PendingLogIn {
  readonly entry: string
  /** The server at which the voter logs in, and its notice. */
  readonly server: string
  readonly notice: DeskNotice
  /** The servers that the voter has named. */
  readonly given: readonly string[]
}

interface LogInPorts {
  readonly client: {
    handIn(entry: LoggedIn & { readonly desks: readonly string[] }, via: Fetch): Promise<HandedIn>
  }
  readonly fetch: Fetch
  awaitLogIn(): Promise<LogInResult>
  /** Tells the voter to log in again. Throws to give up. */
  onRefusal(code: string): void
  /** Records durably that the entry is spent. Throws if it was spent before. */
  markAsSent(): Promise<void>
}

export interface CompletedLogIn {
  readonly handedIn: HandedIn
  /** Whether most servers have stored the entry, and no refusal casts doubt on it. */
  readonly isSure: boolean
}

/** Lets the voter try to log in until a token arrives, and then sends the entry exactly once. */
export async function completeLogIn(
  { entry, server, notice, given }: PendingLogIn,
  ports: LogInPorts,
): Promise<CompletedLogIn> {
  let token: string | undefined
  while (token === undefined) {
    const result = await ports.awaitLogIn()
    if ('reference' in result)
      token = await fetchToken({ desk: server, ...result }, ports.fetch).catch(ignoreError)
    if (token === undefined) ports.onRefusal('refused' in result ? result.refused : 'not-logged-in')
  }

  await new Promise((resolve) => setTimeout(resolve, TOKEN_SECOND_MS))
  await ports.markAsSent()
  const desks = [server, ...notice.desks.slice(0, MAX_NAMED_SERVERS), ...given]
  const handedIn = await ports.client.handIn({ entry, token, desks }, ports.fetch)
  return { handedIn, isSure: handedIn.hasMajority && warningsIn(handedIn, server, given).length === 0 }
}
