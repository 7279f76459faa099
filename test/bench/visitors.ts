/** A thread that imitates browsers with the voters' page, for `pages.ts`. */
import { Agent, request } from 'node:http'
import { getPriority, setPriority } from 'node:os'
import { setTimeout as wait } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import {
  encodeBallotRequest,
  encodeUuid,
  encodeVoterRequest,
  type Protocol,
  webPath,
} from '../../network/index.ts'

export interface VisitPlan {
  readonly url: string
  readonly network: Uint8Array
  readonly uuid: string
  readonly browsers: number
  /** How long each browser stays. */
  readonly seconds: number
}

export interface VoterVisit {
  /** Time until the page, its files and the answers to its first questions were there. */
  readonly loadedMs: number
  readonly answersMs: readonly number[]
  readonly requests: number
  /** Requests that the server refused for the moment. A page asks another node then. */
  readonly busy: number
  readonly failed: number
}

/** Addresses of this machine from which the browsers come. */
const ADDRESSES = 4
const PAUSE_MS = 5000
const NICER = 9

async function visit({ url, network, uuid, seconds }: VisitPlan, browser: number): Promise<VoterVisit> {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  const localAddress = `127.0.0.${2 + (browser % ADDRESSES)}`
  const headers = { 'accept-encoding': 'gzip, deflate, br' }
  let [requests, busy, failed] = [0, 0, 0]
  const send = (
    path: string,
    body?: Uint8Array,
  ): Promise<{ readonly status: number; readonly body: Buffer }> =>
    new Promise((resolve, reject) => {
      const asked = request(new URL(path, url), {
        agent,
        localAddress,
        headers,
        method: body === undefined ? 'GET' : 'POST',
      })
      asked.once('error', reject)
      asked.once('response', (response) => {
        const parts: Buffer[] = []
        response.on('data', (part: Buffer) => parts.push(part))
        response.once('error', reject)
        response.once('end', () => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(parts) }))
      })
      asked.end(body)
    })
  const get = async (path: string, body?: Uint8Array): Promise<Buffer> => {
    requests++
    // As browsers do, try again if the server has closed the connection in the meantime.
    const answer = await send(path, body).catch(() => send(path, body).catch(() => undefined))
    if (answer?.status === 503) busy++
    else if (answer?.status !== 200) failed++
    return answer?.body ?? Buffer.alloc(0)
  }
  const ask = (protocol: Protocol, body: Uint8Array): Promise<Buffer> => get(webPath(network, protocol), body)
  const credential = new Uint8Array(32).fill(browser % 251)

  const start = performance.now()
  headers['accept-encoding'] = 'identity'
  const page = (await get('./')).toString()
  headers['accept-encoding'] = 'gzip, deflate, br'
  for (const [, name = ''] of page.matchAll(/(?:href|src)="([^":]+)"/g)) await get(name)
  await ask('election', encodeUuid(uuid))
  await ask('voter', encodeVoterRequest({ uuid, credential, wantsOffices: true }))
  const loadedMs = performance.now() - start

  const answersMs: number[] = []
  do {
    await wait(PAUSE_MS * (0.5 + Math.random()))
    for (const question of [
      () => ask('ballot', encodeBallotRequest({ uuid, credential })),
      () => ask('summary', encodeUuid(uuid)),
    ]) {
      const askedAt = performance.now()
      await question()
      answersMs.push(performance.now() - askedAt)
    }
  } while (performance.now() < start + 1000 * seconds)
  agent.destroy()
  return { loadedMs, answersMs, requests, busy, failed }
}

// Real browsers run on other machines, so this thread takes only what the daemons leave.
if (process.platform === 'linux') setPriority(Math.min(getPriority() + NICER, 19))
const plan = workerData as VisitPlan
const visits = Array.from({ length: plan.browsers }, (_, browser) => visit(plan, browser))
parentPort?.postMessage(await Promise.all(visits))
