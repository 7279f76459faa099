/**
 * Compiles the arithmetic kernel (`core/crypto/kernel/assembly`) from AssemblyScript to WebAssembly in three
 * variants: without SIMD (128-bit vectors), with SIMD, and with fused multiply-add. Also compiles the
 * separate kernel for secret values, which requires SIMD.
 *
 * `npm run build:kernel` writes `binaries.json` and `secrets.json` in `core/crypto/kernel`. Both files are in
 * the repository, so that psephos runs without the compiler. A test checks that they match their source.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { KERNEL_KINDS, type KernelKind } from '../core/crypto/kernel/kinds.ts'

const ROOT = join(import.meta.dirname, '..')
const OPTIONS = [
  // No allocator and no garbage collector, because the caller manages the memory.
  '--runtime',
  'stub',
  '--use',
  'abort=',
  '--noAssert',
  '--initialMemory',
  '16',
  '--disableWarning',
  '201',
  '--disable',
  'mutable-globals',
]

/**
 * The optimisation level for tests of the kernel's source. It compiles three times as fast as `-O3`, but the
 * binary runs more slowly.
 */
export const HARDLY_OPTIMISED = '-O1'

/** The entry file of the kernel for secrets. */
export const SECRETS_ENTRY = 'secret/index.ts'

const FEATURES: Readonly<Record<KernelKind, readonly string[]>> = {
  fused: ['--enable', 'simd', '--enable', 'relaxed-simd'],
  simd: ['--enable', 'simd'],
  scalar: ['--disable', 'simd'],
}

/** Compiles one variant of the kernel from the file `entry`. `more` holds extra compiler options. */
export async function compileKernel(
  kind: KernelKind,
  more: readonly string[] = [],
  entry = 'index.ts',
): Promise<Uint8Array<ArrayBuffer>> {
  const isQuick = more.includes(HARDLY_OPTIMISED)
  const directory = await mkdtemp(join(tmpdir(), 'psephos-kernel-'))
  try {
    const file = join(directory, 'kernel.wasm')
    await compile([
      `core/crypto/kernel/assembly/${entry}`,
      ...OPTIONS,
      ...(isQuick ? [] : ['-O3']),
      // `--converge` repeats all optimisation passes until the code stops shrinking. It is omitted with
      // `--runPasses`, because the repetition never ends if a pass adds instructions.
      ...(isQuick || more.includes('--runPasses') ? [] : ['--converge']),
      // The kernel for secrets is optimised for size, because every voter's browser loads it. This makes the
      // kernel a quarter smaller and no slower.
      ...(entry === SECRETS_ENTRY ? ['--shrinkLevel', '1'] : []),
      ...more,
      ...FEATURES[kind],
      '--outFile',
      file,
    ])
    return new Uint8Array(await readFile(file))
  } finally {
    await rm(directory, { recursive: true, force: true })
  }
}

/** The message that `kernel-compiler.js` sends when a compilation has ended. */
interface Compiled {
  readonly number: number
  /** The compiler's error message. Undefined if the compilation succeeded. */
  readonly fault?: string
}

let compiler: ChildProcess | undefined
let compilations = 0

/** Runs the compiler with these arguments. */
function compile(words: readonly string[]): Promise<void> {
  compiler ??= startCompiler()
  const process = compiler
  const number = ++compilations
  process.channel?.ref()
  return new Promise((resolve, reject) => {
    const end = (fault?: string): void => {
      process.off('message', onMessage).off('exit', onExit)
      // Let this program exit if no compilation is pending.
      if (process.listenerCount('message') === 0) process.channel?.unref()
      if (fault === undefined) resolve()
      else reject(new Error(fault))
    }
    const onMessage = (compiled: unknown): void => {
      const { number: done, fault } = compiled as Compiled
      if (done === number) end(fault)
    }
    const onExit = (): void => end(`the compiler ended during asc ${words.join(' ')}`)
    process.on('message', onMessage).on('exit', onExit).send({ number, words })
  })
}

function startCompiler(): ChildProcess {
  const started = fork(join(ROOT, 'scripts/kernel-compiler.js'), { cwd: ROOT, execArgv: [] })
  started.unref()
  return started.once('exit', () => {
    compiler = undefined
  })
}

/**
 * Compiles the kernels, and returns the contents of `binaries.json` and `secrets.json`, keyed by file name.
 */
export async function kernelBinaries(): Promise<Readonly<Record<string, string>>> {
  return {
    'binaries.json': await binariesOf(KERNEL_KINDS),
    'secrets.json': await binariesOf(['simd'], SECRETS_ENTRY),
  }
}

async function binariesOf(kinds: readonly KernelKind[], entry?: string): Promise<string> {
  const binaries = await Promise.all(
    kinds.map(async (kind) => {
      const text = Buffer.from(await compileKernel(kind, [], entry)).toString('base64')
      return [kind, text.replace(/=+$/, '')] as const
    }),
  )
  return `${JSON.stringify(Object.fromEntries(binaries), null, 2)}\n`
}

if (process.argv[1] !== undefined && import.meta.url === pathToFileURL(process.argv[1]).href)
  for (const [name, text] of Object.entries(await kernelBinaries()))
    await writeFile(join(ROOT, 'core/crypto/kernel', name), text)
