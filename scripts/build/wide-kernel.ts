/**
 * Compiles the wide kernel, an optional addon with AVX-512 arithmetic (`core/crypto/kernel/wide`). It needs
 * the system's C compiler to be GCC 12 or newer.
 */
import { execFile } from 'node:child_process'
import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { WIDE_KERNEL_FILE } from '../../core/crypto/kernel/wide-kernel.ts'
import { ROOT } from './settings.ts'

const execute = promisify(execFile)
const SOURCES = join(ROOT, 'core/crypto/kernel/wide')
/**
 * The source file that checks whether the processor has AVX-512. This file must therefore be compiled without
 * AVX-512 instructions.
 */
const BINDING = 'binding.c'
const INSTRUCTIONS = ['-mavx512f', '-mavx512dq', '-mavx512ifma']
const OPTIONS = [
  '-std=gnu11',
  '-O2',
  '-fPIC',
  '-fvisibility=hidden',
  '-fstack-protector-strong',
  // Silence the warning about the calling convention of vectors (`psabi`), because vectors are passed only to
  // functions of the same file.
  '-Wall',
  '-Wextra',
  '-Wno-psabi',
  `-I${join(ROOT, 'node_modules/node-api-headers/include')}`,
]

/**
 * Compiles the addon to `file`. The portable variant is for tests: it is slow, but runs on every processor.
 * `more` holds extra compiler options.
 */
export async function compileWideKernel(
  file: string,
  isPortable = false,
  more: readonly string[] = [],
): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-wide-'))
  try {
    const cc = (...words: readonly string[]) =>
      execute('cc', [...OPTIONS, ...more, ...words], { cwd: SOURCES })
    const binding = join(directory, 'binding.o')
    const others = (await readdir(SOURCES)).filter((name) => name.endsWith('.c') && name !== BINDING).sort()
    await cc(...(isPortable ? ['-DPORTABLE'] : []), '-c', BINDING, '-o', binding)
    await cc(...(isPortable ? [] : INSTRUCTIONS), '-shared', ...others, binding, '-o', file)
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** Builds the wide kernel into `directory` on Linux for x64. If that fails, prints a warning and goes on. */
export async function buildWideKernel(directory: string): Promise<void> {
  if (process.platform !== 'linux' || process.arch !== 'x64') return
  await compileWideKernel(join(directory, WIDE_KERNEL_FILE)).catch(({ message }: Error) => {
    const reason = /error: .*/.exec(message)?.[0] ?? 'there is no C compiler'
    console.error(
      `The wide kernel was not built (${reason}). psephos works without it, but verifies ballots ` +
        'more slowly on processors with AVX-512. To get it, install GCC 12 or newer and build again.',
    )
  })
}
