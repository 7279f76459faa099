/** What the operators do on their hosts. They only run commands, and edit no file. */
import { strict as assert } from 'node:assert'
import { until } from '../../../support/processes/processes.ts'
import { SERVER_CERTIFICATE } from '../../../support/programs/pebble.ts'
import { say } from '../steps.ts'
import { ACME_DIRECTORY, type NamespaceHost, runOn } from './internet.ts'

/** The output of `psephos setup`. */
export interface HostsSetup {
  readonly waitsFor: string
  readonly cardFile: string
  readonly check: string
  readonly network: string
  readonly invitation: string
}

const NEW_NETWORK = ['--network', 'Athens', '--notice', '2']
export const PATIENCE_MS = 600_000

function begin(host: NamespaceHost, ...way: readonly string[]): Promise<HostsSetup> {
  const node = [
    '--name',
    host.name,
    '--domain',
    host.domain,
    '--service',
    'background',
    '--backup',
    'none',
    '--yes',
  ]
  const authority = ['--acme-directory', ACME_DIRECTORY, '--acme-trust', SERVER_CERTIFICATE]
  return runOn(host, 'setup', ...way, ...node, '--tls', 'acme', '--agree-terms', ...authority)
}

export async function foundTogether(hosts: readonly NamespaceHost[]): Promise<HostsSetup> {
  const begun = await Promise.all(hosts.map((host) => begin(host, 'found', ...NEW_NETWORK)))
  const cards = ['--card', ...begun.map(({ cardFile }) => cardFile)]
  const goOn = (...more: readonly string[]): Promise<HostsSetup[]> =>
    Promise.all(hosts.map((host) => runOn<HostsSetup>(host, 'setup', ...cards, ...more)))
  const ids = new Set((await goOn()).map(({ network }) => network))
  assert.equal(ids.size, 1, 'all founders read the same id')
  const [first] = await goOn('--id', ...ids)
  say(`${hosts.length} hosts have founded a network`)
  return first!
}

export async function beginAlone(host: NamespaceHost): Promise<HostsSetup> {
  const setup = await begin(host, 'alone', ...NEW_NETWORK)
  say(`${host.name} has begun alone`)
  return setup
}

export async function joinLater(
  host: NamespaceHost,
  validators: readonly NamespaceHost[],
  { invitation, network }: HostsSetup,
): Promise<void> {
  const { cardFile, check } = await begin(host, 'join', '--invitation', invitation, '--id', network)
  await admit(validators, cardFile, check)
  const isSeated = async (): Promise<true | undefined> =>
    (await runOn<HostsSetup>(host, 'setup')).waitsFor === 'nothing' || undefined
  await until(`${host.name} has its seat`, isSeated, PATIENCE_MS, 5000)
  say(`${host.name} has joined`)
}

/** One validator after the other admits a clerk or an institution, until that is decided. */
export async function admit(
  validators: readonly NamespaceHost[],
  file: string,
  check: string,
): Promise<void> {
  const options = ['--check', check, '--yes']
  for (const host of validators)
    if ((await runOn<{ decided: boolean }>(host, 'admit', file, ...options)).decided) return
  assert.fail('all validators have approved, but nothing is decided')
}
