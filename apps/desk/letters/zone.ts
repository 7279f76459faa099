/** Finds the time zone for letters and e-mails to voters. */
import { companionOf } from '../../../core/ledger/index.ts'
import { isTimeZone } from '../../office/local-time.ts'
import type { ElectionVisit } from '../elections/situation.ts'

/** Returns the zone of the published draft, or else that of this desk's draft or of this machine. */
export async function votersZone({ reading, folder }: ElectionVisit): Promise<string> {
  const published = reading.value && companionOf(reading.value.record).timeZone
  return published !== undefined && isTimeZone(published) ? published : (await folder.draft.read()).timeZone
}
