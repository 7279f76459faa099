/** `psephos doctor` with a running node, a stopped node and servers that are none. */
import { strict as assert } from 'node:assert'
import { appendFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type DoctorResult, resultMakers, resultsView } from '../../apps/cli/doctor/check-results.ts'
import { checkClock, checkNtp, findPublishedAddresses } from '../../apps/cli/doctor/peer.ts'
import { plainText } from '../../apps/cli/layout/layout.ts'
import { toHex } from '../../core/base/bytes.ts'
import { fetchNtpState } from '../../node/system/time/machine-time.ts'
import { startHttpListener } from '../../node/web/listener.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aTownWithPages } from '../support/browser/town.ts'
import { expectFailure, psephos, psephosJson, requireBuild } from '../support/processes/processes.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../support/programs/pebble.ts'

/** Runs the command, and expects findings that begin with these texts: "CHECK STATE BASIS: TEXT". */
async function expectFindings(args: readonly string[], ...expected: readonly string[]): Promise<void> {
  const { exitCode, stdout, stderr } = await psephos(['doctor', ...args, '--json'])
  const { findings = assert.fail(stderr) } = JSON.parse(stdout) as { findings?: readonly DoctorResult[] }
  const lines = findings.map(({ check, state, basis, text }) => `${check} ${state} ${basis}: ${text}`)
  for (const one of expected)
    assert.ok(
      lines.some((line) => line.startsWith(one)),
      `${one}\n${lines.join('\n')}`,
    )
  for (const { state, advice } of findings) assert.equal(advice === undefined, state === 'ok')
  // The health checks also measure the machine, so the exit code is compared with the findings.
  assert.equal(exitCode, findings.some(({ state }) => state === 'fail') ? 1 : 0)
}

describe('psephos doctor', () => {
  before(requireBuild)

  it('tells what it has seen from what is certified, claimed or not checked', () =>
    inTemporaryDirectory(async (directory) => {
      const town = await aTownWithPages(join(directory, 'town'), 1)
      try {
        const [site, home, backup] = [town.pages[0]!, town.homes[0]!, join(directory, 'backup')]
        const unseen = ['network', 'certificate', 'backup'].map((check) => `${check} not-checked`)
        unseen.push(`clock ${checkNtp(await fetchNtpState()).state}`)
        await expectFindings([site], 'pages ok', 'ports ok seen: the node', 'protocol ok claimed', ...unseen)
        assert.deepEqual(
          findPublishedAddresses(town.trust.genesis.validators, undefined, ['other.test'], site),
          [],
        )

        await psephosJson(['backup', '--home', home, '--out', backup])
        const withId = (id: string): readonly string[] => [site, '--backup', backup, '--network', id]
        await expectFindings(
          withId(toHex(town.trust.networkId)),
          'network ok',
          'blocks ok certified',
          'backup ok',
        )
        await expectFindings(withId('0'.repeat(64)), 'network fail', 'blocks not-checked', 'backup fail')

        await town.kill(0)
        appendFileSync(join(backup, 'node.yaml'), '\n')
        const failed = ['ports fail seen: port', 'ports fail seen: no report', 'blocks fail', 'backup fail']
        await expectFindings(['--home', home, '--backup', backup], ...failed, 'pages not-checked')
        assert.match(
          (await psephos(['doctor', '--home', home])).stdout,
          /no report from \S+: the port is closed/,
        )
      } finally {
        await town.close()
      }
    }))

  it('finds an unknown issuer, a missing certificate, and a server without the pages', async () => {
    const own = { cert: readFileSync(SERVER_CERTIFICATE), key: readFileSync(SERVER_KEY), expiresAt: 0 }
    for (const [certificate, expected] of [
      [own, 'certificate fail seen: 127.0.0.1 has a certificate whose issuer is unknown'],
      ['awaited', 'certificate fail seen: 127.0.0.1 shows no usable certificate'],
      [undefined, 'pages fail seen: there are no pages of psephos'],
    ] as const) {
      const { port, close } = await startHttpListener('127.0.0.1:0', certificate, (call) =>
        call.send(200, {}, 'hi'),
      )
      const address = `${certificate ? 'https' : 'http'}://127.0.0.1:${port}/`
      await expectFindings([address], expected, 'health not-checked').finally(close)
    }
  })

  it('does not take a validator for another node on the same host', () => {
    const at = (port: string): string =>
      `/ip4/127.0.0.1/tcp/${port}/p2p/12D3KooWHnKCksXBhDgsVzbEsqsDwauTYZNMde6eR3KEahn6jity`
    const city = { name: 'City', publicKey: new Uint8Array(32), addresses: [at('7000'), at('8080/http')] }
    const found = [8080, 8081].map((port) =>
      findPublishedAddresses([city], undefined, ['127.0.0.1'], `http://127.0.0.1:${port}/`),
    )
    assert.deepEqual(found, [[at('7000')], []])
  })

  it('does not take a slow answer for a wrong or a right clock', () => {
    const states = [50, 600, 601, -501, 2101, -2001].map((time) => checkClock(time, 0, 100).state)
    assert.deepEqual(states, ['ok', 'ok', 'warn', 'warn', 'fail', 'fail'])
    assert.equal(checkClock(4000, 0, 5000).state, 'not-checked')
  })

  it("keeps a server's text on one marked line of limited length", () => {
    const finding = resultMakers('health', 'claimed').ok(
      `a\nok${' '.repeat(99)}\u001b[2J\r${'x'.repeat(9999)}`,
    )
    assert.match(
      plainText(resultsView([finding])),
      /^ok +health +the node's own word: a ok �\[2J�x{1,700}\.{3}\n\n1 ok/,
    )
  })

  it('refuses wrong usage before it connects', async () => {
    await expectFailure(['doctor'], 'usage', /--home DIR/)
    await expectFailure(['doctor', '--home', 'none', '--network', 'abcd'], 'usage', /64 hexadecimal/)
    await expectFailure(['doctor', '--home', 'none', '--peer', 'city'], 'usage', /multiaddr/)
  })
})
