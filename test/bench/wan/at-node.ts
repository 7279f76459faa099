/**
 * For programs that run on the host of a validator: they read from it alone, because reading from afar takes
 * longer than agreement.
 */
import { readFile } from 'node:fs/promises'
import { decodeBallotFile, type PreparedBallots } from '../../../apps/cli/load/ballot-file.ts'
import { type NetworkConnection, withClient } from '../../../apps/office/network/connection.ts'
import { unwrap } from '../../../core/base/index.ts'
import { readHome } from '../../../node/home/home.ts'
import { hashNatively } from '../../../node/system/process/native-hasher.ts'
import { progress } from '../report.ts'

export interface NodeLocation {
  readonly home: string
  readonly address: string
  /** The file with the prepared ballots. */
  readonly ballots: string
}

export const TELLING: { readonly signal: () => AbortSignal; readonly warn: (line: string) => void } = {
  signal: () => new AbortController().signal,
  warn: progress,
}

/** Runs the body with the options from the command line, which are JSON, and prints what it returns. */
export async function atNode<T extends NodeLocation>(
  body: (options: T, connection: NetworkConnection, prepared: PreparedBallots) => Promise<unknown>,
): Promise<void> {
  const options = JSON.parse(process.argv[2] ?? '') as T
  await hashNatively()
  const prepared = unwrap(decodeBallotFile(await readFile(options.ballots)))
  await withClient(await readHome(options.home), [options.address], TELLING, async (connection) => {
    process.stdout.write(`${JSON.stringify(await body(options, connection, prepared))}\n`)
  })
}
