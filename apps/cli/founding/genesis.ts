/**
 * Implements `psephos init` and `psephos genesis create`, `show` and `join`. Institutions use these commands
 * to agree on the genesis file of a new network.
 */

import { join } from 'node:path'
import { present } from '../../../core/base/present.ts'
import { shell } from '../../../core/base/shell.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { type Card, decodeCard } from '../../../node/home/card.ts'
import { OTHER_LINE_ENDS } from '../../../node/home/home.ts'
import { MAX_CARD_BYTES } from '../../../node/home/limits.ts'
import { NodeError } from '../../../node/system/error.ts'
import { requireNoEmptyDisk } from '../../../node/system/files/durable-folders.ts'
import { OfficeError, ofFile, orFail } from '../../office/base/error.ts'
import { readInput, writeNewFile } from '../../office/base/files/read-write.ts'
import { idText, indent } from '../../office/base/format/text.ts'
import { GENESIS_BYTES_MAX } from '../../office/base/limits.ts'
import { giveCheckpoint, presentIdLines } from '../../office/founding/checkpoint.ts'
import { createFounderHome, joinNetwork } from '../../office/founding/founder-home.ts'
import { foundNetwork } from '../../office/founding/founding.ts'
import { readTrust } from '../../office/network/connection.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { chooseProtection, type ProtectionOptions } from '../passphrase.ts'
import { sayAdvice } from '../say-advice.ts'
import { genesisJson, genesisText } from './genesis-text.ts'

export interface NodeInitOptions extends ProtectionOptions {
  readonly home: string
  readonly name: string
  readonly listen: readonly string[]
  readonly address?: readonly string[]
  readonly httpListen?: string
}

export async function runInit(options: NodeInitOptions, context: CommandContext): Promise<void> {
  const { home, name, listen, address: addresses = listen, httpListen } = options
  requireReachable(addresses, context)
  await requireNoEmptyDisk(home, 'home-exists')

  const protection = await chooseProtection(options, context, home)
  const settings = present({ name, listen, peers: [], logLevel: 'info' as const, httpListen })
  const card = await createFounderHome(home, { settings, addresses, now: Date.now() }, protection)

  const cardFile = join(home, 'card.json')
  const homeText = `The home of ${name} is ${home}. It has the keys of its validator and its trustee.`
  const joining = shell`  psephos genesis join --home ${home} genesis.json`
  context.say(
    atTerminal(
      homeText,
      'These keys cannot be made again. Copy them with psephos backup, and keep the passphrase in another place.',
      'To join a network that is already running, see psephos help governance',
      '',
      `To found one, send ${cardFile} to the other founders; it holds no secret. One of you makes the genesis ` +
        'file from all cards, with psephos genesis create. Then each of you joins:',
      joining,
    ),
    inPipe(
      `${homeText} Its card, ${cardFile}:`,
      '',
      { verbatim: JSON.stringify(card, null, 2) },
      '',
      'These keys cannot be made again. Keep a copy of them, and keep the passphrase in another place:',
      shell`  psephos backup --home ${home} --out DIR`,
      '',
      'Send the card to the other founders; it holds no secret. ' +
        'Once all cards are there, one of you makes the genesis file:',
      '  psephos genesis create --name NETWORK --card FILE ... --administrator FILE ... --registrar FILE ...',
      'and each of you joins with it:',
      joining,
      'If the network is already running, its validators decide whether you join: psephos governance --help',
    ),
  )
  context.end({ home, card, cardFile, encrypted: protection !== undefined })
}

/**
 * Refuses addresses that other nodes cannot dial, such as 0.0.0.0. Warns if all addresses are loopback
 * addresses.
 */
export function requireReachable(
  addresses: readonly string[],
  context: CommandContext,
  option = '--address ',
): void {
  const open = addresses.find((address) => /^\/ip4\/0\.0\.0\.0\/|^\/ip6\/::\/|\/tcp\/0(?:\/|$)/.test(address))
  if (open !== undefined)
    throw new NodeError(
      'address-invalid',
      `other nodes cannot connect to ${open}; ` +
        `give an address where they reach this node, for example ${option}/dns4/vote.example.org/tcp/7000`,
    )
  if (addresses.every((address) => /^\/ip4\/127\.|^\/ip6\/::1\//.test(address)))
    context.warn('all its addresses are loopback addresses, so only nodes on this machine can reach it')
}

export interface GenesisCreateOptions {
  readonly name: string
  readonly card: readonly string[]
  readonly administrator: readonly string[]
  readonly registrar: readonly string[]
  readonly out: string
  readonly protocol: number
}

export async function runGenesisCreate(
  { name, card, administrator, registrar, out, protocol }: GenesisCreateOptions,
  context: CommandContext,
): Promise<void> {
  const cards: Card[] = []
  for (const [office, paths] of Object.entries({ validator: card, administrator, registrar }))
    for (const path of paths) {
      const read = await readCard(path)
      if (read.office !== office)
        throw new OfficeError(
          'card-misplaced',
          `${path}: "${read.name}" is ${read.office}, not ${office}; give cards of institutions with ` +
            '--card, of administrators with --administrator, and of registrars with --registrar',
        )
      cards.push(read)
    }
  const genesis = orFail(foundNetwork(name, cards, Date.now(), { protocol }))
  const file = genesisFile(genesis)
  await writeNewFile(out, file, 0o644)
  const networkId = networkIdOf(file)

  context.say(
    `${out} begins the network:`,
    '',
    genesisText(genesis, networkId, context),
    '',
    'Send it to the other founders. ' +
      `Each of them looks at it${context.isForPerson ? ' with psephos genesis show' : ''}, ` +
      'compares the network id with the others by telephone, and joins:',
    inPipe(shell`  psephos genesis show ${out}`),
    shell`  psephos genesis join --home DIR ${out}`,
  )
  context.end({ genesis: out, ...genesisJson(genesis, networkId) })
}

export async function readCard(path: string): Promise<Card> {
  return ofFile(path, decodeCard(await readInput(path, MAX_CARD_BYTES)))
}

export async function runGenesisShow(path: string, _options: object, context: CommandContext): Promise<void> {
  const trust = await readTrust(path)
  const { genesis, networkId } = trust
  const present = presentIdLines(trust)
  if (present.length > 0) context.say('The network as it was founded, not as it is today:', '')
  context.say(genesisText(genesis, networkId, context), ...present)
  if (trust.hasOtherLineEnds) context.warn(OTHER_LINE_ENDS)
  context.end(genesisJson(genesis, networkId))
}

/**
 * Installs the genesis file in a node's home directory. The file must contain that node's card, unless the
 * node joins a running network (`--newcomer`).
 */
export async function runGenesisJoin(
  path: string,
  {
    home,
    newcomer = false,
    checkpoint,
  }: { readonly home: string; readonly newcomer?: boolean; readonly checkpoint?: string },
  context: CommandContext,
): Promise<void> {
  const file = await readInput(path, GENESIS_BYTES_MAX)
  const trust = await readTrust(path, checkpoint)
  const { genesis, networkId, card } = await joinNetwork(home, file, newcomer)
  await giveCheckpoint(home, trust)
  if (trust.hasOtherLineEnds) context.warn(OTHER_LINE_ENDS)

  const partners = newcomer ? 'one of its validators' : 'the other founders'
  sayAdvice(
    context,
    newcomer
      ? `${card.name} follows "${genesis.network}" with this file, and has no vote yet. The network id:`
      : `${card.name} is one of the ${genesis.validators.length} validators of "${genesis.network}", ` +
          'with its card unchanged. The network id:',
    '',
    indent(idText(networkId)),
    '',
    newcomer && atTerminal(`Send ${home}/card.json to one of the validators, who proposes it to the others.`),
    `Compare this id with ${partners} by telephone. ` +
      'If theirs differs, they have another file. If it is the same:',
    shell`  psephos start --home ${home}`,
    newcomer &&
      inPipe(
        `and send ${home}/card.json to one of them, who proposes it to the others:`,
        '  psephos governance propose join card.json --home DIR',
      ),
    newcomer && 'Leave the node running: it becomes a validator by itself once they have approved.',
  )
  for (const line of presentIdLines(trust)) context.say(line)
  context.end({ home, ...genesisJson(genesis, networkId) })
}
