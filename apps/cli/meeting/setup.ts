/** Implements `psephos meeting draft` and `psephos meeting prepare`. */
import { dirname, join } from 'node:path'
import { custodyOf, followMeeting } from '../../../client/index.ts'
import { createUuid } from '../../../core/election/index.ts'
import { provisionsOf, seriesIdIn } from '../../../core/ledger/index.ts'
import { systemRandom } from '../../../node/random.ts'
import { loadDraftFiles } from '../../office/appearance/load.ts'
import { timeZoneOf } from '../../office/drafts/draft-file.ts'
import { draftPreview } from '../../office/drafts/preview.ts'
import { sendDrafts } from '../../office/drafts/send-drafts.ts'
import { OfficeError, orFail } from '../../office/error.ts'
import { readBytesAs, replaceFile } from '../../office/files.ts'
import { DRAFT_BYTES_MAX } from '../../office/limits.ts'
import { machineTimeZone } from '../../office/local-time.ts'
import { rosterDraft } from '../../office/meeting/drafts.ts'
import { MOTIONS_FILE, motionsText } from '../../office/meeting/rolls.ts'
import { type NetworkOptions, withNetwork } from '../../office/network.ts'
import { type OfficeOptions, withOffice } from '../../office/offices.ts'
import { readStructured } from '../../office/reading/structured.ts'
import { custodyText } from '../../office/records/custody.ts'
import { versionIn } from '../../office/risks.ts'
import { oneLine } from '../../office/text.ts'
import type { Context } from '../context.ts'

export async function runDraft(file: string, options: OfficeOptions, context: Context): Promise<void> {
  const json = await readBytesAs(file, DRAFT_BYTES_MAX, (bytes) =>
    readStructured(bytes, (line) => context.warn(`${file}: ${oneLine(line)}`)),
  )
  const files = await loadDraftFiles(json, dirname(file))
  const roster = await withOffice('administrator', options, context, async (connection, key, offices) => {
    const version = versionIn(await connection.client.governance())
    const administrator = key.publicKey
    const around = {
      genesis: offices.next,
      version,
      files,
      now: Date.now(),
      newUuid: () => createUuid(systemRandom),
    }
    const draft = rosterDraft(json, { networkId: connection.trust.networkId, administrator }, around)
    const preview = draftPreview(draft, timeZoneOf(json) ?? machineTimeZone())
    const custody = custodyText(custodyOf({ record: { draft, administrator } }, offices))
    if (!(await context.confirms([...preview, '', ...custody])))
      throw new OfficeError('not-confirmed', `nothing was drafted; correct ${file}, then repeat the command`)
    await sendDrafts(connection, [draft], key, options.timeout)
    return draft
  })
  const { uuid } = roster
  const id = seriesIdIn(uuid)
  const { spares } = provisionsOf({ ...roster, draft: roster })
  const withSpares = spares === undefined ? '' : ` --spares ${spares}`
  context.say(
    `Meeting ${id} is drafted. Before it begins:`,
    `  psephos credentials generate --voters members.csv --election ${uuid} --out ./letters${withSpares}`,
    `  psephos roll publish ${uuid} ./letters/roll.json --key REGISTRAR.key ...`,
    `  psephos meeting prepare ${id} ./letters ...`,
    `The screen for the hall is results.html#${id}/hall`,
  )
  context.end({ ok: true, meeting: id, roster: uuid })
}

export async function runPrepare(
  id: string,
  directory: string,
  options: NetworkOptions,
  context: Context,
): Promise<void> {
  const meeting = orFail(await withNetwork(options, context, ({ client }) => followMeeting(client, id)))
  const file = join(directory, MOTIONS_FILE)
  await replaceFile(file, await motionsText(meeting, directory), 0o600)
  context.say(`${file} is ready for ${meeting.uuids.length} motions. Give it to the other registrars.`)
  context.end({ ok: true, meeting: id, file })
}
