/**
 * Runs the official `belenios-tool` in a temporary directory.
 * The tool is searched in BELENIOS_TOOL, then on PATH, then in /opt/belenios/bin.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findProgram, type MachineRequirement, skipWithout } from './needs.ts'

/** The path of the executable; undefined if it is missing. */
export const beleniosTool: string | undefined =
  process.env.BELENIOS_TOOL || findProgram('belenios-tool', '/opt/belenios/bin')

export const BELENIOS_TOOL: MachineRequirement = {
  name: 'belenios-tool, which scripts/install-belenios-tool installs',
  isMet: beleniosTool !== undefined,
}

/** Skips a test, or the suite of a `before` hook, if the tool is missing. */
export function requireBeleniosTool(context: Mocha.Context): void {
  skipWithout(context, BELENIOS_TOOL)
}

let running = beleniosTool

/**
 * Makes the tests of a suite run release 3.0 of the tool. `BELENIOS_TOOL_3_0` names it, if the usual tool is newer.
 */
export function useToolRelease30(): void {
  before(() => {
    running = process.env.BELENIOS_TOOL_3_0 || beleniosTool
  })
  after(() => {
    running = beleniosTool
  })
}

/** Whether the tool is of this release or a later one. */
export function isToolAtLeast(major: number, minor: number): boolean {
  const version = inToolDirectory((directory) => directory.must(['--version']))
  const [ownMajor = 0, ownMinor = 0] = version.match(/\d+/g)!.map(Number)
  return ownMajor > major || (ownMajor === major && ownMinor >= minor)
}

/** The outcome of a run of the tool. */
export interface ToolRun {
  /** Whether the exit status was 0. */
  readonly ok: boolean
  readonly stdout: string
  readonly stderr: string
}

/** A directory in which the tool runs, with functions to write and read its files. */
export interface ToolDirectory {
  readonly path: string
  /** Runs the tool in the directory. Does not throw if the tool refuses. */
  run(args: readonly string[], input?: string): ToolRun
  /**
   * Runs the tool in the directory and returns its standard output. If it refuses, throws an error with its
   * standard error.
   */
  must(args: readonly string[], input?: string): string
  write(name: string, content: string | Uint8Array): string
  read(name: string): string
  readBytes(name: string): Uint8Array
  /** Names of the files, sorted. */
  list(): readonly string[]
}

/** Calls `use` with a new directory, and always removes it afterwards. */
export function inToolDirectory<T>(use: (directory: ToolDirectory) => T): T {
  const path = mkdtempSync(join(tmpdir(), 'psephos-belenios-'))
  try {
    return use(toolDirectory(path))
  } finally {
    rmSync(path, { recursive: true, force: true })
  }
}

function toolDirectory(path: string): ToolDirectory {
  const run = (args: readonly string[], input = ''): ToolRun => {
    const result: SpawnSyncReturns<string> = spawnSync(running ?? 'belenios-tool', args, {
      cwd: path,
      input,
      encoding: 'utf8',
      env: { ...process.env, BELENIOS_USE_URANDOM: '1' },
      maxBuffer: 256 * 1024 * 1024,
    })
    if (result.error !== undefined) throw result.error
    return { ok: result.status === 0, stdout: result.stdout, stderr: result.stderr }
  }
  return {
    path,
    run,
    must: (args, input) => {
      const result = run(args, input)
      if (!result.ok) throw new Error(`belenios-tool ${args.join(' ')}: ${result.stderr.trim()}`)
      return result.stdout
    },
    write: (name, content) => {
      writeFileSync(join(path, name), content)
      return join(path, name)
    },
    read: (name) => readFileSync(join(path, name), 'utf8'),
    readBytes: (name) => new Uint8Array(readFileSync(join(path, name))),
    list: () => readdirSync(path).sort(),
  }
}
