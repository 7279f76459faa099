/**
 * Runs `story.ts` in Linux namespaces of its own for network, mounts and processes. They have no route out,
 * and the kernel removes everything in them when the story ends or is killed.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { findProgram } from '../../../support/programs/needs.ts'

export const WAYS: readonly string[] = ['found', 'alone']

const STORY = fileURLToPath(new URL('./story.ts', import.meta.url))
/** The programs that the scenario needs, with their Debian packages. */
const PACKAGES = {
  unshare: 'util-linux',
  ip: 'iproute2',
  dnsmasq: 'dnsmasq-base',
  pebble: 'pebble',
  certutil: 'libnss3-tools',
}

/** Sets up a network in one of the `WAYS`, or in each of them. */
export async function hosts({ way }: { readonly way?: string | undefined }): Promise<void> {
  const missing = Object.entries(PACKAGES).flatMap(([name, from]) => (findProgram(name) ? [] : [from]))
  if (process.getuid?.() !== 0) stop('this scenario needs Linux and root, to make network namespaces')
  if (missing.length > 0) stop(`install the Debian packages ${missing.join(', ')}`)
  for (const one of way === undefined ? WAYS : [way])
    if (!(await inTemporaryDirectory((directory) => runIsolated(directory, one)))) stop(`"${one}" failed`)
}

function stop(problem: string): never {
  process.stderr.write(`error: ${problem}\n`)
  process.exit(1)
}

async function runIsolated(directory: string, way: string): Promise<boolean> {
  const namespaces = ['--net', '--mount', '--pid', '--mount-proc', '--kill-child']
  const { PATH, CHROMIUM } = process.env
  const child = spawn('unshare', [...namespaces, process.execPath, STORY, directory, way], {
    stdio: 'inherit',
    env: { PATH, CHROMIUM, HOME: join(directory, 'user'), TMPDIR: directory },
  })
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill('SIGKILL'))
  const [exitCode] = await once(child, 'exit')
  return exitCode === 0
}
