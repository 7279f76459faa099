/**
 * Founds and runs a practice network: one node in a child process. The node has no address for peers, and
 * serves its pages on 127.0.0.1. Its folder is that of a desk, with the node's keys and `data/` added.
 */

import { dirname } from 'node:path'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { publicKeyOf } from '../../../../core/crypto/signatures.ts'
import { DEFAULT_PARAMETERS, genesisFile } from '../../../../core/ledger/genesis.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import { createHome, loadHomeWithKeys } from '../../../../node/keys/files/home-keys.ts'
import { saveKey } from '../../../../node/keys/files/key-files.ts'
import { createPracticeKey } from '../../../../node/keys/files/practice.ts'
import { deriveTrusteePublicKey } from '../../../../node/keys/trustee-secrets.ts'
import { encodeUnlockedKeys } from '../../../../node/keys/unlocked-keys.ts'
import { forkValidator } from '../../../../node/launch/launch.ts'
import { NodeError } from '../../../../node/system/error.ts'
import { createDirectoryAtomically } from '../../../../node/system/files/durable-folders.ts'
import { describeClosedPort } from '../../../../node/system/http/closed-port.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { makePrivateDirectory } from '../../../office/base/files/read-write.ts'
import { listFolders } from '../../store/election.ts'
import { DeskFolder } from '../../store/folder.ts'
import { keyPath, OFFICES } from '../../store/keys.ts'
import { HEARTBEAT_MS } from './limits.ts'

/** Creates the folder of a practice, completely or not at all. */
export function foundPractice(path: string, { practice: t }: Texts): Promise<void> {
  const newKey = (): Uint8Array => createPracticeKey(systemRandom)
  const keys = { network: newKey(), validator: newKey(), trusteeSeed: newKey() }
  const offices = { administrator: newKey(), registrar: newKey() }
  const genesis = genesisFile({
    network: t.title,
    practice: true,
    time: Date.now(),
    validators: [{ name: t.computer, publicKey: publicKeyOf(keys.validator), addresses: [] }],
    trustees: [{ name: t.computer, publicKey: deriveTrusteePublicKey(keys.trusteeSeed) }],
    administrators: [{ name: t.office, publicKey: publicKeyOf(offices.administrator) }],
    registrars: [{ name: t.office, publicKey: publicKeyOf(offices.registrar) }],
    parameters: { ...DEFAULT_PARAMETERS, heartbeatMs: HEARTBEAT_MS },
    protocolVersion: NEWEST_VERSION,
  })
  const settings = {
    name: 'practice',
    listen: [],
    peers: [],
    logLevel: 'silent',
    verifierThreads: 1,
  } as const

  return createDirectoryAtomically(path, 'file-exists', async (draft) => {
    const folder = await DeskFolder.open(draft)
    await createHome(draft, { settings, keys, genesisFile: genesis })
    for (const office of OFFICES) {
      const file = keyPath(folder, office)
      await makePrivateDirectory(dirname(file))
      await saveKey(file, offices[office], office)
    }
  })
}

export interface PracticeNode {
  readonly pagesUrl: string
  /** Rejects if the node fails, or ends unasked. */
  readonly done: Promise<void>
  stop(): Promise<void>
}

/** Starts the node. It takes the port of its last run if that is free, so that printed links still work. */
export async function startPracticeNode(folder: DeskFolder): Promise<PracticeNode> {
  const keys = encodeUnlockedKeys((await loadHomeWithKeys(folder.path)).keys)
  const startAt = async (port: string): Promise<PracticeNode> => {
    const stopping = new AbortController()
    const request = { home: folder.path, keys, pagesListen: `127.0.0.1:${port}` }
    const { report, done: ended } = await forkValidator(request, () => stopping.signal)
    const done = ended.then(() => {
      if (!stopping.signal.aborted) throw new NodeError('failed', 'another program has stopped the node')
    })
    done.catch(ignoreError)
    const stop = (): Promise<void> => {
      stopping.abort()
      return done.catch(ignoreError)
    }
    const closed = report.closedPorts?.[0]
    if (closed === undefined) return { pagesUrl: report.pagesUrl!, done, stop }
    await stop()
    throw new NodeError('failed', describeClosedPort(closed))
  }

  const [before] = (await folder.settings.read()).page
  const node = await (before ? startAt(new URL(before).port).catch(() => startAt('0')) : startAt('0'))
  try {
    const page = node.pagesUrl
    if (page === before) return node
    for (const { progress } of await listFolders(folder))
      await progress.change((stored) => ({
        ...stored,
        letters: stored.letters && { ...stored.letters, page },
      }))
    await folder.settings.set({ peers: [page], page: [page] })
    return node
  } catch (error) {
    await node.stop()
    throw error
  }
}
