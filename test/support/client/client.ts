/** Creates clients on transports of tests, which may be in memory. */

import { type Client, wrapReader } from '../../../client/connection/client.ts'
import { createReader } from '../../../client/connection/connect.ts'
import type { ClientDependencies } from '../../../client/connection/dependencies.ts'
import type { ClientOptions } from '../../../client/light/options.ts'

/** Creates a client. The test starts and stops the transport. */
export function createClient(options: ClientOptions, dependencies: ClientDependencies): Client {
  return wrapReader(createReader(options, dependencies))
}
