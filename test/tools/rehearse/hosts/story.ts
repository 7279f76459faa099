/**
 * Takes four empty hosts to an election's result. Either all four found the network, or one begins alone and
 * the others join. `hosts.ts` starts this program, and its end stops all processes that it has started.
 */
import { strict as assert } from 'node:assert'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { startChromium } from '../../../support/browser/chromium.ts'
import { aClerk, openDesk } from '../../../support/browser/clerk.ts'
import { nextCertificate } from '../../../support/processes/served-certificate.ts'
import { say } from '../steps.ts'
import { expectClean, expectErrorsFound } from './check-ups.ts'
import { inviteClerk, prepareElection, voteAndCount } from './election.ts'
import { buildInternet, type NamespaceHost, runOn } from './internet.ts'
import { beginAlone, foundTogether, joinLater, PATIENCE_MS } from './operators.ts'

const [directory = '', way] = process.argv.slice(2)
const { hosts, root } = await buildInternet(directory, ['city', 'university', 'newspaper', 'court'])
const clerk = await aClerk(await startChromium(), (await openDesk(join(directory, 'desk'))).url, true)

function certificateOf({ domain, ip }: NamespaceHost, old?: string): Promise<string> {
  return nextCertificate({ host: ip, port: 443, servername: domain, ca: root }, old, PATIENCE_MS)
}

async function tell(): Promise<void> {
  const first = hosts[0]!
  const validators = way === 'alone' ? [first] : [...hosts]
  const setup = way === 'alone' ? await beginAlone(first) : await foundTogether(hosts)
  await certificateOf(first)
  await inviteClerk(clerk, validators, setup)
  for (const host of hosts.slice(validators.length)) {
    await joinLater(host, validators, setup)
    validators.push(host)
  }
  const serials = await Promise.all(hosts.map((host) => certificateOf(host)))
  say('each host has a certificate')
  const election = await prepareElection(clerk, directory, hosts.length)
  await expectErrorsFound(first)
  await voteAndCount(clerk, hosts, election)
  const shown = JSON.stringify(await runOn(first, 'election', 'show', election.uuid))
  for (const { name } of hosts) assert.ok(shown.includes(`"${name}"`), `${name} is a trustee`)
  await Promise.all(hosts.map((host, i) => certificateOf(host, serials[i])))
  say('each host has renewed its certificate')
  for (const host of hosts) await expectClean(host, setup.network)
  assert.deepEqual(clerk.complaints, [])
}

try {
  await tell()
  process.exit(0)
} catch (error) {
  say(`the desk shows:\n${await clerk.page.locator('main').innerText()}`)
  for (const log of hosts.map(({ home }) => join(home, 'node.log')).filter(existsSync)) {
    const problems = readFileSync(log, 'utf8').match(/^.*"(?:warn|error)".*$/gm) ?? []
    say([`the last problems in ${log}:`, ...problems.slice(-10)].join('\n'))
  }
  throw error
}
