/** Runs the commands of an administrator and of registrars against a chain in memory. */
import { type ChainCommands, withChainCommands } from '../client/chain-commands.ts'
import { aChain, type TestChain } from '../ledger/ledger-builders.ts'
import type { CommandRun } from '../processes/command-line.ts'
import { atTimeOf } from './chain-time.ts'

type Seat = 1 | 2 | 3 | 4

export interface OfficeTown extends ChainCommands {
  readonly chain: TestChain
  /** Runs `psephos change` as a registrar, without being asked. */
  readonly change: (registrar: Seat, ...args: readonly string[]) => Promise<CommandRun>
  /** Runs any command as a registrar, without being asked. */
  readonly as: (registrar: Seat, ...args: readonly string[]) => Promise<CommandRun>
  /** Runs `psephos election` as the administrator, without being asked. */
  readonly administer: (...args: readonly string[]) => Promise<CommandRun>
}

/** Runs commands whose clock shows the time of the chain. */
export function inTown(use: (town: OfficeTown) => Promise<void>, chain: TestChain = aChain()): Promise<void> {
  return atTimeOf(chain, () =>
    withChainCommands(chain, async (commands) => {
      const { run, key } = commands
      const administrator = await key('administrator 1')
      const keys = new Map<Seat, string>()
      const as: OfficeTown['as'] = async (registrar, ...args) => {
        if (!keys.has(registrar)) keys.set(registrar, await key(`registrar ${registrar}`))
        return run(...args, '--yes', '--key', keys.get(registrar)!)
      }
      await use({
        ...commands,
        chain,
        as,
        change: (registrar, ...args) => as(registrar, 'change', ...args),
        administer: (...args) => run('election', ...args, '--yes', '--key', administrator),
      })
    }),
  )
}

/** Returns the first id of a request in a text. */
export const idIn = (text: string): string => /\b[0-9a-f]{40}\b/.exec(text)![0]
