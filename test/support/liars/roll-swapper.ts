/**
 * Shows a roll of other voters, who have voted. A client that asks about a real voter learns that this voter
 * is not on the roll.
 */
import { aHistory, type Liar, type LiarScene, underHead } from './scene.ts'

export function rollSwapper(scene: LiarScene): Liar {
  return { view: underHead(scene, aHistory({ firstVoter: 4 })) }
}
