/** Bridges the pages that do not read the table of offers yet. */

export function selectSubjects(act: ChangeAct, group: ElectionGroup, snapshot: ElectionSnapshot): readonly Member[] {
  const offer = findOffer(act, modelOf(group), snapshot)
  return offer.ok ? offer.value.members : []
}
