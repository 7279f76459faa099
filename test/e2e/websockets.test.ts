/**
 * The suite of transports over WebSockets. Node.js 20 listens on them but can dial them only if it is started
 * with a flag, so the suite runs in a process of its own.
 */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { WITH_LOADER } from '../support/source/loader.ts'

const path = (specifier: string): string => fileURLToPath(import.meta.resolve(specifier))

describe('libp2p over WebSockets', () => {
  it('does all that the suite asks, in a Node.js that dials WebSockets', async () => {
    const args = [
      path('mocha/bin/mocha.js'),
      WITH_LOADER,
      '--no-config',
      `--timeout=${MAX_WAIT_MS}`,
      path('../support/contract/transport-websocket-suite.ts'),
    ]
    const env = { ...process.env, NODE_OPTIONS: '--experimental-websocket' }
    const { stdout } = await promisify(execFile)(process.execPath, args, { env, timeout: MAX_WAIT_MS }).catch(
      ({ stdout, message }: Error & { readonly stdout: string }) => assert.fail(`${message}\n${stdout}`),
    )
    const passing = Number(/(\d+) passing/.exec(stdout)?.[1])
    assert.ok(passing >= 40, stdout)
  })
})
