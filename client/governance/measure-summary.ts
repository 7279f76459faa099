/** Describes measures and open motions, for events, commands and the HTTP API. */
import { assert } from '../../core/base/assert.ts'
import { toHex } from '../../core/base/bytes.ts'
import { present } from '../../core/base/present.ts'
import { lastChance } from '../../core/ledger/governance/governance.ts'
import { changesValidators } from '../../core/ledger/state/amendments.ts'
import type { Measure, OfficeChange } from '../../core/ledger/state/measure.ts'
import type { Genesis } from '../../core/ledger/types.ts'
import type { MeasureSummary } from '../api.ts'
import type { CertifiedGenesis, CertifiedGovernance } from '../types.ts'

/** Describes a measure without its heights. A leaving holder has the name that it had at `height`. */
export function summariseMeasure(
  measure: Measure,
  offices: Pick<CertifiedGenesis, 'nameOf'>,
  height: number,
): MeasureSummary {
  const summariseChange = ({ office, leaving, joining }: OfficeChange) =>
    present({
      office,
      leaving: leaving && { name: offices.nameOf(office, leaving, height) ?? '', publicKey: toHex(leaving) },
      joining: joining && { name: joining.name, publicKey: toHex(joining.publicKey) },
    })

  assert(measure.kind !== 'addresses', 'new addresses need no motion that stays open')
  switch (measure.kind) {
    case 'upgrade':
      return { kind: measure.kind, version: measure.version }
    case 'parameters':
      return { kind: measure.kind, values: measure.values }
    case 'offices':
      return { kind: measure.kind, changes: measure.changes.map(summariseChange) }
    case 'removeFile':
    case 'liftHold':
      return { kind: measure.kind, uuid: measure.uuid, reason: measure.reason }
  }
}

/** Returns the last height at which an open motion can be decided. */
export function lastHeightOfMotion(
  measure: Measure,
  genesis: Genesis,
  { amendments, height }: Pick<CertifiedGovernance, 'amendments' | 'height'>,
): number {
  // A change of the validator set ends all open motions.
  const next = amendments.find(
    (amendment) => changesValidators(amendment.measure) && amendment.measure.from > height + 1,
  )
  const endOfSet = next === undefined ? Number.POSITIVE_INFINITY : next.measure.from - 1
  return Math.min(lastChance(genesis, measure), endOfSet)
}
