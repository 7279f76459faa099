/**
 * Lets the functions of `apps/office/` read the run's node. They take files and ask peers over HTTP, so they
 * get a directory, and `fetch` is replaced by the node's handlers. They run while the virtual time stands
 * still.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Prompter } from '../../../../../apps/cli/prompter.ts'
import { isFailure } from '../../../../../apps/office/base/error.ts'
import type { ConnectionOptions } from '../../../../../apps/office/network/connection.ts'
import { concatAll } from '../../../../../core/base/bytes.ts'
import { genesisFile } from '../../../../../core/ledger/genesis.ts'
import { decodeForm, RESPONSE_TYPE } from '../../../../../network/http/form.ts'
import { encodeStreamedHttpBody, WEB_PROTOCOLS } from '../../../../../network/http/responses.ts'
import { buildProtocolUrlPath } from '../../../../../network/protocol-ids.ts'
import { inTemporaryDirectory } from '../../../../support/basics/temporary-directory.ts'
import type { SimulatedSite } from './site.ts'
import type { ElectionWorld } from './world.ts'

const ADDRESS = 'http://node.invalid/'

export interface SimulatedOffice {
  readonly network: ConnectionOptions
  readonly prompter: Prompter
  path(name: string): string
  /** Writes a file and returns its path. */
  write(name: string, content: string | Uint8Array): string
}

/**
 * The prompter of a registrar who agrees to everything, so that only the product's own checks protect the
 * election.
 */
const PROMPTER: Prompter = {
  progress: () => undefined,
  warn: () => undefined,
  show: () => {},
  preview: (text: string) => text,
  agrees: async () => true,
  confirms: async () => true,
  passphrase: () => async () => '',
  signal: () => new AbortController().signal,
}

/** Does a registrar's work. Returns undefined if the product refuses it. */
export async function atOffice<T>(
  world: ElectionWorld,
  work: (office: SimulatedOffice) => Promise<T>,
): Promise<T | undefined> {
  const { fetch } = globalThis
  globalThis.fetch = (url, request) => respond(world.site, String(url), request?.body as Uint8Array)
  let result: T | undefined
  try {
    await inTemporaryDirectory(async (directory) => {
      const path: SimulatedOffice['path'] = (name) => join(directory, name)
      const write: SimulatedOffice['write'] = (name, content) => {
        writeFileSync(path(name), content)
        return path(name)
      }
      const network = { genesis: write('genesis.json', genesisFile(world.site.genesis)), peer: [ADDRESS] }
      result = await work({ network, prompter: PROMPTER, path, write })
    })
  } catch (error) {
    if (!isFailure(error)) throw error
    world.note(`the office refuses: ${error.code}`, error.message)
  } finally {
    globalThis.fetch = fetch
  }
  return result
}

/** Returns a list of voters with one vote each, as a file has it. */
export function listOf(names: readonly string[]): string {
  return `name,email\n${names.map((name) => `${name},${addressOf(name)}\n`).join('')}`
}

export function addressOf(name: string): string {
  return `${name.replace(' ', '')}@town.example`
}

async function respond(
  { networkId, answer }: SimulatedSite,
  url: string,
  body: Uint8Array,
): Promise<Response> {
  const protocol = WEB_PROTOCOLS.find((one) => url === ADDRESS + buildProtocolUrlPath(networkId, one))
  if (protocol === undefined) return new Response(null, { status: 404 })
  const options = { signal: new AbortController().signal, onFailure: () => undefined }
  const pieces: Uint8Array[] = []
  for await (const piece of encodeStreamedHttpBody(
    protocol,
    (signal) => answer(protocol, 'office', decodeForm(body) ?? body, signal),
    options,
  ))
    pieces.push(piece)
  return new Response(Buffer.from(concatAll(pieces)), { headers: { 'content-type': RESPONSE_TYPE } })
}
