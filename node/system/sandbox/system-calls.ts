/**
 * Makes system calls of Linux, on x64 and arm64. The numbers are those of `asm/unistd_64.h` and
 * `asm-generic/unistd.h`.
 */
import { getSystemErrorName } from 'node:util'
import { loadFfi } from '../ffi.ts'

/** A call's number on x64, and on arm64 if it exists there. */
export type CallNumbers = readonly [x64: number, arm64?: number]

export const SYSTEM_CALLS = {
  capget: [125, 90],
  capset: [126, 91],
  fcntl: [72, 25],
  prctl: [157, 167],
  landlock_create_ruleset: [444, 444],
  landlock_add_rule: [445, 445],
  landlock_restrict_self: [446, 446],
} as const

/** Returns the call's result. Throws an error whose `code` is the name of `errno`, and whose `syscall` is `name`. */
export type SystemCall = (name: keyof typeof SYSTEM_CALLS, ...values: (number | Uint8Array)[]) => number

export function numberOfCall([x64, arm64]: CallNumbers): number | undefined {
  return process.arch === 'x64' ? x64 : arm64
}

export function bindSystemCalls(): SystemCall {
  const { dlopen, getInt32 } = loadFfi()
  const { functions } = dlopen(null, {
    syscall: { arguments: ['i64', 'ptr', 'ptr', 'ptr', 'ptr', 'ptr'], return: 'i64' },
    __errno_location: { arguments: [], return: 'ptr' },
  })
  const errno = functions.__errno_location()

  return (name, ...values) => {
    const [a = 0n, b = 0n, c = 0n, d = 0n, e = 0n] = values.map((value) =>
      typeof value === 'number' ? BigInt(value) : value,
    )
    const result = functions.syscall(BigInt(numberOfCall(SYSTEM_CALLS[name]) ?? -1), a, b, c, d, e)
    if (result >= 0n) return Number(result)

    const code = getSystemErrorName(-getInt32(errno))
    throw Object.assign(new Error(`${name}: ${code}`), { code, syscall: name })
  }
}
