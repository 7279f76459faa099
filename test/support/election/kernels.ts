/** Loads every build of the kernel that runs on this machine. */
import { strict as assert } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { GroupArithmetic } from '../../../core/crypto/arithmetic.ts'
import { KERNEL_KINDS } from '../../../core/crypto/kernel/kinds.ts'
import { createKernel } from '../../../core/crypto/kernel/select-build.ts'
import { loadWideKernel, type WideKernel } from '../../../core/crypto/kernel/wide-kernel.ts'
import { compileWideKernel, type WideBuild } from '../../../scripts/build/wide-kernel.ts'
import { has, type MachineRequirement, reportSkipped } from '../programs/needs.ts'
import { lockDirectory } from '../releases/make-once.ts'
import { ROOT } from '../source/source-files.ts'

export const WIDE_COMPILER: MachineRequirement = {
  name: 'Linux on x64 and GCC 12 or newer, to compile the wide kernel',
  isMet: process.platform === 'linux' && process.arch === 'x64' && compilerVersion() >= 12,
}

/** Returns the major version of the C compiler; 0 if there is none. */
function compilerVersion(): number {
  return Number.parseInt(spawnSync('cc', ['-dumpversion'], { encoding: 'utf8' }).stdout || '0', 10)
}

/** Whether Linux says that the processor has all these instructions. */
export function hasInstructions(...names: readonly string[]): boolean {
  const flags = readFileSync('/proc/cpuinfo', 'utf8').split(/\s/)
  return names.every((name) => flags.includes(name))
}

/**
 * Warnings are errors, and the portable build traps on undefined behaviour, such as an index beyond an array.
 */
const STRICT = ['-Werror']
const CHECKED = [...STRICT, '-fsanitize=undefined', '-fsanitize-undefined-trap-on-error']

async function aWideKernel(build: WideBuild): Promise<WideKernel> {
  // Several test files start at once, and a compilation takes seconds.
  const unlock = lockDirectory(join(ROOT, '.cache', `wide-kernel-${build}`))
  const file = await compileWideKernel(build, build === 'PORTABLE' ? CHECKED : STRICT).finally(unlock)
  const wide = loadWideKernel(file)
  assert.ok(wide !== undefined, 'the wide kernel runs here')
  return wide
}

const REAL_BUILDS = [
  { name: 'AVX-512 wide', build: 'AVX512', instructions: ['avx512ifma'] },
  { name: 'AVX2 wide', build: 'AVX2', instructions: ['avx2', 'fma'] },
] as const

/**
 * Returns the wide builds by their names: the portable one, and each real one whose instructions the
 * processor has. The others are named on stderr. Without a compiler there are none.
 */
export async function wideKernels(): Promise<ReadonlyMap<string, WideKernel>> {
  if (!has(WIDE_COMPILER)) return new Map()
  const kernels = new Map<string, WideKernel>()
  for (const { name, build, instructions } of REAL_BUILDS)
    if (hasInstructions(...instructions)) kernels.set(name, await aWideKernel(build))
    else reportSkipped(`a processor with ${instructions.join(' and ')}, to run the ${name} kernel`)
  return kernels.set('portable wide', await aWideKernel('PORTABLE'))
}

/** Returns a new arithmetic for each build, by name. The first is the fastest WebAssembly build. */
export async function everyKernel(): Promise<ReadonlyMap<string, GroupArithmetic>> {
  const builds = [...KERNEL_KINDS.map((kind) => [kind, kind] as const), ...(await wideKernels())]
  return new Map(
    builds.map(([name, build]) => {
      const kernel = createKernel(build)
      assert.ok(kernel !== undefined, `this engine runs the ${name} kernel`)
      return [name, kernel]
    }),
  )
}
