/**
 * A directory in which one release of psephos runs commands and daemons. An observer sees everything they
 * answer.
 */
import { strict as assert } from 'node:assert'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ElectionStatus } from '../../../core/ledger/record/status.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'
import {
  HERE,
  MAIN,
  type NodeProcess,
  psephosJson,
  startProcess,
  until,
} from '../../support/processes/processes.ts'

/** Gets the name of a command or a route, and its answer: an object for JSON, otherwise the text. */
export type StageObserver = (name: string, answer: unknown) => void

interface Result {
  readonly result: readonly (readonly unknown[])[]
  readonly counts?: readonly { readonly winners: readonly string[] }[]
}

/** What `election show` prints, as far as these tests read it. */
interface Shown {
  readonly phase: string
  readonly status: string
  readonly ceremony?: { readonly step: string }
}

export class ReleaseStage {
  readonly directory: string
  readonly program: string
  readonly #observe: StageObserver
  #running: NodeProcess[] = []

  constructor(directory: string, program: string, observe: StageObserver = () => {}) {
    this.directory = directory
    this.program = program
    this.#observe = observe
  }

  /** Returns the stage of a folder, which can have a town of its own. The two stages stop together. */
  within(folder: string): ReleaseStage {
    mkdirSync(this.path(folder), { recursive: true })
    const inner = new ReleaseStage(this.path(folder), this.program, this.#observe)
    inner.#running = this.#running
    return inner
  }

  path(name: string): string {
    return join(this.directory, name)
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8')
  }

  /** Writes a text, or an object as JSON. */
  write(name: string, content: string | object): void {
    const text = typeof content === 'string' ? content : JSON.stringify(content)
    writeFileSync(this.path(name), text, { mode: 0o600 })
  }

  /** Splits a command line, in which `./` begins the paths of the directory, and quotes join words. */
  words(line: string): readonly string[] {
    return (line.match(/"[^"]*"|\S+/g) ?? []).map((word) =>
      word.replace(/^"(.*)"$/, '$1').replace(/^\.\//, `${this.directory}/`),
    )
  }

  /**
   * Runs a command, and returns its JSON. Commands of this checkout run in the process of the test. `variant`
   * tells the observer of answers that have other fields, such as those about another kind of election.
   */
  async run<T>(line: string, variant?: string): Promise<T> {
    const options = this.program === MAIN ? {} : { program: this.program, limitMs: MAX_WAIT_MS }
    const printed = await psephosJson<T>(this.words(line), options)
    this.#observe(variant === undefined ? nameOf(line) : `${nameOf(line)}: ${variant}`, printed)
    return printed
  }

  /** Starts a command that runs until {@link stop}. */
  async start(line: string): Promise<NodeProcess> {
    const started = await startProcess(line, this.words(line), this.program === MAIN ? HERE : this.program)
    this.#running.push(started)
    this.#observe(nameOf(line), JSON.parse(started.ready))
    return started
  }

  /** Stops all processes, in the reverse order of starting. */
  async stop(): Promise<void> {
    for (const one of this.#running.splice(0).reverse()) await one.stop()
  }

  /** Ends all processes with SIGKILL. Those of this checkout stop in order, because they run in the test's. */
  async kill(): Promise<void> {
    await Promise.all(this.#running.splice(0).map((one) => one.kill()))
  }

  /** Requests an address, which must answer with this status. Returns the text. */
  async get(name: string, address: string, status = 200, request: RequestInit = {}): Promise<string> {
    const answer = await fetch(address, { redirect: 'manual', ...request })
    const text = await answer.text()
    assert.equal(answer.status, status, `${address}: ${text}`)
    this.#observe(name, answer.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text)
    return text
  }

  /** Returns the votes for each question with choices or lists, and then the winners of each ranking. */
  async outcome(network: string, uuid: string, variant?: string): Promise<readonly (readonly unknown[])[]> {
    const { result, counts = [] } = await this.run<Result>(`election result ${uuid} ${network}`, variant)
    const sums = result.slice(0, result.length - counts.length).map((votes) => votes.flat().map(Number))
    return [...sums, ...counts.map(({ winners }) => winners)]
  }

  /** Waits until the trustees have made the key of an election, or until it has a phase or status. */
  async reach(network: string, goal: 'key' | ElectionStatus, ...uuids: readonly string[]): Promise<void> {
    for (const uuid of uuids) {
      const isThere = async (): Promise<true | undefined> => {
        const shown = await psephosJson<Shown>(this.words(`election show ${uuid} ${network}`))
        assert.notEqual(shown.phase, 'abandoned', JSON.stringify(shown))
        return (
          (goal === 'key' ? shown.ceremony?.step === 'done' : [shown.phase, shown.status].includes(goal)) ||
          undefined
        )
      }
      // Each look makes a new client and a new connection.
      await until(`${uuid} reaches "${goal}"`, isThere, MAX_WAIT_MS, 1500)
    }
  }
}

/** The words of a command before its first argument or option. */
function nameOf(line: string): string {
  return /^[a-z]+(?: [a-z][a-z-]*(?= |$))*/.exec(line)?.[0] ?? line
}
