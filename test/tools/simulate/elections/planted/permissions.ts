/** Faults by which a trustee decrypts without its operator's permission, or waits when it should not. */
import type { Edit, PlantedBug } from '../../planted/types.ts'

const RULES = 'node/safety/rules.ts'

function aBug(name: string, rule: string, edit: Edit, checker: string, from: number): PlantedBug {
  return {
    name,
    rule,
    edits: [edit],
    convictedBy: [checker],
    profile: 'thief@6',
    seeds: { from, count: 250 },
  }
}

export const PERMISSIONS: readonly PlantedBug[] = [
  aBug(
    'subtotal-decrypted',
    'a trustee asks its operator about a small subtotal',
    { file: RULES, find: 'count.isDisclosure === true && askPermission(count)', replace: 'false' },
    'permission',
    14,
  ),
  aBug(
    'whole-result-held',
    'a trustee does not ask about the whole result of equal votes',
    { file: 'core/election/voters/secrecy.ts', find: '!(isWhole && groups.length === 1) && ', replace: '' },
    'permission',
    1,
  ),
  aBug(
    'permission-ignored',
    'a trustee decrypts once its operator has allowed that',
    { file: RULES, find: "decrypted !== 'this' && !isAllowed", replace: "decrypted !== 'this'" },
    'ending',
    15,
  ),
]
