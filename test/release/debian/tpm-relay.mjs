/**
 * Relays commands to swtpm, and frees the sessions of earlier programs, as the kernel's /dev/tpmrm0 does.
 * systemd 252 leaves a session open after each decryption, and swtpm has only three.
 */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'

const [port, tpmPort] = process.argv.slice(2).map(Number)
/** The code of TPM2_Startup, with which each program of systemd begins. */
const STARTUP = 0x144
/** TPM2_FlushContext for each of the three sessions. */
const FLUSHES = [0, 1, 2].map((index) => Buffer.from(`80010000000e000001650200000${index}`, 'hex'))

async function send(command) {
  const socket = connect(tpmPort, '127.0.0.1')
  socket.write(command)
  const [answer] = await once(socket, 'data')
  socket.destroy()
  return answer
}

// Each command has its own connection.
createServer((client) => {
  client.on('error', () => {})
  client.once('data', async (command) => {
    if (command.readUInt32BE(6) === STARTUP) for (const flush of FLUSHES) await send(flush)
    client.end(await send(command))
  })
}).listen(port, '127.0.0.1')
