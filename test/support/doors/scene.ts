/** Opens every door of one network: a desk, the commands, both libraries, the HTTP API and the observers' client. */

import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { PromptTerminal } from '../../../apps/cli/prompter.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { Registrar } from '../../../apps/office/library/office.ts'
import type { ObserverNetwork } from '../../../apps/pages/results/network.ts'
import type { Voter } from '../../../client/api.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { openApiReader } from '../../../node/web/api/chain-reader.ts'
import { type Api, createPublicApiHandler } from '../../../node/web/api/routes.ts'
import { aPeer, viewOf } from '../client/certified-peers.ts'
import { aVoterOf } from '../client/chain-voter.ts'
import { aClientOn } from '../client/ending-scenes.ts'
import { succeeded } from '../desk/ballot-papers.ts'
import type { DeskScene } from '../desk/desk.ts'
import { privateKeyOf } from '../ledger/ledger-builders.ts'
import { createMemoryHub } from '../network/memory-hub.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'

/** Confirms how a list was read, and signs nothing. */
const DECLINING: PromptTerminal = { ask: async (question) => (question.includes('as shown?') ? 'yes' : 'no') }

/** What the registrars sign with. The desk has the first one's key, and commands and library the second one's. */
export interface FrontEnds {
  readonly browser: DeskScene['browser']
  /** Runs a command with the key. */
  readonly sign: (...args: readonly string[]) => Promise<CommandRun>
  /** Runs it for a person who answers no. */
  readonly decline: FrontEnds['sign']
  readonly registrar: Registrar
  /** The lines that the library has given to `onWarning`. */
  readonly warnings: string[]
}

/** What people read a result with. */
export interface Readers {
  readonly browser: DeskScene['browser']
  readonly run: (...args: readonly string[]) => Promise<CommandRun>
  readonly voter: Voter
  readonly api: Api
  readonly observers: ObserverNetwork
  /** Exports an election once, and returns the path of its archive. */
  readonly archive: (uuid: string) => Promise<string>
}

export async function withFrontEnds(
  desk: DeskScene,
  use: (ends: FrontEnds) => Promise<void>,
  name = 'registrar 2',
): Promise<void> {
  const keyFile = join(dirname(desk.folder), `${name}.key`)
  if (!existsSync(keyFile)) await saveOfficeKey(keyFile, privateKeyOf(name), { office: 'registrar', name })

  const warnings: string[] = []
  const registrar = await Registrar.open({
    genesisFile: join(desk.folder, 'genesis.json'),
    keyFile,
    peers: [desk.peer],
    onWarning: (warning) => warnings.push(warning),
  })
  const sign: FrontEnds['sign'] = (...args) => runAt(desk, [...args, '--key', keyFile])
  const decline: FrontEnds['sign'] = (...args) => runAt(desk, [...args, '--key', keyFile], DECLINING)
  await use({ browser: await desk.restart(), sign, decline, registrar, warnings }).finally(() =>
    registrar.close(),
  )
}

export async function withReaders(desk: DeskScene, use: (readers: Readers) => Promise<void>): Promise<void> {
  const { chain, folder } = desk
  const hub = createMemoryHub()
  const node = await aPeer(hub, 'node', () => viewOf(chain))
  const transport = hub.transport('web server')
  await transport.start()
  const peer = await transport.dial(node.address)
  const reader = await openApiReader(
    { genesis: genesisFile(chain.genesis), networkId: chain.networkId },
    (protocol, _, request, signal) => transport.request(peer, protocol, request, signal),
  )

  const archive = async (uuid: string): Promise<string> => {
    const path = join(dirname(folder), `${uuid}.bel`)
    if (!existsSync(path)) succeeded(await runAt(desk, ['export', uuid, '--out', path]))
    return path
  }
  const voter = await aVoterOf(chain)
  await use({
    browser: await desk.restart(),
    run: (...args) => runAt(desk, args),
    voter,
    api: createPublicApiHandler(reader),
    observers: { client: await aClientOn({ chain, uuid: '' }) } as ObserverNetwork,
    archive,
  }).finally(() => voter.close())
}

function runAt(
  { folder, peer }: DeskScene,
  args: readonly string[],
  person?: PromptTerminal,
): Promise<CommandRun> {
  return runCommand([...args, '--genesis', join(folder, 'genesis.json'), '--peer', peer], '', person)
}
