/**
 * The web server's program. It handles TLS, HTTP, compression and files in a process of its own, which has none
 * of the node's keys and needs no access to its home. It talks to the node through its standard input and
 * output (`../web-link/`), and ends when the node says so or is gone.
 */
import { writeSync } from 'node:fs'
import { Mutex } from '../../core/base/mutex.ts'
import { reasonOf } from '../../core/base/text.ts'
import type { WriteLog } from '../system/log/levels.ts'
import { createFrameReader, FrameWriter } from '../web-link/frames.ts'
import { MAX_TEXT_LENGTH } from '../web-link/limits.ts'
import { type Broker, LINK_VERSION, LOG_FIELDS, type ToNode, type ToServer } from '../web-link/messages.ts'
import { WebServer } from './server.ts'

const writer = new FrameWriter<ToNode>((batch) => process.stdout.write(batch))

const log: WriteLog = (level, message, values) => {
  const toText = (value: unknown): string =>
    value instanceof Date ? String(value.toJSON()) : String(value).slice(0, MAX_TEXT_LENGTH)
  const fields = LOG_FIELDS.filter((name) => values[name] !== undefined).map((name) => [
    name,
    Number.isFinite(values[name]) ? values[name] : toText(values[name]),
  ])
  writer.send({ kind: 'log', level, message, fields: Object.fromEntries(fields) })
}

const brokerTurns = new Mutex()
let brokered: PromiseWithResolvers<Uint8Array> | undefined
const broker: Broker = (request, body) =>
  brokerTurns.runExclusive(() => {
    brokered = Promise.withResolvers()
    writer.send(request, body && [body])
    return brokered.promise
  })

const server = new WebServer({ writer, log, broker })

function handleMessage(message: ToServer, body: Uint8Array): void {
  switch (message.kind) {
    case 'start':
      if (message.version !== LINK_VERSION) fail('another release of psephos was installed: restart the node')
      return void server.start(message, body).catch(fail)
    case 'brokered':
      if (message.error === undefined) brokered?.resolve(body)
      else brokered?.reject(Object.assign(new Error(), message.error))
      return
    case 'stop':
      return void shutDown(message.graceMs)
    default:
      return void server.handleMessage(message, body)
  }
}

async function shutDown(graceMs: number): Promise<void> {
  await server.stop(graceMs)
  writer.flush()
  process.exit()
}

/** The node logs the reason, and starts a new server. */
function fail(error: unknown): never {
  writer.flush()
  writeSync(2, `${reasonOf(error)}\n`)
  process.exit(1)
}

// A terminal and systemd signal all processes. The node then stops this one, and still answers its voters.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGUSR2']) process.on(signal, () => undefined)
process.on('uncaughtException', fail)

process.stdout.on('error', () => void shutDown(0))
process.stdin
  .on(
    'data',
    createFrameReader((message, body) => handleMessage(message as ToServer, body)),
  )
  .on('error', () => undefined)
  .on('close', () => void shutDown(0))
