/**
 * Builds and runs container images with `buildah`, in a store of their own. The base image is made of this
 * machine's programs, so no image is downloaded.
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_BUILD_MS } from '../basics/max-wait.ts'
import { findProgram } from './needs.ts'

/** Runs a command of `buildah`, and returns what it prints. Throws if it fails. */
export type Buildah = ((...words: readonly string[]) => string) & { readonly command: readonly string[] }

/** The programs that the Dockerfile and the Helm chart use, apart from npm. Without a C compiler, the wide kernel is not built. */
const PROGRAMS = ['node', 'sh', 'env', 'chmod', 'ln', 'install', 'cat', 'date', 'grep', 'sleep']
/** Where the base image's npm keeps packages. */
const CACHE = '/root/.npm'

const outputOf = (program: string, ...words: readonly string[]): string =>
  execFileSync(program, words, { encoding: 'utf8', stdio: 'pipe', timeout: MAX_BUILD_MS }).trim()

function copyPrograms(root: string): void {
  for (const name of PROGRAMS) {
    const program = findProgram(name)!
    cpSync(realpathSync(program), join(root, 'usr/bin', name))
    const linked = outputOf('ldd', program).match(/\/\S+/g) ?? []
    // The build's minifier also needs this part of the C library.
    const timers = linked.map((library) => library.replace('/libc.so.6', '/librt.so.1'))
    for (const library of new Set([...linked, ...timers])) cpSync(realpathSync(library), join(root, library))
  }
  cpSync(join(realpathSync(findProgram('npm')!), '../..'), join(root, 'usr/lib/npm'), { recursive: true })
  symlinkSync('../lib/npm/bin/npm-cli.js', join(root, 'usr/bin/npm'))
  symlinkSync('usr/bin', join(root, 'bin'))
}

/** Adds the folders and users of the official image of Node.js. */
function addUsers(root: string): void {
  for (const folder of ['etc', 'tmp', 'usr/local/bin']) mkdirSync(join(root, folder), { recursive: true })
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n')
  writeFileSync(join(root, 'etc/group'), 'root:x:0:\nnode:x:1000:\n')
}

/**
 * Makes a store in `directory` that has the base image under each of `names`. Returns undefined if `buildah`
 * is missing, or if this user may not run containers with it.
 */
export function aBuildah(directory: string, names: readonly string[]): Buildah | undefined {
  const store = ['--storage-driver=vfs', `--root=${directory}/images`, `--runroot=${directory}/running`]
  const run = (...words: readonly string[]): string => outputOf('buildah', ...store, ...words)
  const buildah: Buildah = Object.assign(run, { command: ['buildah', ...store] })
  const root = join(directory, 'base')
  copyPrograms(root)
  addUsers(root)
  try {
    buildah('from', '--name=base', 'scratch')
    buildah('copy', 'base', root, '/')
    buildah('run', '--isolation=chroot', 'base', '/usr/bin/node', '--version')
  } catch {
    return undefined
  }
  const variables = [
    'PATH=/usr/local/bin:/usr/bin',
    'NPM_CONFIG_OFFLINE=true',
    `NPM_CONFIG_REGISTRY=${outputOf('npm', 'config', 'get', 'registry')}`,
  ]
  buildah('config', ...variables.map((one) => `--env=${one}`), 'base')
  buildah('tag', buildah('commit', '--quiet', '--rm', 'base'), ...names)
  return buildah
}

/** Builds an image. Its packages come from the cache that `npm ci` has filled on this machine. */
export function buildImage(buildah: Buildah, dockerfile: string, context: string, tag: string): void {
  const cache = `--volume=${outputOf('npm', 'config', 'get', 'cache')}:${CACHE}`
  const options = ['--isolation=chroot', '--pull-never', '--format=docker', cache]
  buildah('build', ...options, `--file=${dockerfile}`, `--tag=${tag}`, context)
}
