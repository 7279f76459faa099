/**
 * What one TCP connection carries from this host to another. On the receiving host: `transfer.ts`. It prints
 * its port when it listens, and the bytes a second at the end. On the sending host:
 * `transfer.ts HOST PORT SECONDS`.
 */
import { connect, createServer } from 'node:net'

const PIECE = Buffer.alloc(64 * 1024)

const [host, port, seconds] = process.argv.slice(2)
if (host === undefined) receive()
else send(host, Number(port), 1000 * Number(seconds))

function receive(): void {
  const server = createServer((socket) => {
    const began = performance.now()
    let bytes = 0
    socket.on('data', ({ length }) => {
      bytes += length
    })
    socket.on('end', () => {
      process.stdout.write(`${Math.round((1000 * bytes) / (performance.now() - began))}\n`)
      server.close()
    })
  })
  server.listen(0, () => process.stdout.write(`${(server.address() as { port: number }).port}\n`))
}

function send(to: string, at: number, lastsMs: number): void {
  const end = performance.now() + lastsMs
  const socket = connect(at, to)
  const fill = (): void => {
    while (performance.now() < end) if (!socket.write(PIECE)) return void socket.once('drain', fill)
    socket.end()
  }
  socket.on('connect', fill)
}
