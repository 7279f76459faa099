/** Creates clients on transports of tests, which may be in memory. */

import { createReader } from '../../../client/connection/connect.ts'
import {
  type Client,
  type ClientDependencies,
  type ClientOptions,
  wrapReader,
} from '../../../client/index.ts'

/** Creates a client. The test starts and stops the transport. */
export function createClient(options: ClientOptions, dependencies: ClientDependencies): Client {
  return wrapReader(createReader(options, dependencies))
}
