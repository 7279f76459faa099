/** Lets the clerks accept disclosures, and counts how often they had to. */
import { strict as assert } from 'node:assert'
import type { AcceptanceCause, TownModel } from './types.ts'
import type { TownWard } from './ward.ts'

/** Runs an act in which the clerks accept a disclosure. Fails if a ward of version 7 needs a second one. */
export async function accept(
  town: TownModel,
  act: () => Promise<unknown>,
  causeOf: (ward: TownWard) => AcceptanceCause,
): Promise<void> {
  const { wards, clerks, events, acceptances, setting } = town
  const all = wards.map((ward, index) => [index, causeOf(ward)] as const)
  const accepted = await clerks.accepting(act)
  const causes = new Map(all.filter(([index]) => accepted.has(wards[index]!.uuid)))
  const round = events.has('a voided result') ? 1 : 0
  if (causes.size > 0) acceptances.push({ round, causes })

  for (const index of causes.keys()) {
    wards[index]!.hasNewLetters = false
    const needed = listCauses(town, index, round).filter((cause) => cause !== 'late letters')
    assert.ok(setting.version === 6 || needed.length <= 1, 'a second acceptance')
  }
}

function listCauses({ acceptances }: TownModel, index: number, round: number): readonly AcceptanceCause[] {
  return acceptances.flatMap((one) => (one.round === round && one.causes.get(index)) || [])
}

/** Says which acceptances each district and the whole vote have needed. A repeated vote counts anew. */
export function describeAcceptances(town: TownModel): { districts: string[]; votes: string[] } {
  const describe = (causes: readonly string[]): string =>
    `version ${town.setting.version}: ${causes.toSorted().join(' + ') || 'none'}`
  const rounds = town.events.has('a voided result') ? [0, 1] : [0]
  const listActs = (round: number): readonly string[] =>
    town.acceptances
      .filter((one) => one.round === round)
      .map(({ causes }) => [...causes.values()].sort().at(-1)!)
  return {
    districts: rounds.flatMap((round) => town.wards.map((_, i) => describe(listCauses(town, i, round)))),
    votes: rounds.map((round) => describe(listActs(round))),
  }
}
