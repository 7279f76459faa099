/**
 * A colleague of a journey's person, who does the steps that another journey types. The colleague's commands
 * and nodes run in the test's process, because the start of a process costs more than most commands do.
 * This is the only way in which a journey reaches the source.
 */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { cpSync, lchownSync, lstatSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { withSkippingClock } from '../basics/shifted-clock.ts'
import type { DeskBrowser } from '../desk/desk.ts'
import { type CommandRun, runCommand } from '../processes/command-line.ts'
import { reservePorts } from '../processes/ports.ts'
import { HERE, type NodeProcess, startNode } from '../processes/processes.ts'
import type { Traces } from '../storage/traces.ts'
import { withComputer } from './computer.ts'
import { TerminalUser } from './person.ts'
import { type ExpectedText, findText, type PromptReply } from './terminal.ts'
import { JourneyTown } from './town.ts'

/** Calls `use` with a person at a new computer, and a colleague who shares its files and its clock. */
export function withColleagues(
  test: Mocha.Context,
  use: (person: TerminalUser, colleague: Colleague) => Promise<void>,
): Promise<void> {
  return withComputer(test, (computer) =>
    withSkippingClock(async (skipHere) => {
      const skipTo = (time: number): void => {
        computer.skipTo(time)
        skipHere(time)
      }
      const person = new TerminalUser({ ...computer, skipTo }, await computer.terminal())
      const colleague = new Colleague(person)
      await use(person, colleague).finally(() => colleague.stopNodes())
    }),
  )
}

export class Colleague {
  readonly #person: TerminalUser
  readonly #nodes: NodeProcess[] = []
  #output = ''

  constructor(person: TerminalUser) {
    this.#person = person
  }

  /**
   * Runs one command of psephos that must succeed, and returns its output. Gives the replies in their order,
   * and then says yes. The command must not change a home, because root would do that as the home's owner.
   * It cannot open a key that the person has encrypted (`cheap-scrypt.mjs`).
   */
  async runs(command: string, ...replies: readonly PromptReply[]): Promise<string> {
    assert.equal((await this.#run(command, replies)).exitCode, 0, `${command}\n${this.#output}`)
    return this.#output
  }

  follows(guide: string, words: string, ...replies: readonly PromptReply[]): Promise<string> {
    return this.runs(this.#person.looksUp(guide, words), ...replies)
  }

  /** Runs a command that must end with exit code 1 and this text. */
  async isRefused(command: string, text: ExpectedText): Promise<void> {
    assert.equal((await this.#run(command, [])).exitCode, 1, `${command}\n${this.#output}`)
    await this.sees(text)
  }

  /** Expects a text in the last command's output, and returns its last group. */
  async sees(text: ExpectedText): Promise<string> {
    return findText(text, this.#output)?.at(-1) ?? assert.fail(`expected "${text}"\n${this.#output}`)
  }

  /** Starts a network. The person uses its first node in place of each home that the guides name. */
  async startsTown({ folder = 'town', validators = 1, registrars = 1 } = {}): Promise<JourneyTown> {
    const person = this.#person
    const options = `--validators ${validators} --registrars ${registrars} --pages`
    await this.runs(
      `psephos testnet "${folder}" ${options} --base-port ${await reservePorts(3 * validators)}`,
    )
    for (let node = 1; node <= validators; node++) {
      // A node runs as the owner of its home, so it gets a copy that belongs to this process.
      const copy = join(person.computer.home, '..', `node-${node}`)
      cpSync(join(person.computer.home, folder, `node-${node}`), copy, { recursive: true })
      this.#nodes.push(await startNode(copy, [], HERE))
    }

    const home = `"${folder}/node-1"`
    const town = new JourneyTown(person, `${folder}/node-1`)
    person.uses({ DIR: home, './town/node-1': home, './town/node-2': home, 'PEER PEER': town.page })
    for (const file of ['administrator.key', 'registrar-1.key', 'registrar-2.key', 'genesis.json'])
      person.uses({ [`town/${file}`]: `"${folder}/${file}"` })
    await person.runs(`cp -p "${folder}"/*.key "${folder}"/genesis.json .`)
    await town.hasBlock()
    return town
  }

  /** Saves a candidate's portrait. Like the next two methods, it loads its helper late, because few journeys need it. */
  async drawsPortrait(path: string, seed: number): Promise<void> {
    this.#person.computer.write(path, (await import('../ledger/appearance.ts')).aPortrait(seed))
  }

  /** Opens a running desk at the address that it has printed. */
  async opensDesk(address: string): Promise<DeskBrowser> {
    return (await import('../desk/desk.ts')).aBrowser(address)
  }

  /** Returns the names of the traces that any file in a folder has, also after decompression. */
  async searches(folder: string, traces: Traces): Promise<readonly string[]> {
    const { findTracesInFolder } = await import('../storage/traces.ts')
    const found = await findTracesInFolder(join(this.#person.computer.home, folder), traces)
    return [...traces.keys()].filter((name) => found.some((line) => line.endsWith(name)))
  }

  async stopNodes(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.stop()))
  }

  async #run(command: string, replies: readonly PromptReply[]): Promise<CommandRun> {
    const { computer } = this.#person
    const [line = '', outputFile] = this.#person.fill(command).split(' > ')
    const words = await splitWords(line, computer.home)
    const left = [...replies]
    const terminal = { ask: async () => left.shift()?.[1] ?? 'yes' }

    const before = process.cwd()
    process.chdir(computer.home)
    const run = await runCommand(words, '', terminal).finally(() => process.chdir(before))
    this.#output = run.stdout + run.stderr
    if (outputFile !== undefined) computer.write(outputFile, run.stdout)
    giveToOwner(computer.home)
    return run
  }
}

/** Returns the arguments that bash gives to psephos for a command line. */
async function splitWords(line: string, cwd: string): Promise<readonly string[]> {
  const script = String.raw`psephos() { printf '%s\0' "$@"; }; ${line}`
  const { stdout } = await promisify(execFile)('bash', ['--norc', '-c', script], { cwd })
  return stdout.split('\0').slice(0, -1)
}

/** Gives root's files in a folder to the owner of the folder. */
function giveToOwner(folder: string): void {
  const { uid, gid } = statSync(folder)
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name)
    if (lstatSync(path, { throwIfNoEntry: false })?.uid === 0) lchownSync(path, uid, gid)
  }
}
