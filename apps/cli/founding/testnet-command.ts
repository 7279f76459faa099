/** Implements `psephos testnet DIR`, which creates a network on this machine, and with `--start` runs it. */

import { join, relative, resolve } from 'node:path'
import type { Member } from '../../../client/group/member.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { compact } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import { genesisPath, homeKeyFiles, pathExists, settingsPath } from '../../../node/home/home.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { isFailure, OfficeError, usageError } from '../../office/base/error.ts'
import { count, table } from '../../office/base/format/text.ts'
import { withClient } from '../../office/network/connection.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import type { CommandContext, PromptOptions } from '../context.ts'
import { logOf, startDaemons } from '../daemons.ts'
import { atTerminal, inPipe, type OutputPassage } from '../layout/layout.ts'
import { TESTNET_DEFAULTS } from '../limits.ts'
import { loadNewPassphrase } from '../passphrase.ts'
import { isFree } from '../ports.ts'
import { keepersLine } from '../watching.ts'
import { keysIn } from '../wording.ts'
import { choosePorts, createTestnet, loadTestnet, type Testnet, type TestnetOptions } from './testnet.ts'
import {
  invitationLines,
  requireUnchangedSample,
  SAMPLE_ID,
  sampleAdvice,
  writeSample,
} from './testnet-sample.ts'

/** Has only the options that the user gave, because an existing network must match those. */
interface CommandOptions extends Partial<TestnetOptions>, Pick<PromptOptions, 'passphraseFile'> {
  readonly start?: boolean
  readonly sample?: boolean
}

interface Opened extends Testnet {
  /** Undefined if the keys are unencrypted. */
  readonly passphrase: string | undefined
  readonly isNew: boolean
}

export async function runTestnet(
  directory: string,
  options: CommandOptions,
  context: CommandContext,
): Promise<void> {
  const { start, sample, passphraseFile = '-' } = options
  if (sample && !start) throw usageError('--sample needs a running network; add --start')
  const isThere = await pathExists(genesisPath(directory))
  if (isThere && !start && !context.isJson)
    throw new OfficeError('file-exists', `${directory} already has a network; to run it, add --start`)

  const testnet = await (start && isThere ? reopenNetwork : createNetwork)(directory, options, context)
  await writeSample(testnet)
  const unlock = passphraseFile === '-' ? [] : ['--passphrase-file', resolve(passphraseFile)]
  if (!start) return describeNetwork(testnet, unlock, context)

  if (sample) await requireUnchangedSample(testnet)
  await runNodes(testnet, sample, unlock, context)
}

async function createNetwork(
  directory: string,
  options: CommandOptions,
  context: CommandContext,
): Promise<Opened> {
  const { passphraseFile, basePort, start, pages = start || basePort === undefined } = options
  const wanted = { ...TESTNET_DEFAULTS, ...options, pages }
  if (await pathExists(settingsPath(directory)))
    throw new OfficeError('file-exists', `${directory} is the home of a node; choose another directory`)
  // Check before the ports are written into the genesis file.
  for (const port of start && basePort !== undefined ? await choosePorts(wanted) : [])
    if (!(await isFree(port)))
      throw new OfficeError(
        'address-in-use',
        `port ${port} is in use; leave out --base-port to get free ports`,
      )

  const protection =
    passphraseFile === undefined ? undefined : await loadNewPassphrase(passphraseFile, 'the keys', context)
  // Catch Ctrl+C from here on, so that it leaves no half-made network.
  context.signal()
  const testnet = await createTestnet(directory, wanted, 'info', protection)
  return { ...testnet, passphrase: protection?.passphrase, isNew: true }
}

async function reopenNetwork(
  directory: string,
  options: CommandOptions,
  context: CommandContext,
): Promise<Opened> {
  const testnet = await loadTestnet(directory)
  const { genesis, nodes } = testnet
  const first = nodes[0]!

  const contradiction = (fact: string, flag: string): OfficeError =>
    usageError(`the network in ${directory} ${fact}; leave out ${flag}, or choose a new directory`)
  for (const [flag, typed, actual] of [
    ['--validators', options.validators, nodes.length],
    ['--registrars', options.registrars, genesis.registrars.length],
    ['--name', options.name, genesis.network],
    ['--protocol', options.protocol, genesis.protocolVersion ?? 1],
    ['--base-port', options.basePort, Number(first.address.split('/')[4])],
  ] as const)
    if (typed !== undefined && typed !== actual) throw contradiction(`has ${shell`${[flag, actual]}`}`, flag)
  if (options.websockets && !first.websocket) throw contradiction('has no WebSockets', '--websockets')
  if (options.pages && !first.pages) throw contradiction('serves no pages', '--pages')
  if (options.pages === false && first.pages) throw contradiction('serves pages', '--no-pages')

  let passphrase: string | undefined
  const ask = async (): Promise<string> => (passphrase ??= await context.passphrase(keysIn(directory))())
  for (const { path, purpose } of nodes.map(({ home }) => homeKeyFiles(home).network))
    if (passphrase === undefined) await loadKey(path, purpose, ask)
  if (passphrase === undefined && options.passphraseFile !== undefined)
    throw contradiction('has unencrypted keys', '--passphrase-file')
  return { ...testnet, passphrase, isNew: false }
}

/** Runs all nodes until the user stops them, or until the last one has ended. */
async function runNodes(
  testnet: Opened,
  opensSample: boolean | undefined,
  unlock: readonly string[],
  context: CommandContext,
): Promise<void> {
  const { directory, nodes, passphrase, isNew } = testnet
  const signal = context.signal()
  context.progress(`starting the ${isNew ? 'new' : 'existing'} network in ${directory}`)
  const daemons = await startDaemons({ nodes, passphrase, signal }, context.self, (name, how) => {
    const node = nodes.find((candidate) => candidate.name === name)!
    context.warn(`${name} has ended (${how}); see ${shortPath(logOf(node))}`)
    context.show('To start it again, type in another terminal:')
    context.show(shell`  psephos start --home ${node.home} ${unlock}`)
  })

  try {
    const running = nodes.map((node, i) => ({
      ...node,
      ...(node.http && { dashboard: `${node.http}/`, metrics: `${node.http}/metrics` }),
      log: logOf(node),
      pid: daemons.pids[i]!,
    }))
    const column = context.isForPerson ? 'dashboard' : 'metrics'
    const rows = running.map((node) => [node.name, node.pages ?? 'off', node[column] ?? 'off', `${node.pid}`])
    const advice = await prepareSample(testnet, opensSample, unlock, context)
    context.say(
      '',
      table([['node', 'pages', column, 'process'], ...rows]),
      '',
      atTerminal(keepersLine(nodes[0]?.pages)),
      `Logs: ${shortPath(logOf({ name: '', home: join(directory, 'node-*') }))}`,
      passphrase === undefined && 'The keys are unencrypted, so use this network only for tests.',
      '',
      ...advice,
      '',
      `The network of ${count(nodes.length, 'validator')} is running. Ctrl+C stops it.`,
    )
    context.end({ ...fieldsOf(testnet), ready: true, created: isNew, nodes: running })

    await daemons.done
    if (!signal.aborted)
      throw new OfficeError('daemon-failed', 'all nodes that this command started have ended')
  } finally {
    await daemons.stop()
  }
  context.say('', 'The network has stopped. To run it again:', startAdvice(testnet, unlock))
}

/** Opens the sample election if the user wants that, and returns the advice that fits its state. */
async function prepareSample(
  testnet: Opened,
  opensSample: boolean | undefined,
  unlock: readonly string[],
  context: CommandContext,
): Promise<readonly OutputPassage[]> {
  if (!opensSample) {
    const sample = testnet.isNew || context.isJson ? undefined : await fetchSample(testnet, context)
    const advice = await sampleAdvice(testnet, unlock, sample)
    if (sample !== undefined) return advice
    return context.isForPerson ? ['To get a sample election, start the network with --sample.'] : advice
  }

  const { openSample } = await import('./testnet-opening.ts')
  const sample = await openSample(testnet, testnet.passphrase, context)
  context.include({ sample: SAMPLE_ID })
  const awaitsAda = takesBallots(sample) && sample.voted === 2
  return awaitsAda ? invitationLines(testnet, sample) : sampleAdvice(testnet, unlock, sample)
}

/** Reads the sample election. Returns undefined if it is not drafted, or if the nodes do not answer. */
function fetchSample(testnet: Testnet, { signal }: CommandContext): Promise<Member | undefined> {
  const peers = testnet.nodes.map(({ address }) => address)
  // Hide the warning of an old head, which is normal after a pause.
  const reporter = { signal, warn: ignoreError }
  return withClient(testnet, peers, reporter, ({ client }) => fetchMember(client, SAMPLE_ID)).catch(
    (error: unknown): undefined => {
      if (!isFailure(error) || signal().aborted) throw error
    },
  )
}

async function describeNetwork(
  testnet: Opened,
  unlock: readonly string[],
  context: CommandContext,
): Promise<void> {
  const { directory, nodes, networkId, passphrase } = testnet
  const page = nodes[0]?.pages
  const keys =
    passphrase === undefined
      ? 'All its keys are unencrypted: ' +
        'use it only for tests on this machine (--passphrase-file FILE encrypts them).'
      : 'All its keys are encrypted with the passphrase.'

  const subject = `A network of ${count(nodes.length, 'validator')} is in`
  context.say(
    atTerminal(
      `${subject} ${shortPath(directory)}.`,
      keys,
      'Start it, with a sample election:',
      startAdvice(testnet, ['--sample', ...unlock]),
    ),
    inPipe(
      `${subject} ${directory} (network id ${toHex(networkId)}).`,
      '',
      table([
        ['node', 'address'],
        ...nodes.flatMap(({ home, address, http, websocket, pages }) =>
          compact([
            [home, address],
            ['', `${http}/status`],
            websocket !== undefined && ['', websocket],
            pages !== undefined && ['', `${pages} (voters' page)`],
          ]),
        ),
      ]),
      '',
      'Start all nodes:',
      startAdvice(testnet, unlock),
      'Or start each node in a terminal (or service) of its own:',
      ...nodes.map(({ home }) => shell`  psephos start --home ${home} ${unlock}`),
      ...(await sampleAdvice(testnet, unlock)),
      'Or open a desk, connect it without an invitation, and import the two keys:',
      shell`  psephos desk --open ${join(directory, 'desk')}`,
      page === undefined ? `  genesis file: ${testnet.genesisPath}` : `  voting page: ${page}`,
      `  network id: ${toHex(networkId)}`,
      `  keys: ${testnet.administratorKey}, ${testnet.registrarKeys[0]}`,
      '',
      keys,
    ),
  )
  context.end(fieldsOf(testnet))
}

function startAdvice({ directory }: Testnet, unlock: readonly string[]): string {
  return shell`  psephos testnet ${directory} --start ${unlock}`
}

function shortPath(path: string): string {
  const short = relative('.', path)
  return short.startsWith('..') ? path : short
}

function fieldsOf(testnet: Opened): object {
  return {
    network: toHex(testnet.networkId),
    directory: testnet.directory,
    genesis: testnet.genesisPath,
    administrator: testnet.administratorKey,
    registrars: testnet.registrarKeys,
    nodes: testnet.nodes,
    encrypted: testnet.passphrase !== undefined,
  }
}
