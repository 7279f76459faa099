/** Gives the office the time of a test's chain, because its plans read the machine's clock. */
import type { TestChain } from '../ledger/ledger-builders.ts'

/** Runs `use` while `Date.now` shows the time of the chain's last block. */
export async function atTimeOf(chain: TestChain, use: () => void | Promise<void>): Promise<void> {
  const { now } = Date
  Date.now = () => chain.state.head.time
  try {
    await use()
  } finally {
    Date.now = now
  }
}
