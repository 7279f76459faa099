/** Reads a series from the network. */
import { type CertifiedSeries, type Client, readSeries } from '../../../client/index.ts'

/** Reads all members of a series. Fails with `unknown-election` if no series has this id. */
export async function fetchSeries(client: Pick<Client, 'election'>, id: string): Promise<CertifiedSeries> {
  return readSeries(client.election, id)
}
