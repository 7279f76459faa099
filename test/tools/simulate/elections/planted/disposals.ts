/** Faults by which records end too early, in part, or in spite of a hold. */
import type { Edit, PlantedBug } from '../../planted/types.ts'

const RULES = 'core/ledger/disposal/disposal.ts'
const HOLDS = 'core/ledger/disposal/holds.ts'

function aBug(
  name: string,
  rule: string,
  edit: Edit,
  from: number,
  more: Partial<PlantedBug> = {},
): PlantedBug {
  return {
    name,
    rule,
    edits: [edit],
    convictedBy: ['disposal'],
    profile: 'silent',
    seeds: { from, count: 40 },
    ...more,
  }
}

export const DISPOSALS: readonly PlantedBug[] = [
  aBug(
    'outage-counts-as-notice',
    'an outage does not count towards the 30 days [D6]',
    { file: RULES, find: 'gapMs > MAX_NOTICE_GAP_MS', replace: 'false' },
    15,
  ),
  aBug(
    'hold-stops-nothing',
    'a hold ends a scheduled disposal [D7]',
    { file: HOLDS, find: 'scheduled: undefined,', replace: '' },
    5,
  ),
  aBug(
    'signature-outlives-hold',
    'a signature from before a hold never counts after it [D5]',
    { file: 'core/ledger/requests/figures.ts', find: 'record.disposal?.holds.length ?? 0', replace: '0' },
    5,
  ),
  aBug(
    'exchange-left-behind',
    'exchanges and originals go with their election [D2]',
    { file: RULES, find: 'if (!isDisposed(record)) block.touch', replace: 'if (false) block.touch' },
    45,
  ),
  aBug(
    'undecrypted-tally-kept',
    'a disposal drops a tally that was never decrypted [D9]',
    { file: RULES, find: 'tally: result && tally,', replace: 'tally,' },
    35,
    { profile: 'lone-registrar' },
  ),
  aBug(
    'hold-replayed',
    'a hold names its number [D7]',
    { file: HOLDS, find: 'if (number !== count)', replace: 'if (false)' },
    30,
    { convictedBy: ['once'] },
  ),
]
