/**
 * Measures how long the roll of an election takes to compute from the record of an exchange, and the memory
 * of the process: `psephos audit` of its archive, which verifies every ballot, two shuffles and two
 * decryptions. `psephos roll exchange` does the same after it has fetched the archive.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '../../core/base/index.ts'
import { type ArchiveEntry, writeArchive } from '../../core/election/index.ts'
import { archiveTimestamp, boardEntries } from '../../core/ledger/index.ts'
import { draftExchanges, exchangingVoters, holdExchange, openExchange } from '../support/ledger/exchanges.ts'
import { aChain, aGenesis, recordOf } from '../support/ledger/ledger-builders.ts'
import { type Measured, measured } from './measured.ts'
import { type BenchOptions, type BenchReporter, median, progress } from './report.ts'

const RUNS = 3

/** Prints `exchange.roll` and `exchange.memory`. */
export async function run(report: BenchReporter, { voters: count }: BenchOptions): Promise<void> {
  progress(`holding an exchange with ${count} voters`)
  const archive = await anArchive(count)
  const directory = mkdtempSync(join(tmpdir(), 'psephos-bench-exchange-'))
  try {
    const file = join(directory, 'exchange.bel')
    writeFileSync(file, archive)
    const audits: Measured[] = []
    for (let run = 0; run < RUNS; run++) audits.push(await measured(['audit', file]))
    const note = `${count} ballots, ${(archive.length / 1e6).toFixed(1)} MB; the median of ${RUNS} audits`
    report('exchange.roll', median(audits.map(({ seconds }) => seconds)), 's', { note })
    report('exchange.memory', median(audits.map(({ peak }) => peak)), 'MB', { note })
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}

async function anArchive(count: number): Promise<Uint8Array> {
  const chain = aChain(aGenesis({ protocolVersion: 2 }))
  const [exchange] = draftExchanges(chain).exchanges
  if (exchange === undefined) throw new Error('the election has an exchange')
  const voters = exchangingVoters(exchange, count)
  openExchange(chain, exchange, voters)
  holdExchange(chain, exchange, voters)
  const entries: ArchiveEntry[] = []
  const { uuid } = exchange
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  return writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries)
}
