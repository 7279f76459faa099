/** Lists the acts that an election's registrars have made, each with its sentence and its signers. */
import {
  type ElectionRecord,
  type MadeAct,
  madeChanges,
  registrarsOf,
  type Succession,
  successionsOf,
} from '../../core/ledger/index.ts'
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
  const all = successionsOf(record)
  const own = all.indexOf(act as Succession)
  const successions = own < 0 ? all.filter(({ time }) => time <= act.time) : all.slice(0, own)
  const holders = registrarsOf({ draft, ...(requests && { requests: { ...requests, successions } }) })
  return act.signers.map((seat) => holders[seat]!)
}

/** Returns all acts that registrars have made, apart from the roll and the strikes, the oldest first. */
export function agreedActs(
  record: ElectionRecord,
  genesis: Pick<CertifiedGenesis, 'nameOf'>,
  locale: ChangeLocale,
): readonly DescribedAct[] {
  const t = locale.changes
  const signed = (act: MadeAct, text: string): DescribedAct => {
    const signers = signingKeys(record, act).map((key) => genesis.nameOf('registrar', key) ?? '')
    return { time: act.time, text, signers }
  }
  const dated = ({ time }: MadeAct, change: string): string =>
    t.made({ time: changeTime(time, locale), change, hasBallot: false })
  const successions = successionsOf(record).map((one) => {
    const leaving = locale.name(genesis.nameOf(one.office, one.leaving) ?? '')
    const names = t.succeeds({ leaving, joining: locale.name(one.name) })
    return signed(one, `${dated(one, t.kinds.succeed[one.office])} ${names}`)
  })
  const { release, totals, declaration: declare } = record.ending ?? {}
  const ends = Object.entries({ release, totals, declare }).flatMap(([kind, act]) =>
    act === undefined ? [] : [signed(act, dated(act, t.kinds[kind as 'release' | 'totals' | 'declare']))],
  )
  const changes = madeChanges(record).map((made) => signed(made, madeText(made, record.draft, locale)))
  const unstrikes = (record.unstrikes ?? []).map((one) => signed(one, dated(one, t.kinds.unstrike)))
  return [...changes, ...successions, ...unstrikes, ...ends].sort((one, other) => one.time - other.time)
}

/** Returns the heading of an election's {@link agreedActs}. */
export function agreedHeading(record: ElectionRecord, acts: number, { changes }: ChangeLocale): string {
  return acts === madeChanges(record).length ? changes.headings.history : changes.headings.acts
}
