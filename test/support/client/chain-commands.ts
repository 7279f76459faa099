/** Runs commands against a peer that serves the test's chain and adds the commands' transactions to it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PromptTerminal } from '../../../apps/cli/context.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { transactionId } from '../../../core/ledger/transactions/transaction-ssz.ts'
import type { SubmitOutcome } from '../../../network/messages/transactions.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { extend, privateKeyOf, type TestChain } from '../ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { erasedViewOf, type PeerLies } from './certified-peers.ts'
import { aWebPeer } from './web-peers.ts'

export interface ChainCommands {
  /** Runs a command in the network of the chain. */
  readonly run: (...args: readonly string[]) => Promise<CommandRun>
  /** The same, with a person at the terminal. */
  readonly runAt: (person: PromptTerminal, ...args: readonly string[]) => Promise<CommandRun>
  /** The web address of the peer. */
  readonly peer: string
  readonly path: (name: string) => string
  /** Writes a file and returns its path. */
  readonly write: (name: string, text: string) => string
  /** Writes the private key of a party of the network and returns the path of the file. */
  readonly key: (name: `${'administrator' | 'registrar'} ${number}`) => Promise<string>
}

/**
 * Calls `use` with the commands. `refuses` selects transactions that the peer rejects as if it were busy.
 * If it returns `accepted`, the peer accepts the transaction and then loses it.
 */
export function withChainCommands(
  chain: TestChain,
  use: (commands: ChainCommands) => Promise<void>,
  refuses: (transaction: Transaction) => boolean | 'accepted' = () => false,
  lies: PeerLies = {},
): Promise<void> {
  const taken = new Set<string>()
  const take = (transaction: Transaction): SubmitOutcome => {
    const id = toHex(transactionId(transaction))
    if (taken.has(id)) return { code: 'accepted', detail: '' }
    const answer = refuses(transaction)
    if (answer === 'accepted') return { code: 'accepted', detail: '' }
    if (answer) return { code: 'draft-invalid', detail: 'not now' }
    const checked = checkTransaction(chain.state, transaction, chain.state.head.time)
    if (!checked.ok) return checked.error
    extend(chain, [transaction])
    taken.add(id)
    return { code: 'accepted', detail: '' }
  }
  return inTemporaryDirectory(async (directory) => {
    const path = (name: string): string => join(directory, name)
    const write = (name: string, text: string | Uint8Array): string => {
      writeFileSync(path(name), text)
      return path(name)
    }
    write('genesis.json', genesisFile(chain.genesis))
    if (chain.blocks.length === 0) extend(chain, [])
    const submit = (batch: readonly Transaction[]): readonly SubmitOutcome[] => batch.map(take)
    const peer = await aWebPeer(chain.networkId, () => erasedViewOf(chain), { ...lies, submit })
    const network = ['--genesis', path('genesis.json'), '--peer', peer.address]
    const key: ChainCommands['key'] = async (name) => {
      const office = name.startsWith('registrar') ? 'registrar' : 'administrator'
      await saveOfficeKey(path(`${name}.key`), privateKeyOf(name), { office, name })
      return path(`${name}.key`)
    }
    try {
      const runAt: ChainCommands['runAt'] = (person, ...args) => runCommand([...args, ...network], '', person)
      await use({
        run: (...args) => runCommand([...args, ...network]),
        runAt,
        peer: peer.address,
        path,
        write,
        key,
      })
    } finally {
      await peer.stop()
    }
  })
}
