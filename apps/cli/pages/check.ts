/** `psephos pages check URL...`: compares the pages that web servers send to this command with this release. */

import { fromHex } from '../../../core/base/bytes.ts'
import { compact, countDistinct, mapAsync, unique } from '../../../core/base/lists.ts'
import { shorten } from '../../../node/system/terminal/wrap.ts'
import { throttleProgress } from '../../office/base/diagnostics/reporter.ts'
import { OfficeError } from '../../office/base/error.ts'
import { count, idText, indent } from '../../office/base/format/text.ts'
import type { Wording } from '../../office/base/format/wording.ts'
import { checkServer, type ServerReport, serverAddress } from '../../office/hosting/check.ts'
import { compareCheckpoints } from '../../office/hosting/checkpoints.ts'
import { loadOwnRelease } from '../../office/hosting/release.ts'
import type { CommandContext } from '../context.ts'

/** Maximum length of an HTTP header's value in the output. */
const VALUE_LENGTH = 300

const WHAT_IT_SHOWS =
  'This check finds mistakes and careless cheats. It does not prove what voters get: a server can recognise ' +
  'the command by its address or its connection, and send other pages to other visitors.'

export async function runPagesCheck(
  typed: readonly string[],
  _options: object,
  context: CommandContext,
): Promise<void> {
  const addresses = unique(typed.map(serverAddress))
  const release = await loadOwnRelease()
  const signal = context.signal()
  const progress = throttleProgress(context)
  const reports = await mapAsync(addresses, (address) =>
    checkServer(address, signal, (done, total) => progress(() => `${address}: ${done} of ${total} files`)),
  )

  const servers = compareCheckpoints(reports)
  // Comparing the network ids is enough, because an id is the hash of the genesis file.
  const known = servers.filter(({ site }) => site)
  const networks = known.map(({ address, site }) => `${address} has ${site!.network}`)
  const differences =
    countDistinct(known, ({ site }) => site!.network) < 2
      ? []
      : [`the servers are of different networks: ${networks.join('; ')}`]
  const bad = servers.filter((server) => server.unreachable !== undefined || server.differences.length > 0)
  const ok = bad.length === 0 && differences.length === 0

  context.say(servers.map((server) => serverText(server, release, context)).join('\n\n'))
  if (differences.length > 0) context.say('', ...differences)
  if (ok) context.say('', WHAT_IT_SHOWS)
  context.end({ ok, release, servers, differences })
  if (ok) return

  const what =
    bad.length === 0
      ? 'the servers are of different networks'
      : `${bad.length} of ${count(servers.length, 'server')} did not send the pages of release ${release}`
  const them = bad.length === 1 ? 'it' : 'them'
  throw new OfficeError('pages-differ', `${what}; show this to those who run ${them}`)
}

function serverText(server: ServerReport, release: string, { stress }: Wording): string {
  const { address, unreachable, differences, site } = server
  const floor = server.changes?.at(-1)
  if (unreachable !== undefined) return `${address}\n  ${stress('does not answer')}: ${unreachable}`

  // If the server runs a different release, nearly all files differ, so do not list them.
  const isOther = differences.some(({ what }) => what === 'release')
  const shown = differences.filter(({ what }) => !isOther || !['content', 'missing', 'header'].includes(what))
  const lines = compact([
    ...shown.flatMap(({ text, header }) => [
      `- ${text}`,
      header?.expected !== undefined && `    expected: ${shorten(header.expected, VALUE_LENGTH)}`,
      header?.found !== undefined && `    found:    ${shorten(header.found, VALUE_LENGTH)}`,
    ]),
    site && `network: ${site.network}\nasks:    ${site.hosts.join(', ')}`,
    site?.enrolment && `log-in:  ${site.enrolment.join(', ')}`,
    site?.office && `office:  ${Object.values(site.office).join(', ')}`,
    floor &&
      `present id (validators since height ${floor.height + 1}):\n${indent(idText(fromHex(floor.id)!))}`,
  ])

  const outcome =
    differences.length === 0 ? `sent this command the same pages as release ${release}` : stress('differs')
  return [`${address}\n  ${outcome}`, ...lines.map(indent)].join('\n')
}
