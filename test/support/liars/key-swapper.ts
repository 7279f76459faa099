/**
 * Shows the election with a key of its own: it is the only trustee of the ceremony, and it decrypted the
 * result.
 */
import { aHistory, type Liar, type LiarScene, underHead } from './scene.ts'

export function keySwapper(scene: LiarScene): Liar {
  return { view: underHead(scene, aHistory({ trustee: 'validator 4' })) }
}
