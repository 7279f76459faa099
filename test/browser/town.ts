/** A town whose nodes serve the web pages. Each page also asks the other nodes. */
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { reservePorts } from '../e2e/ports.ts'
import { aStartedTown, someOffices, type Town } from '../e2e/town.ts'

/** A running town, and the web address of each node's pages. */
export interface PagesTown extends Town {
  readonly pages: readonly string[]
}

/**
 * Makes a network, gives each node the setting `pages`, and starts all of them. `seen` can put other
 * addresses in the place of the other nodes'. The pages name these enrolment desks. The last argument has
 * more options of `psephos testnet`.
 */
export async function aTownWithPages(
  directory: string,
  validators = 4,
  seen: (page: string, place: number) => string | Promise<string> = (page) => page,
  enrolment?: readonly string[],
  options: readonly string[] = [],
): Promise<PagesTown> {
  const offices = await someOffices(directory, validators, options)
  const pages = (await freePorts(validators)).map((port) => `http://127.0.0.1:${port}/`)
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
  return { ...(await aStartedTown(offices)), pages }
}

/** Ports that only this test process uses. */
export async function freePorts(count: number): Promise<readonly number[]> {
  const first = await reservePorts(count)
  return Array.from({ length: count }, (_, place) => first + place)
}
