/** Defines `MachineTime`, the port through which a node learns about its machine's clock, and asks systemd. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { NTP_QUERY_TIMEOUT_MS } from '../limits.ts'

/** `pending`: an NTP service runs, but has not set the clock. `unknown`: none runs, or the system is mute. */
export type NtpState = 'synchronised' | 'pending' | 'unknown'

/** None of these functions rejects. */
export interface MachineTime {
  fetchNtpState(): Promise<NtpState>
  /** Loads what the wall clock showed when the operator last ran `psephos confirm-clock`. */
  loadConfirmation(): Promise<number | undefined>
  /** The time since the boot, which includes sleep. Without it, the machine has just booted and never sleeps. */
  readonly uptimeMs?: () => number
}

/** Whether systemd has started this machine (see sd_booted). */
export function hasSystemd(): boolean {
  return existsSync('/run/systemd/system')
}

/** Asks `timedatectl`, because Node.js cannot call adjtimex(2), and the unit's `ProtectClock` forbids it. */
export async function fetchNtpState(): Promise<NtpState> {
  if (!hasSystemd()) return 'unknown'
  const output = await new Promise<string>((resolve) => {
    execFile('timedatectl', ['show'], { timeout: NTP_QUERY_TIMEOUT_MS }, (_, stdout) => resolve(stdout))
  }).catch(() => '')
  return parseNtpState(output)
}

/** Interprets the output of `timedatectl show`. In a container no service runs, but the host's may. */
export function parseNtpState(output: string): NtpState {
  if (/^NTPSynchronized=yes$/m.test(output)) return 'synchronised'
  return /^NTP=yes$/m.test(output) ? 'pending' : 'unknown'
}
