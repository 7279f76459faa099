/** Lists the acts that an election's registrars have made, each with its sentence and its signers. */

import { compact, itemsAt, sortBy } from '../../core/base/lists.ts'
import { madeChanges } from '../../core/ledger/record/course.ts'
import { registrarsOf, successionsOf } from '../../core/ledger/record/registrars.ts'
import type { ElectionRecord, MadeAct, Succession } from '../../core/ledger/types.ts'
import type { CertifiedGenesis } from '../types.ts'
import { madeText } from './lines.ts'
import { type ChangeLocale, changeTime } from './texts.ts'

export interface DescribedAct {
  readonly time: number
  readonly text: string
  /** The names of the registrars who then held the signing seats. Empty if the administrator acted. */
  readonly signers: readonly string[]
}

/** Returns the keys that held the signing seats of an act at its time. */
export function signingKeys(record: ElectionRecord, act: MadeAct): readonly Uint8Array[] {
  const { draft, requests } = record
  const allSuccessions = successionsOf(record)
  const index = allSuccessions.indexOf(act as Succession)
  const successions =
    index < 0 ? allSuccessions.filter(({ time }) => time <= act.time) : allSuccessions.slice(0, index)
  const holders = registrarsOf({ draft, ...(requests && { requests: { ...requests, successions } }) })
  return itemsAt(holders, act.signers)
}

/** Returns all acts that registrars have made, apart from the roll and the strikes, the oldest first. */
export function agreedActs(
  record: ElectionRecord,
  genesis: Pick<CertifiedGenesis, 'nameOf'>,
  locale: ChangeLocale,
): readonly DescribedAct[] {
  const t = locale.changes
  const describe = (act: MadeAct, text: string): DescribedAct => {
    const signers = signingKeys(record, act).map((key) => genesis.nameOf('registrar', key) ?? '')
    return { time: act.time, text, signers }
  }
  const dated = ({ time }: MadeAct, change: string): string =>
    t.made({ time: changeTime(time, locale), change, hasBallot: false })

  const successions = successionsOf(record).map((succession) => {
    const leaving = locale.name(genesis.nameOf(succession.office, succession.leaving) ?? '')
    const names = t.succeeds({ leaving, joining: locale.name(succession.name) })
    return describe(succession, `${dated(succession, t.kinds.succeed[succession.office])} ${names}`)
  })
  const { release, totals, declaration } = record.ending ?? {}
  const describeDated = (act: MadeAct | undefined, change: string) => act && describe(act, dated(act, change))
  const ends = [
    describeDated(release, t.kinds.release),
    describeDated(record.secrecy?.opened, t.kinds.release),
    describeDated(totals, t.kinds.totals),
    describeDated(declaration, t.kinds.declare),
  ]
  const changes = madeChanges(record).map((made) => describe(made, madeText(made, record, locale)))
  const unstrikes = (record.unstrikes ?? []).map((unstrike) => describeDated(unstrike, t.kinds.unstrike))

  return sortBy(compact([...changes, ...successions, ...unstrikes, ...ends]), ({ time }) => time)
}

/** Returns the heading of an election's {@link agreedActs}. */
export function agreedHeading(record: ElectionRecord, acts: number, { changes }: ChangeLocale): string {
  return acts === madeChanges(record).length ? changes.headings.history : changes.headings.acts
}
