/** A town whose nodes serve the web pages. Each page also asks the other nodes. */
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { reservePorts } from '../processes/ports.ts'
import { HERE, MAIN } from '../processes/processes.ts'
import { aStartedTown, type RunningTown, someOffices, type TownOffices } from '../processes/town.ts'
import { SERVER_CERTIFICATE, SERVER_KEY } from '../programs/pebble.ts'
import { aLiar, type LyingProxy } from './liar.ts'

/** A running town, and the web address of each node's pages. */
export interface PagesTown extends RunningTown {
  readonly pages: readonly string[]
}

/** The program of all nodes, or of each. */
type Programs = string | readonly string[]

type Seen = (page: string, place: number) => string | Promise<string>

/** Makes a network with more `options` of `psephos testnet`, and starts it like {@link startWithPages}. */
export async function aTownWithPages(
  directory: string,
  validators = 4,
  seen?: Seen,
  enrolment?: readonly string[],
  options: readonly string[] = [],
  program?: Programs,
): Promise<PagesTown> {
  return startWithPages(await someOffices(directory, validators, options), seen, enrolment, program)
}

/**
 * Gives each node the setting `pages`, and starts all of them. `seen` can put other addresses in the place of
 * the other nodes'. The pages name these enrolment servers. By default a single node runs in this process,
 * and several run in their own.
 */
export async function startWithPages(
  offices: TownOffices,
  seen: Seen = (page) => page,
  enrolment?: readonly string[],
  program: Programs = offices.homes.length === 1 ? HERE : MAIN,
): Promise<PagesTown> {
  const pages = (await freePorts(offices.homes.length)).map((port) => `http://127.0.0.1:${port}/`)
  const hosts = await Promise.all(pages.map(seen))
  for (const [place, home] of offices.homes.entries()) {
    const others = hosts.filter((_, other) => other !== place)
    const settings = {
      listen: new URL(pages[place]!).host,
      hosts: others,
      office: { name: 'Town hall', telephone: '+44 20 7946 0000' },
      ...(enrolment && { enrolment }),
    }
    appendFileSync(join(home, 'node.yaml'), `\npages: ${JSON.stringify(settings)}\n`)
  }
  return {
    ...(await aStartedTown(offices, typeof program === 'string' ? pages.map(() => program) : program)),
    pages,
  }
}

/** Starts one node, which serves the pages with the tests' certificate. */
export async function aTownWithTls(directory: string, program: string = HERE): Promise<PagesTown> {
  const offices = await someOffices(directory, 1)
  const listen = `127.0.0.1:${await reservePorts(1)}`
  const settings = { listen, address: `https://${listen}/`, certificate: SERVER_CERTIFICATE, key: SERVER_KEY }
  appendFileSync(join(offices.homes[0]!, 'node.yaml'), `\npages: ${JSON.stringify(settings)}\n`)
  return { ...(await aStartedTown(offices, [program])), pages: [settings.address] }
}

/** Starts four nodes. The pages reach the second through a liar, which lies if a path matches `about`. */
export async function aTownWithLiar(
  directory: string,
  about?: RegExp,
  program: Programs = HERE,
): Promise<PagesTown & { readonly liar: LyingProxy }> {
  const liars: LyingProxy[] = []
  const seen = async (page: string, place: number): Promise<string> => {
    if (place !== 1) return page
    liars.push(await aLiar(page, about))
    return liars[0]!.address
  }
  const town = await aTownWithPages(directory, 4, seen, undefined, [], program)
  const liar = liars[0]!
  return { ...town, liar, close: () => liar.close().then(town.close) }
}

/** Ports that only this test process uses. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const first = await reservePorts(count)
  return Array.from({ length: count }, (_, place) => first + place)
}
