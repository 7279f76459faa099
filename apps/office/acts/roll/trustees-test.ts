/**
 * Tests whether the trustees can give voters their check numbers (docs/specification/return-codes.md). A
 * voters' page asks only the nodes that its server names, so the test asks the same nodes if it has the
 * page's address. It only warns, because one trustee or page must stop nothing.
 */

import { setTimeout as wait } from 'node:timers/promises'
import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedElection, TrustRoot } from '../../../../client/types.ts'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { allTrustees } from '../../../../core/ledger/record/trustees.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { interrupted, isFailure } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { PAGE_TEST_TIMEOUT_MS } from '../../base/limits.ts'
import { type NetworkConnection, withClient } from '../../network/connection.ts'
import { readSite } from '../../network/site.ts'

/** The trustees of one election that did not answer, and how many must answer a voter. */
interface Silent {
  readonly names: string
  readonly threshold: number
}

/** Warns of trustees that the voters' `pages` do not reach. Without a page, it asks the connection's peers. */
export async function testTrustees(
  { client, trust }: Pick<NetworkConnection, 'client' | 'trust'>,
  elections: readonly CertifiedElection[],
  pages: readonly string[],
  reporter: Pick<Reporter, 'signal' | 'warn'>,
): Promise<void> {
  if (elections.length === 0) return
  if (pages.length === 0) {
    const silences = await fetchSilent(client, elections).catch(unlessInterrupted)
    if (silences === undefined) warn(reporter, say.returnCodes.untested)
    for (const silent of silences ?? []) warn(reporter, say.returnCodes.silent(silent))
    warn(reporter, say.returnCodes.noPage, 'test-page')
  }

  for (const address of pages) {
    const page = oneLine(address)
    const silences = await fetchSilentAtPage(address, trust, elections, reporter.signal()).catch(
      unlessInterrupted,
    )
    if (silences === undefined) warn(reporter, say.returnCodes.pageUntested({ page }))
    for (const silent of silences ?? []) warn(reporter, say.returnCodes.pageSilent({ page, ...silent }))
  }
}

/** Asks exactly the nodes that a page asks. Returns undefined if they take too long. */
async function fetchSilentAtPage(
  address: string,
  trust: TrustRoot,
  elections: readonly CertifiedElection[],
  signal: AbortSignal,
): Promise<readonly Silent[] | undefined> {
  const { hosts } = await readSite(address, signal).catch((error: unknown) => {
    if (signal.aborted) interrupted(signal.reason)
    throw error
  })

  const ask = async (client: Client): Promise<readonly Silent[]> => {
    // A key that was just sent may not have reached these nodes yet.
    for (const { record } of elections)
      await client.waitFor(record.draft.uuid, (now) => now.returnKey !== undefined, PAGE_TEST_TIMEOUT_MS)
    return fetchSilent(client, elections)
  }
  return withClient(trust, hosts, { signal: () => signal, warn: () => undefined }, ({ client }) =>
    Promise.race([ask(client), wait(PAGE_TEST_TIMEOUT_MS, undefined, { ref: false })]),
  )
}

async function fetchSilent(
  client: Client,
  elections: readonly CertifiedElection[],
): Promise<readonly Silent[]> {
  return flatMapAsync(elections, async ({ record: { draft }, ceremony }) => {
    const { answering, threshold } = await client.returnMembers(draft.uuid)
    const silent = ceremony.members.filter((_, i) => !answering.includes(i + 1))
    const names = oneLine(silent.map(({ place }) => allTrustees(draft)[place]!.name).join(', '))
    return silent.length === 0 ? [] : [{ names, threshold }]
  })
}

function unlessInterrupted(error: unknown): undefined {
  if (!isFailure(error) || error.code === 'interrupted') throw error
}
