/** Reads the table of the patches to libp2p. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../../scripts/build/settings.ts'

export interface Libp2pPatch {
  readonly file: string
  /** The function that applies the patch. */
  readonly name: string
  /** The path of the test's file, and a part of its title. */
  readonly test: string
  readonly title: string
}

const FOLDER = join(ROOT, 'network/patches')
const ROW = /^\| `(.+?)` \| `(\w+)` \| .+ \| \[(.+)\]\((.+)\) \|$/gm

export const PATCHES: readonly Libp2pPatch[] = [
  ...readFileSync(join(FOLDER, 'README.md'), 'utf8').matchAll(ROW),
].map(([, file = '', name = '', title = '', test = '']) => ({ file, name, title, test: join(FOLDER, test) }))

/** What a function does in place of its patch. All others return their first argument. */
export const UNPATCHED: Readonly<Record<string, string>> = {
  createDirectDialer: 'return { dial: (...all) => components.connectionManager.openConnection(...all) }',
  clearCachesOnClockRollback: 'return { start() {}, stop() {} }',
  enableDuplicateValidation: 'return { noteAccepted: () => true, noteOwn() {} }',
  enableGossipResumption: 'return () => {}',
  paceConnection:
    'pacers.set(connection, { isWaiting: () => false, spend() {}, unsentBytes: () => 0,' +
    'receivedAt: () => performance.now(), establish() {} });' +
    'return connection',
  createStrictNoise: 'return noise()',
  createFrameLimitedMuxer: 'pacerOf(connection.stream).establish(() => {}); return create(connection)',
}
