/** Runs programs to their end. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

export interface WanCommandResult {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

const OUTPUT_BYTES_MAX = 64 * 1024 * 1024

/** Resolves to the outcome also if the program fails or takes too long. */
export async function run(
  [program = '', ...args]: readonly string[],
  timeoutMs: number = 600_000,
): Promise<WanCommandResult> {
  try {
    const limits = { timeout: timeoutMs, maxBuffer: OUTPUT_BYTES_MAX }
    return { code: 0, ...(await promisify(execFile)(program, args, limits)) }
  } catch (error) {
    const { code, stdout = '', stderr = String(error) } = error as Partial<WanCommandResult>
    return { code: typeof code === 'number' ? code : 1, stdout, stderr }
  }
}

/** Like {@link run}, but rejects if the program fails. Returns what it printed. */
export async function runWell(command: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await run(command)
  if (code !== 0) throw new Error(`${command.join(' ')}: ${stderr.trim() || stdout.trim()}`)
  return stdout
}
