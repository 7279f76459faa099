/**
 * A town whose voters log in: a node with the voters' page, the enrolment servers of both registrars, a real
 * identity provider, and a browser.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { readFacts } from '../../../apps/enrolment/serving/facts.ts'
import type { EnrolmentDependencies } from '../../../apps/enrolment/start.ts'
import type { HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { publicCredentialsJson } from '../../../core/election/voters/roll.ts'
import { loadKey } from '../../../node/keys/files/key-files.ts'
import { withDirectoryAndClock } from '../../support/basics/shifted-clock.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { type SkipPagesTo, skippingPages } from '../../support/browser/clock.ts'
import { aTownWithPages, freePorts, type PagesTown } from '../../support/browser/town.ts'
import { anEnrolmentServer, type TestEnrolmentServer } from '../../support/enrolment/enrolment-server.ts'
import {
  anIdentityProvider,
  type IdentityProvider,
  type ProviderAccounts,
} from '../../support/enrolment/identity-provider.ts'
import { psephosJson, requireBuild, until } from '../../support/processes/processes.ts'
import { DRAFT, draft, publish } from '../../support/processes/town.ts'
import { aroundTests } from '../suite.ts'

/**
 * Names of people at the provider. `eve` is not on the list of voters, and two voters share the address of
 * `twin`.
 */
export const PEOPLE: ProviderAccounts = {
  ...Object.fromEntries(
    ['ada', 'bo', 'cy', 'di', 'fay', 'gus', 'hal'].map((name) => [
      name,
      { email: `${name}@athens.example`, name },
    ]),
  ),
  eve: { email: 'eve@elsewhere.example', name: 'Eve' },
  twin: { email: 'twins@athens.example', name: 'Twin' },
}

export const VOTERS = `name,email
Ada,ada@athens.example
Bo,bo@athens.example
Cy,cy@athens.example
Di,di@athens.example
Fay,fay@athens.example
Gus,gus@athens.example
Hal,hal@athens.example
Kim,twins@athens.example
Tim,twins@athens.example
`

export interface EnrolmentStage {
  readonly town: PagesTown
  readonly browser: Browser
  readonly provider: IdentityProvider
  /** Ports at which the servers of the registrars listen when they run. */
  readonly ports: readonly number[]
  /**
   * Drafts an election, and opens its servers for an hour or until the given time. `exchange` is that field
   * of the draft file.
   */
  anElection(name: string, opensIn: string, closesAt?: number, exchange?: object): Promise<Enrolling>
  /** Drafts several ballot papers, and opens their servers for an hour. */
  somePapers(name: string, papers: readonly object[]): Promise<Enrolling>
  /** Ends everything, also after a test that failed. */
  close(): Promise<void>
}

/** An election in which voters can enrol. */
export interface Enrolling {
  readonly uuid: string
  /** The address of its start. */
  readonly address: string
  readonly desks: TestEnrolmentServer[]
  /** Opens the servers again after they were stopped. */
  openEnrolmentServers(): Promise<void>
  /**
   * Makes the roll of what the first server has and of these letters, and publishes it with both registrars.
   * With an exchange, it is the roll of tickets.
   */
  publishRoll(letters?: readonly string[]): Promise<void>
  /**
   * After the exchange: makes the election's roll of the shuffled credentials, and publishes it with both
   * registrars.
   */
  publishExchanged(): Promise<void>
  close(): Promise<void>
}

/** For a `describe`: starts everything before its tests, hands it over, and ends it afterwards. */
export function onEnrolmentStage(take: (stage: EnrolmentStage, skipTo: SkipPagesTo) => void): void {
  aroundTests((runTests) =>
    withEnrolmentStage((stage, skipTo) => {
      take(stage, skipTo)
      return runTests()
    }),
  )
}

/** Calls `use` with a new town, which has no earlier elections, and ends it afterwards. */
export function withEnrolmentStage<T>(
  use: (stage: EnrolmentStage, skipTo: SkipPagesTo) => Promise<T>,
): Promise<T> {
  return withDirectoryAndClock(async (directory, skipTo) => {
    const stage = await start(directory)
    return use(stage, skippingPages(stage.browser, skipTo)).finally(() => stage.close())
  })
}

async function start(directory: string): Promise<EnrolmentStage> {
  requireBuild()
  const ports = await freePorts(2)
  const addresses = ports.map((port) => `http://127.0.0.1:${port}/`)
  const [browser, town, provider] = await Promise.all([
    startChromium(),
    aTownWithPages(join(directory, 'town'), 1, undefined, addresses),
    anIdentityProvider(PEOPLE),
  ])
  const elections: Enrolling[] = []
  const stage: EnrolmentStage = {
    town,
    browser,
    provider,
    ports,
    anElection: async (name, opensAt, closesAt, exchange) => {
      const file = { ...DRAFT, name, opensAt, closesAt: '+5h', ...(exchange && { exchange }) }
      const uuid = await draft(town, file)
      const election = await enrolling(stage, uuid, closesAt)
      elections.push(election)
      return election
    },
    somePapers: async (name, papers) => {
      const id = await draft(town, { name, papers, logIn: true, opensAt: '+30m', closesAt: '+5h' })
      elections.push(await enrolling(stage, id))
      return elections.at(-1)!
    },
    close: async () => {
      for (const election of elections) await election.close()
      await browser.close()
      await provider.stop()
      await town.close()
    },
  }
  return stage
}

async function enrolling(
  { town, provider, ports }: EnrolmentStage,
  uuid: string,
  closesAt = Date.now() + 3_600_000,
): Promise<Enrolling> {
  const desks: TestEnrolmentServer[] = []
  const opensAt = Date.now() - 60_000
  const keys = await Promise.all(town.registrarKeys.map((path) => loadKey(path, 'registrar')))
  const { exchanges, series } = await until('the trustees have made the keys of the exchange', () =>
    readFacts(town.client, uuid),
  )
  const castingAt = (place: number): NonNullable<EnrolmentDependencies['casting']> => {
    const directory = join(town.directory, `desk-${place + 1}-${uuid}`)
    mkdirSync(directory, { recursive: true })
    return { directory, withNetwork: (use) => use(town.client), pauseMs: 1000 }
  }
  const openEnrolmentServers = async (): Promise<void> => {
    const opened = keys.map((registrarKey, place) =>
      anEnrolmentServer({
        provider,
        registrarKey,
        exchanges,
        series,
        voters: VOTERS,
        port: ports[place]!,
        dependencies: { casting: castingAt(place) },
        others: ports.filter((_, other) => other !== place),
        network: Buffer.from(town.trust.networkId).toString('hex'),
        settings: {
          election: uuid,
          opensAt,
          closesAt,
          provider: { ...PROVIDER, issuer: provider.issuer, clientId: `desk-${place + 1}` },
        },
      }),
    )
    desks.push(...(await Promise.all(opened)))
  }
  await openEnrolmentServers()
  return {
    uuid,
    address: `${town.pages[0]}#${uuid}`,
    desks,
    openEnrolmentServers,
    publishRoll: async (letters = []) => {
      const tickets: HandedTicket[] = []
      for await (const [, { entry }] of desks[0]!.book.entries()) tickets.push(...entry.tickets)
      const credentials = [...tickets.map(({ credential }) => credential), ...letters].sort()
      const entries = credentials.map((one) => ({ credential: fromHex(one, 32)!, weight: 1n }))
      const roll = join(town.directory, `roll-${uuid}.json`)
      writeFileSync(roll, publicCredentialsJson(entries, false))
      await publish(town, tickets[0]!.election, roll)
    },
    publishExchanged: async () => {
      const out = join(town.directory, `exchanged-${uuid}`)
      await psephosJson(['roll', 'exchange', uuid, '--out', out, '--home', town.homes[0]!])
      await publish(town, uuid, join(out, 'roll.json'))
    },
    close: async () => {
      await Promise.all(desks.splice(0, desks.length).map((desk) => desk.stop()))
    },
  }
}

const PROVIDER = { name: 'The town account', scopes: ['openid', 'profile', 'email'], acr: [] }

/** Fills in the form of the provider. */
export async function logIn(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Log in' }).click()
  await page.getByLabel('Name').fill(name)
  await page.getByRole('button', { name: 'Log in' }).click()
}

/** Returns the newest key that the browser keeps. */
export const storedKey = (page: Page): Promise<{ readonly code: string; readonly entry: string }> =>
  page.evaluate(() => JSON.parse(localStorage.getItem('psephos-keys') ?? '[]')[0])
