/**
 * Ports for the processes of tests. Test files run at the same time, and a node that restarts leaves its
 * ports for a moment, so each test process reserves blocks of ports: it listens on the first port of a block
 * as long as it lives. All blocks are below the ports that `psephos` picks (`apps/cli/limits.ts`) and below
 * those that systems give to outgoing connections.
 */
import { strict as assert } from 'node:assert'
import { createServer, type Server } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'

/** Above 10,080, the highest port that browsers and `fetch` refuse. */
const FIRST_PORT = 10_100
const BLOCKS = 99
const BLOCK_PORTS = 100

/** The ports of the newest block that no test has got yet. */
let next = 0
let end = 0

/** Returns the first of `count` successive ports, which only the caller uses. */
export async function reservePorts(count: number): Promise<number> {
  assert.ok(count < BLOCK_PORTS, `${count} ports are fewer than a block has`)
  for (;;) {
    while (next + count > end) await reserveBlock()
    const first = next
    next += count
    const ports = Array.from({ length: count }, (_, index) => first + index)
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return first
  }
}

/** A lock between test processes: waits until the port is free, and listens on it while `use` runs. */
export async function holdingPort<T>(port: number, use: () => Promise<T>): Promise<T> {
  for (;;) {
    const server = await listen(port)
    if (server !== undefined) return use().finally(() => new Promise((done) => server.close(done)))
    await wait(300)
  }
}

async function reserveBlock(): Promise<void> {
  for (let block = 0; block < BLOCKS; block++) {
    const first = FIRST_PORT + BLOCK_PORTS * block
    const server = await listen(first)
    if (server === undefined) continue
    server.unref()
    next = first + 1
    end = first + BLOCK_PORTS
    return
  }
  assert.fail(`other programs listen on the first port of each block from ${FIRST_PORT} on`)
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port)
  if (server !== undefined) await new Promise((done) => server.close(done))
  return server !== undefined
}

/** Undefined if the port is taken. */
function listen(port: number): Promise<Server | undefined> {
  return new Promise((done) => {
    const server = createServer()
    server.once('error', () => done(undefined))
    server.listen(port, '127.0.0.1', () => done(server))
  })
}
