/** SIGUSR1 and SIGUSR2, which tools such as logrotate send. All commands start in the same way as the desk. */
import { strict as assert } from 'node:assert'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { MAIN, requireBuild, until } from '../support/processes/processes.ts'

/** Runs before the program's first line, and waits until the signal has opened the debugger. */
const EARLY_SIGNAL = `
import { url } from 'node:inspector'
process.kill(process.pid, 'SIGUSR1')
while (url() === undefined);`

/** Starts a desk with options for Node.js, and sends it signals. Returns the state of its debugger. */
function signalDesk(options: readonly string[], signals: readonly NodeJS.Signals[]): Promise<string> {
  return inTemporaryDirectory(async (directory) => {
    const args = ['--inspect-port=127.0.0.1:0', ...options, MAIN, 'desk', join(directory, 'desk'), '--json']
    const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] })
    const closed = once(child, 'close')
    let stderr = ''
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text))

    let isOpen = false
    try {
      const [line] = await once(createInterface({ input: child.stdout }), 'line')
      for (const signal of signals) child.kill(signal)
      assert.equal((await fetch(JSON.parse(line).url)).status, 200)

      if (options.length > 0) {
        const address = await until('the debugger has an address', async () => /ws:(\S+)\//.exec(stderr)?.[1])
        isOpen = await fetch(`http:${address}/json/version`).then(Boolean, () => false)
      }
    } finally {
      child.kill('SIGTERM')
      await closed
    }

    assert.equal(child.exitCode, 0, stderr)
    if (isOpen) return 'open'
    return stderr.includes('Debugger listening') ? 'closed again' : 'never opened'
  })
}

describe('a program that holds keys', () => {
  before(requireBuild)

  it('opens no debugger at SIGUSR1, and goes on after SIGUSR2', async () =>
    assert.equal(await signalDesk([], ['SIGUSR1', 'SIGUSR2']), 'never opened'))

  it('closes a debugger that SIGUSR1 has opened while Node.js started', async () => {
    const early = `--import=data:text/javascript,${encodeURIComponent(EARLY_SIGNAL)}`
    assert.equal(await signalDesk([early], []), 'closed again')
  })

  it('keeps the debugger that a developer has asked for', async () =>
    assert.equal(await signalDesk(['--inspect'], []), 'open'))
})
