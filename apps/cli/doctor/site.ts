/** Checks the pages that a server sends, and the network that they belong to. */

import type { TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { ignoreError } from '../../../core/base/unknown.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { GENESIS_FILE } from '../../../node/web/files.ts'
import { throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import { GENESIS_BYTES_MAX } from '../../office/base/limits.ts'
import { checkServer, type ServerReport } from '../../office/hosting/check.ts'
import { fetchPageFile } from '../../office/hosting/fetch.ts'
import { loadOwnRelease } from '../../office/hosting/release.ts'
import type { CommandContext } from '../context.ts'
import { type DoctorResult, PAGES, resultMakers } from './check-results.ts'
import { LISTED_ERRORS_MAX } from './limits.ts'
import { checkRequests } from './requests.ts'

const NETWORK = resultMakers('network')

/** Compares a site with this release. `trust` is the site's network, unless it is not the expected one. */
export async function checkSite(
  address: string,
  expectedId: string | undefined,
  context: CommandContext,
): Promise<{ readonly findings: readonly DoctorResult[]; readonly trust?: TrustRoot }> {
  const signal = context.signal()
  const progress = throttleProgress(context)
  const server = await checkServer(address, signal, (done, total) =>
    progress(() => `${done} of ${total} files`),
  )
  const pages = judgePages(server, await loadOwnRelease())
  if (server.site === undefined) return { findings: pages }

  const id = server.site.network
  const file = (
    await fetchPageFile(new URL(GENESIS_FILE, address), GENESIS_BYTES_MAX, signal).catch(ignoreError)
  )?.content
  const genesis = file && parseGenesis(file)
  if (!file || !genesis?.ok || toHex(networkIdOf(file)) !== id) {
    const advice = "give the address of the node's own pages, and use the node's release of psephos"
    return { findings: [...pages, NETWORK.fail('the server sends no usable genesis file', advice)] }
  }
  const text = `the pages are of network ${id}`
  if (expectedId !== undefined && id !== expectedId) {
    const advice = 'check the address and the id; if both are right, tell the institutions at once'
    return { findings: [...pages, NETWORK.fail(`${text}, not of ${expectedId}`, advice)] }
  }

  const network =
    expectedId === undefined
      ? NETWORK.notChecked(text, 'give the published id with --network')
      : NETWORK.ok(text)
  const trust = { genesis: genesis.value, networkId: networkIdOf(file) }
  const requests = await checkRequests(address, trust.networkId, signal)
  return { findings: [...pages, requests, network], trust }
}

function judgePages({ unreachable, differences }: ServerReport, release: string): readonly DoctorResult[] {
  if (unreachable !== undefined) return [PAGES.fail(unreachable, 'see the logs of the node and of its proxy')]
  if (differences.length === 0)
    return [PAGES.ok(`the server sent this command the files and headers of release ${release}`)]

  // Another release is a failure, too: a server with changed pages could simply claim to have one.
  const otherRelease = differences.find(({ what }) => what === 'release')
  if (otherRelease !== undefined)
    return [
      resultMakers('pages', 'claimed').fail(otherRelease.text, 'use the same release here and on the node'),
    ]
  const advice = "psephos pages check has the details; correct the proxy, or install the node's release again"
  return differences.slice(0, LISTED_ERRORS_MAX).map(({ text }) => PAGES.fail(text, advice))
}
