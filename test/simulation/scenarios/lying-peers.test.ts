/**
 * A client against peers that lie, each a file in test/support/liars: whatever is asked, no answer is ever a
 * wrong one; where all lie, the error says who and why; and one honest peer among those asked is enough for
 * the right answer.
 */

import { strict as assert } from 'node:assert'
import { denier } from '../../support/liars/denier.ts'
import { endless } from '../../support/liars/endless.ts'
import { forger } from '../../support/liars/forger.ts'
import { keySwapper } from '../../support/liars/key-swapper.ts'
import { minority } from '../../support/liars/minority.ts'
import { mute } from '../../support/liars/mute.ts'
import { oversized } from '../../support/liars/oversized.ts'
import { resultSwapper } from '../../support/liars/result-swapper.ts'
import { rollSwapper } from '../../support/liars/roll-swapper.ts'
import {
  aClientOf,
  aScene,
  honestResponses,
  type Liar,
  type LiarScene,
  QUERIES,
} from '../../support/liars/scene.ts'
import { subjectChanger } from '../../support/liars/subject-changer.ts'
import { truncator } from '../../support/liars/truncator.ts'

const LIARS: Readonly<Record<string, (scene: LiarScene) => Liar>> = {
  'T24 T26 shows a ceremony and a key of its own': keySwapper,
  'T25 T26 leaves out the end of the board': truncator,
  'T26 shows another result, with its decryptions': resultSwapper,
  'T26 shows the roll of other voters': rollSwapper,
  'T26 changes a bit of its proofs': forger,
  'T26 denies everything, with proofs about something else': denier,
  'T29 shows another history that one validator too few has signed': minority,
  'T26 answers about another ballot and another voter': subjectChanger,
  'T26 says nothing to any question': mute,
  'T32 answers with more bytes than any answer has': oversized,
  'T32 answers without end': endless,
}

describe('a client of a peer that', () => {
  const scene = aScene()
  let right: Awaited<ReturnType<typeof honestResponses>>

  before(async () => {
    right = await honestResponses(scene)
  })

  for (const [lie, make] of Object.entries(LIARS)) {
    it(`${lie}: is told nothing wrong by three of its kind, and knows whom not to believe`, async () => {
      const liar = make(scene)
      for (const [question, ask] of Object.entries(QUERIES)) {
        const { client, close } = await aClientOf(scene, [liar, liar, liar])
        const answer = await ask(client, scene)
        if (!answer.ok && (answer.error.code === 'untrusted-answer' || answer.error.code === 'no-peer'))
          assert.match(answer.error.detail, /peer-1.*peer-2.*peer-3.*: /, question)
        else assert.deepEqual(answer, right.get(question), question)
        await close()
      }
    })

    it(`${lie}: has the right answer as soon as one honest peer is asked`, async () => {
      const liar = make(scene)
      for (const [question, ask] of Object.entries(QUERIES)) {
        const { client, close } = await aClientOf(scene, [liar, { view: scene.view }, liar])
        assert.deepEqual(await ask(client, scene), right.get(question), question)
        await close()
      }
    })
  }
})
