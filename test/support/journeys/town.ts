import { parse, stringify } from 'yaml'
import { AGREE, type Clerk, type TerminalUser } from './person.ts'
import { until } from './until.ts'

export const BRIDGE: object = { question: 'Shall it be built?', answers: ['Yes', 'No'], min: 1, max: 1 }

/** A draft's times are far apart, so that no command is late on a slow machine. */
export const DRAFT: object = {
  name: 'The bridge',
  questions: [BRIDGE],
  opensAt: '+5h',
  closesAt: '+10h',
  leastBallots: 1,
}

export const DRAFTED: RegExp = /(?:Election|Meeting) (\w+) is drafted/

/** How long before a closing the last block is made. A gap of this length is no standstill. */
const BEFORE_CLOSING_MS = 6000

/** The address of the pages, and a function that returns the text of a good answer. */
interface Site {
  readonly page: string
  readonly get: (url: string) => Promise<string | undefined>
}

function localSite({ computer }: TerminalUser, home: string): Site {
  return {
    page: `http://${parse(computer.read(`${home}/node.yaml`)).pages.listen}/`,
    get: (url) => fetch(url).then((answer) => (answer.ok ? answer.text() : undefined)),
  }
}

export class JourneyTown {
  /** The address of the voters' page. */
  readonly page: string
  readonly #person: TerminalUser
  readonly #get: Site['get']

  constructor(person: TerminalUser, home: string, site: Site = localSite(person, home)) {
    this.page = site.page
    this.#get = site.get
    this.#person = person
  }

  hasBlock(): Promise<void> {
    return until(
      'the network has a block',
      async () => (await this.#get(`${this.page}api/elections.json`)) !== undefined,
    )
  }

  /** Publishes {@link DRAFT} with other fields. */
  async drafts(fields: object = {}, clerk: Clerk = this.#person): Promise<void> {
    this.#person.computer.write('election.yaml', stringify({ ...DRAFT, ...fields }))
    await clerk.follows('elections', 'election draft', AGREE)
    this.#person.uses({ UUID: await clerk.sees(DRAFTED) })
  }

  /** Waits until the observers' page shows a status. */
  reaches(status: string, election = 'UUID'): Promise<void> {
    return until(`the election is ${status}`, async () => (await this.#read(election)).status === status)
  }

  /** Waits until key and roll are ready, and skips to the opening. */
  async opens(election = 'UUID'): Promise<void> {
    await this.reaches('frozen', election)
    this.#person.computer.skipTo(Date.parse((await this.#read(election)).opensAt))
    await this.reaches('open', election)
  }

  /** Skips to the closing. One jump would be a standstill, after which the count waits for the registrars. */
  async closes(election = 'UUID'): Promise<void> {
    const closing = Date.parse((await this.#read(election)).closesAt)
    await this.skipsTo(closing - BEFORE_CLOSING_MS)
    this.#person.computer.skipTo(closing)
    await until('the election closes', async () => (await this.#read(election)).status !== 'open')
  }

  /** Holds the clock at a time until the network has a block of that time. */
  async skipsTo(time: number): Promise<void> {
    const hold = (): void => this.#person.computer.skipTo(time)
    const holding = setInterval(hold, 1000)
    hold()
    await until('the network has a new block', async () => {
      const head = await this.#get(`${this.page}api/head.json`)
      return head !== undefined && Date.parse(JSON.parse(head).time) >= time
    }).finally(() => clearInterval(holding))
  }

  async #read(election: string): Promise<Record<'status' | 'opensAt' | 'closesAt', string>> {
    const answer = await this.#get(`${this.page}api/elections/${this.#person.fill(election)}.json`)
    return JSON.parse(answer ?? '{}')
  }
}
