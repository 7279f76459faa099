/**
 * Compiles the wide kernel, an optional addon with vector arithmetic (`core/crypto/kernel/wide`). It needs
 * the system's C compiler to be GCC 12 or newer.
 *
 * A file built on Debian 12 needs glibc 2.34.
 */
import { execFile, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, mkdtemp, readdir, readFile, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { WIDE_KERNEL_FILE } from '../../core/crypto/kernel/wide-kernel.ts'
import { ROOT } from './settings.ts'

const execute = promisify(execFile)
const HEADERS = join(ROOT, 'node_modules/node-api-headers')
const SOURCES = join(ROOT, 'core/crypto/kernel/wide')
/**
 * The compiler's options for each build. The portable build is for tests: it is slow, but runs everywhere.
 */
const BUILDS = {
  AVX512: ['-mavx512f', '-mavx512dq', '-mavx512ifma'],
  // Without `-fno-tree-ter`, GCC delays additions, and their operands do not fit into the 16 registers.
  // `-fno-tree-reassoc` keeps the order of the additions for the same reason.
  AVX2: ['-mavx2', '-mfma', '-fno-tree-ter', '-fno-tree-reassoc', '-DWITH_AVX2'],
  PORTABLE: [],
} as const
export type WideBuild = keyof typeof BUILDS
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
  `-I${join(HEADERS, 'include')}`,
]

/**
 * Compiles the addon to `file`. It chooses the fastest build for the processor that loads it, unless a test
 * names the `only` build. `more` holds extra compiler options.
 */
async function compile(file: string, only?: WideBuild, more: readonly string[] = []): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'psephos-wide-'))
  try {
    const cc = (...words: readonly string[]) =>
      execute('cc', [...OPTIONS, ...more, ...words], { cwd: SOURCES })
    const builds: readonly WideBuild[] = only === undefined ? ['AVX512', 'AVX2'] : [only]
    const objectOf = (build: WideBuild): string => join(directory, `${build}.o`)
    for (const build of builds)
      await cc(...BUILDS[build], `-DBUILD=${build}`, '-c', 'build.c', '-o', objectOf(build))
    const choice = only === undefined ? [] : [`-DONLY=${only}`]
    await cc(...choice, '-shared', 'binding.c', ...builds.map(objectOf), '-o', file)
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** Returns the name and version of the C compiler, or an empty text if there is none. */
export function compilerVersion(): string {
  return spawnSync('cc', ['--version'], { encoding: 'utf8' }).stdout ?? ''
}

/**
 * Returns the path of a compiled kernel in `.cache`. Compiles it if the sources or the compiler have changed.
 */
export async function compileWideKernel(only?: WideBuild, more: readonly string[] = []): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify([compilerVersion(), only, more]))
  const sources = (await readdir(SOURCES)).sort().map((name) => join(SOURCES, name))
  for (const path of [...sources, join(HEADERS, 'package.json'), import.meta.filename])
    hash.update(await readFile(path))
  const file = join(ROOT, '.cache', `wide-kernel-${hash.digest('hex')}.node`)
  if (existsSync(file)) return file
  await mkdir(join(ROOT, '.cache'), { recursive: true })
  await compile(`${file}.${process.pid}`, only, more)
  await rename(`${file}.${process.pid}`, file)
  return file
}

/** Builds the wide kernel into `directory` on Linux for x64. If that fails, prints a warning and goes on. */
export async function buildWideKernel(directory: string): Promise<void> {
  if (process.platform !== 'linux' || process.arch !== 'x64') return
  const file = await compileWideKernel().catch(({ message }: Error) => {
    const reason = /error: .*/.exec(message)?.[0] ?? 'there is no C compiler'
    console.error(
      `The wide kernel was not built (${reason}). psephos works without it, but verifies ballots ` +
        'more slowly. To get it, install GCC 12 or newer and build again.',
    )
  })
  if (file) await copyFile(file, join(directory, WIDE_KERNEL_FILE))
}
