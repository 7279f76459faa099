/** Verifies what a desk offers at the end of a vote. */
import { strict as assert } from 'node:assert'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { runCommand } from '../processes/command-line.ts'
import type { DeskScene } from './desk.ts'

/** Asserts that `psephos verify` accepts a dossier, and has compared all of its words. */
export function assertVerifies(
  { folder, peer }: Pick<DeskScene, 'folder' | 'peer'>,
  zip: Uint8Array,
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'dossier.zip')
    writeFileSync(file, zip)
    const network = ['--genesis', join(folder, 'genesis.json'), '--peer', peer]
    const { exitCode, stdout, stderr } = await runCommand(['verify', file, ...network, '--threads', '1'])
    assert.equal(exitCode, 0, stderr)
    assert.doesNotMatch(stdout, /An earlier release/)
  })
}
