/** Runs swtpm as the TPM that `systemd-creds` uses. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { connect } from 'node:net'
import { until } from '../journeys/until.ts'
import { reservePorts } from '../processes/ports.ts'

/** Calls `use` with a TPM whose state is in a directory. A new directory gives a new TPM. */
export async function withTpm<T>(state: string, use: () => T | Promise<T>): Promise<T> {
  mkdirSync(state, { recursive: true })
  const port = await reservePorts(2)
  const options = `--flags not-need-init,startup-clear --server type=tcp,port=${port} --ctrl type=tcp,port=${port + 1}`
  const tpm = spawn('swtpm', ['socket', '--tpm2', '--tpmstate', `dir=${state}`, ...options.split(' ')])
  const ended = once(tpm, 'exit')
  process.env.SYSTEMD_TPM2_DEVICE = `swtpm:host=127.0.0.1,port=${port}`
  try {
    await until('the TPM listens', () => {
      const socket = connect(port, '127.0.0.1')
      return once(socket, 'connect')
        .then(
          () => true,
          () => false,
        )
        .finally(() => socket.destroy())
    })
    return await use()
  } finally {
    delete process.env.SYSTEMD_TPM2_DEVICE
    tpm.kill()
    await ended
  }
}
