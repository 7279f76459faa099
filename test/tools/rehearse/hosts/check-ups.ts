/** Runs `psephos doctor` outside the hosts. */
import { strict as assert } from 'node:assert'
import { withDirectoryAndClock } from '../../../support/basics/shifted-clock.ts'
import { MAIN, type ProcessRun, psephos, until } from '../../../support/processes/processes.ts'
import { say } from '../steps.ts'
import { type NamespaceHost, runOn } from './internet.ts'

const doctor = (...args: readonly string[]): Promise<ProcessRun> =>
  psephos(['doctor', ...args], { program: MAIN })

/** Expects that every check is made and passes. It asks again, because a busy machine makes a node warn. */
export async function expectClean(host: NamespaceHost, network: string): Promise<void> {
  const backup = `${host.home}-backup`
  await runOn(host, 'backup', '--out', backup)
  await until(`the doctor finds nothing at ${host.name}`, async () => {
    const { exitCode, stdout } = await doctor(
      host.domain,
      '--network',
      network,
      '--backup',
      backup,
      '--strict',
    )
    const isClean = exitCode === 0 && stdout.includes(' 0 not checked')
    say(`doctor ${host.domain}: ${isClean ? stdout.trim().split('\n').at(-1) : stdout}`)
    return isClean || undefined
  })
}

export async function expectErrorsFound({ domain }: NamespaceHost): Promise<void> {
  const expect = async (address: string, fault: RegExp): Promise<void> => {
    const { exitCode, stdout } = await doctor(address)
    assert.match(stdout, fault)
    assert.equal(exitCode, 1)
  }
  await expect('vote.nowhere.test', /^FAILED +name/m)
  await expect(`www.${domain}`, /^FAILED +certificate .* for another name/m)
  await expect(`${domain}:8443`, /^FAILED +ports/m)
  await withDirectoryAndClock((_, skipTo) => {
    skipTo(Date.now() + 30_000)
    return expect(domain, /^FAILED +clock/m)
  })
  say("the doctor finds an unknown name, another name's certificate, a closed port and a wrong clock")
}
