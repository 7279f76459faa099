/** Runs a node as a background process, on machines without systemd. Nothing restarts such a node. */

import { spawn } from 'node:child_process'
import { open } from 'node:fs/promises'
import { logPath, pidPath } from '../../../node/home/service.ts'
import { OfficeError } from '../../office/base/error.ts'
import { replaceFile } from '../../office/base/files/read-write.ts'
import { detachChild } from '../detached.ts'
import { asHomeOwner, findOtherOwner } from '../operating/owner.ts'

/** Starts the node, and waits until it is ready. Fails with the node's own error if it cannot start. */
export async function startInBackground(
  home: string,
  passphraseFile: string,
  [program, ...words]: readonly string[],
): Promise<void> {
  const start = [...words, 'start', '--json', '--home', home, '--passphrase-file', passphraseFile]
  const owner = await findOtherOwner(home)
  const log = await asHomeOwner(home, () => open(logPath(home), 'a', 0o600))
  const node = spawn(program!, start, {
    uid: owner?.uid,
    gid: owner?.gid,
    detached: true,
    stdio: ['ignore', 'pipe', log.fd],
  })
  const { ok, error } = (await detachChild(node).finally(() => log.close())) as {
    ok?: boolean
    error?: { detail: string }
  }
  if (ok) return asHomeOwner(home, () => replaceFile(pidPath(home), `${node.pid}\n`))
  const reason = error?.detail ?? `see ${logPath(home)}`
  throw new OfficeError('start-failed', `the node did not start: ${reason}. Then run psephos setup again`)
}
