/** Unpacks the databases of older releases in `test/fixtures`, and the other files of the releases. */
import { execFileSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ROOT } from '../source/source-files.ts'
import type { ReleaseName } from './released.ts'

/**
 * Unpacks the database of a schema version into a directory. Returns its path and its network's genesis file.
 */
export async function anOldDatabase(
  version: number,
  directory: string,
): Promise<{ readonly path: string; readonly genesisFile: Uint8Array }> {
  const file = join(ROOT, 'test', 'fixtures', `schema-${version}.tar.gz`)
  execFileSync('tar', ['-C', directory, '-xzf', file])
  return {
    path: join(directory, 'chain'),
    genesisFile: new Uint8Array(await readFile(join(directory, 'genesis.json'))),
  }
}

/**
 * Unpacks a release's sample files, one for each format, and returns the directory. `test/release/town/` describes
 * those of the newest release. That release's checkout has the stories of the earlier ones.
 */
export function releasedFiles(directory: string, release: ReleaseName = '0.4'): string {
  return unpackFixture(directory, `released-${release}`)
}

export function unpackFixture(directory: string, name: string): string {
  execFileSync('tar', ['-C', directory, '-xzf', join(ROOT, 'test', 'fixtures', `${name}.tar.gz`)])
  return directory
}

/** Packs a directory into `test/fixtures`, without the logs and locks of its processes. */
export function packFixture(directory: string, name: string): void {
  const without = ['LOG*', 'LOCK', 'owner*'].map((pattern) => `--exclude=${pattern}`)
  const file = join(ROOT, 'test', 'fixtures', `${name}.tar.gz`)
  execFileSync('tar', ['-C', directory, '-czf', file, ...without, '.'])
}
