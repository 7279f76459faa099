import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Invocation } from '../../../apps/cli/command.ts'
import type { CommandContext } from '../../../apps/cli/context.ts'
import { failureOf } from '../../../apps/cli/error.ts'
import { runInHome } from '../../../apps/cli/service.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'

describe('a daemon under systemd', () => {
  it('stops with exit code 75 if it cannot say that it is ready', () =>
    inTemporaryDirectory(async (directory) => {
      const run = async (context: CommandContext): Promise<void> => {
        context.end({ ok: true, ready: true })
        await once(context.signal(), 'abort')
      }
      const { signal } = new AbortController()
      const invocation = { command: { opts: () => ({}) }, run } as unknown as Invocation
      const context = { signal: () => signal, end: () => {} } as unknown as CommandContext
      process.env.NOTIFY_SOCKET = join(directory, 'missing')
      try {
        const error = await runInHome('psephos start', invocation, context).catch((reason: unknown) => reason)
        assert.equal(failureOf(error, true).exitCode, 75)
        assert.match(`${error}`, /systemd could not be told/)
      } finally {
        delete process.env.NOTIFY_SOCKET
      }
    }))
})
