/** What a node and `confine.ts` tell each other. */

/**
 * Why a process is not confined: its system is not Linux on x64 or arm64, the kernel has no Landlock, a filter
 * of system calls (systemd's or a container's) forbids Landlock, or another step has failed.
 * If it is `unproven`, the process runs in the sandbox, but the check did not meet a refusal everywhere.
 */
export const UNCONFINED_REASONS = ['other-system', 'no-landlock', 'filtered', 'failed', 'unproven'] as const

export interface Unconfined {
  readonly isConfined: false
  readonly reason: (typeof UNCONFINED_REASONS)[number]
  /** The system's name, the call that failed, or what the check could reach. */
  readonly detail: string
}

export type Confinement = { readonly isConfined: true } | Unconfined

export interface SandboxPlan {
  /** The arguments of Node.js that start the program. */
  readonly command: readonly string[]
  /** The files and folders that the program may read, besides those of Node.js and the system. */
  readonly readable: readonly string[]
  /** The TCP ports to which the program may connect. Before Linux 6.7, one port allows all. It may always listen. */
  readonly outgoingPorts: readonly number[]
  /** By how much its priority is lower than the node's. */
  readonly niceness: number
  /** Paths that exist, and that the program must not be able to open. */
  readonly secrets: readonly string[]
  readonly parentPid: number
}

/** The environment variable that has the plan as JSON. */
export const PLAN_VARIABLE = 'PSEPHOS_SANDBOX'
/** The pipe for the report, which is a `Confinement` as JSON. It closes before the program loads. */
export const REPORT_FD = 3
