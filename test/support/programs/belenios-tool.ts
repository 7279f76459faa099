/**
 * Runs the official `belenios-tool` in a temporary directory.
 *
 * The tool is searched in BELENIOS_TOOL, then on PATH, then in /opt/belenios/bin. A suite that needs it calls
 * {@link requireBeleniosTool} in a `before` hook. If the tool is missing, the suite is skipped and stderr
 * says so. If PSEPHOS_REQUIRE_INTEROP=1 is set, as in CI, the suite fails instead.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'

/** The path of the executable; undefined if it is missing. */
export const beleniosTool: string | undefined = findTool()

/**
 * For `before(function () { requireBeleniosTool(this) })`: skips the suite and warns on stderr if the tool is
 * missing.
 */
export function requireBeleniosTool(context: Mocha.Context): void {
  if (beleniosTool !== undefined) return
  if (process.env.PSEPHOS_REQUIRE_INTEROP === '1') {
    throw new Error('belenios-tool was not found, and PSEPHOS_REQUIRE_INTEROP=1 forbids skipping')
  }
  process.stderr.write(
    '\n*** SKIPPED: belenios-tool was not found (BELENIOS_TOOL, PATH, /opt/belenios/bin).\n' +
      '*** The interoperability tests did NOT run.\n\n',
  )
  context.skip()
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
    const result: SpawnSyncReturns<string> = spawnSync(beleniosTool ?? 'belenios-tool', args, {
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

function findTool(): string | undefined {
  const named = process.env.BELENIOS_TOOL
  if (named !== undefined && named !== '') return named
  const directories = (process.env.PATH ?? '').split(delimiter).filter((directory) => directory !== '')
  return [...directories, '/opt/belenios/bin']
    .map((directory) => join(directory, 'belenios-tool'))
    .find(existsSync)
}
