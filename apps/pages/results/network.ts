/**
 * Creates the client for the observers' pages. The client queries the hosts listed in the site's settings,
 * and verifies every answer.
 */

import { type Client, wrapReader } from '../../../client/connection/client.ts'
import { type ClientConnection, connect } from '../../../client/connection/connect.ts'
import { orThrow, PsephosError } from '../../../client/error.ts'
import { parseAndVerifyCheckpoint } from '../../../client/light/checkpoint-file.ts'
import { ElectionWatch } from '../../../client/queries/watch.ts'
import type { SiteSettings } from '../../../client/site.ts'
import type { CertifiedElection, TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { companionOf } from '../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { createPageTransport } from '../../../network/hosts/page-transport.ts'
import { openSharedIndexedDatabase } from '../../../storage/indexed-database.ts'
import type { PageLetterhead } from '../parts/frame.ts'
import { createLetterhead } from '../parts/letterhead.ts'
import { loadClientOptions } from '../parts/load-site.ts'
import { loadTranslations } from '../parts/translations.ts'

/** A client of the network, and the genesis file that it trusts. */
export interface ObserverNetwork {
  readonly client: Client
  readonly trust: TrustRoot
  /** Starts a watch for any change of elections above a height. */
  readonly watch: (since: number) => ElectionWatch
}

/**
 * Connects to the network that the site's settings specify. Throws a `PsephosError` if the genesis file
 * belongs to another network.
 */
export async function openNetwork(site: SiteSettings): Promise<ObserverNetwork> {
  const { genesis: file, checkpoint, peers = [], store = '' } = await loadClientOptions(site)
  const networkId = networkIdOf(file)
  const genesis = parseGenesis(file)
  if (!genesis.ok) throw new PsephosError('genesis-invalid', genesis.error.detail)
  if (toHex(networkId) !== site.network)
    throw new PsephosError('wrong-network', `the genesis file is that of network ${toHex(networkId)}`)

  const founding = { genesis: genesis.value, networkId }
  const trust = {
    ...founding,
    checkpoint: checkpoint && orThrow(parseAndVerifyCheckpoint(checkpoint, founding)),
  }

  const open = (
    openDatabase?: () => ReturnType<typeof openSharedIndexedDatabase>,
  ): Promise<ClientConnection> =>
    connect(
      { trust, peers },
      { createTransport: createPageTransport, openDatabase, wallClock: () => Date.now() },
    )
  // Some browsers block storage in private windows. The client then cannot save the block headers that it has
  // verified, so it starts from the checkpoint on each visit.
  const { reader } = await open(() => openSharedIndexedDatabase(store)).catch(() => open())

  const client = wrapReader(reader)

  return {
    client: {
      ...client,
      election: (uuid) => client.election(uuid).then((read) => translate(read, read)),
      group: (id) => client.group(id).then((group) => translate(group, group.members[0]!.read)),
    },
    trust,
    watch: (since) => new ElectionWatch(reader, 'record', since),
  }
}

/** Returns the letterhead of an election, if its draft names an organiser. */
export function createElectionLetterhead(client: Client, record: ElectionRecord): PageLetterhead | undefined {
  const organiser = companionOf(record).appearance?.organiser
  return organiser && createLetterhead(organiser, () => client.logo(record))
}

/** Makes the page use the translations of an election, and passes an answer on. */
async function translate<T>(answer: T, { record }: CertifiedElection): Promise<T> {
  await loadTranslations(record.draft.description, companionOf(record).translations)
  return answer
}
