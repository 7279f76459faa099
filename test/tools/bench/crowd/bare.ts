/** Runs a bare server (`bare-server.ts`) that repeats the answers of daemons. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { CrowdOptions } from '../../../../apps/cli/load/crowd.ts'
import { SimulatedBrowser } from '../../../../apps/cli/load/device.ts'
import type { DeviceResponse } from '../../../../apps/cli/load/http.ts'
import type { BarePlan } from './bare-server.ts'
import type { CrowdRequest } from './browser.ts'
import { deviceOf, TLS_FILES } from './devices.ts'
import type { Servers } from './served.ts'

/** A device that notes its requests, and the last answer for each path. */
export class NotingDevice extends SimulatedBrowser {
  readonly noted: CrowdRequest[] = []
  readonly answers: Map<string, Uint8Array> = new Map()

  override async send(
    node: URL,
    path: string,
    body?: Uint8Array,
    contentType?: string,
  ): Promise<DeviceResponse> {
    this.noted.push({ node: node.origin, path, body })
    const reply = await super.send(node, path, body, contentType)
    if (reply.status === 200) this.answers.set(path, reply.body)
    return reply
  }
}

export type WithBareServer = <T>(use: (bare: Servers) => Promise<T>) => Promise<T>

/** Lets one voter vote, and returns a function that runs a bare server with the answers. */
export async function recordResponses(servers: Servers, vote: CrowdOptions['vote']): Promise<WithBareServer> {
  const device = new NotingDevice({ ...deviceOf(0), keepsFiles: true })
  const ballot = servers.take(1)[0]!
  const code = await vote(device, servers, ballot).finally(() => device.close())
  if (code !== 'final') throw new Error(`a lone voter got no receipt: ${code}`)
  const { protocol } = servers.nodes[0]!
  const tls = protocol === 'https:' ? TLS_FILES : undefined
  return async (use) => {
    const child = fork(fileURLToPath(new URL('bare-server.ts', import.meta.url)), {
      serialization: 'advanced',
    })
    try {
      child.send({ answers: device.answers, tls } satisfies BarePlan)
      const [port] = await once(child, 'message')
      // With a second address, voters would ask there too, because the repeated head is old.
      const nodes = [new URL(`${protocol}//127.0.0.1:${port}/`)]
      const take = (length: number) => Array.from({ length }, () => ballot)
      return await use({ ...servers, nodes, pids: [child.pid!], take })
    } finally {
      child.kill()
    }
  }
}
