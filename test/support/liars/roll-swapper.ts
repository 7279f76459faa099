/**
 * Shows a roll of other voters, who have voted. A client that asks about a real voter learns that this voter
 * is not on the roll.
 */
import { aHistory, type Liar, type Scene, underHead } from './scene.ts'

export function rollSwapper(scene: Scene): Liar {
  return { view: underHead(scene, aHistory({ firstVoter: 4 })) }
}
