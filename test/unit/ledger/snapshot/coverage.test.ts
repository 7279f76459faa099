/** The state root of protocol version 7 covers all that later blocks read. That of version 6 does not. */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { checkTransaction } from '../../../../core/ledger/kinds/check.ts'
import { FREE_BALLOTS, SLOW_PERIOD_MS } from '../../../../core/ledger/limits.ts'
import { planSnapshot } from '../../../../core/ledger/snapshot/plan.ts'
import { encodeSnapshotRequest, formatSnapshotRequest } from '../../../../core/ledger/snapshot/request.ts'
import { BOARD_ENTRY_BYTES, encodeBoardDbKey } from '../../../../core/ledger/state/image.ts'
import { electionRecord, elections, type State, stateRoot } from '../../../../core/ledger/state/state.ts'
import { runsByDepth } from '../../../support/basics/depth.ts'
import * as end from '../../../support/ledger/endings.ts'
import { upgradeTo } from '../../../support/ledger/governance-builders.ts'
import {
  aBallot,
  aChainOfVersion,
  aDraft,
  anOpenElection,
  beleniosOf,
  cast,
  closeElection,
  extend,
  GENESIS_TIME,
  named,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { completePlan, type Image, loadImage } from '../../../support/ledger/snapshots.ts'
import { castOneByOne, follow, listScenes, PLAYS, playScenes, type Scene } from './scenes.ts'

const { uuid } = aDraft()

describe('an image that gives a replaced ballot to another voter', () => {
  /** Voter 0 casts all free ballots, and then voter 1 casts one. */
  function slowedDown(version: number): TestChain {
    const chain = aChainOfVersion(version)
    anOpenElection(chain, { draft: { closesAt: GENESIS_TIME + 6 * SLOW_PERIOD_MS } })
    castOneByOne(chain, ...new Array<number>(FREE_BALLOTS).fill(0), 1)
    return chain
  }

  function loadChanged({ state, image }: TestChain): ReturnType<typeof loadImage> {
    const entryAt = (position: number) => image.get(toHex(encodeBoardDbKey(0, position)))!
    const [key, first] = entryAt(0)
    const changed = first.with(-1, entryAt(FREE_BALLOTS)[1].at(-1)!)
    return loadImage(state, new Map(image).set(toHex(key), [key, changed]))
  }

  const REFUSED = {
    ok: false,
    error: { code: 'state-damaged', detail: 'election 0: the record does not follow from the lists' },
  }

  it('loads with the true root in version 6, and then takes a ballot that other nodes refuse', async () => {
    const chain = slowedDown(6)
    const changed = unwrap(await loadChanged(chain))
    assert.deepEqual(stateRoot(changed), stateRoot(chain.state))

    const ballot = named(chain.state, cast(aBallot(beleniosOf(chain, uuid), 0, undefined, 'one more')))
    const answerOf = (state: State): string => {
      const checked = checkTransaction(state, ballot, state.head.time + 1)
      return checked.ok ? 'ok' : checked.error.code
    }
    assert.deepEqual([chain.state, changed].map(answerOf), ['slowed-down', 'ok'])
  })

  it('is refused in version 7', async () => assert.deepEqual(await loadChanged(slowedDown(7)), REFUSED))

  it('is refused from the first block after the upgrade on', async () => {
    const chain = slowedDown(6)
    upgradeTo(chain, 7)
    assert.ok((await loadChanged(chain)).ok)
    extend(chain, [])
    assert.deepEqual(await loadChanged(chain), REFUSED)
  })
})

describe('the first block of version 7', () => {
  it('gives a tallied exchange its root while its election is live', () => {
    const { state } = playScenes(PLAYS.tickets, 6, 7)[0]!
    assert.deepEqual(
      elections(state).map(({ phase, votersRoot }) => [phase, votersRoot?.length]),
      [
        ['tallied', 32],
        ['open', 32],
      ],
    )
  })

  it('leaves an ended election as it is, whether its lists are in memory or not', () => {
    const chain = aChainOfVersion(6)
    anOpenElection(chain)
    castOneByOne(chain, 0, 0, 1)
    closeElection(chain, uuid)
    end.decryptBy(chain, uuid)
    upgradeTo(chain, 7)
    end.agreeOn(chain, uuid, end.declaring())
    // The chain keeps all lists. The scenes evict them, and compare each root.
    assert.equal(electionRecord(listScenes(chain).at(-1)!.state, uuid)!.votersRoot, undefined)
  })
})

type Entry = readonly [key: Uint8Array, value: Uint8Array]
const kindOf = ([key]: Entry): string => String.fromCharCode(key[0]!)
const pick = <T>(items: readonly T[], number: number): T => items[number % items.length]!

/** The numbers from which a test makes one edit. Half of the offsets are those of voters on a board. */
const CHOICES = fc.record({
  scene: fc.nat(),
  entry: fc.nat(),
  other: fc.nat(),
  offset: fc.oneof(
    fc.nat(),
    fc.nat(100).map((ballot) => (ballot + 1) * BOARD_ENTRY_BYTES - 1),
  ),
  mask: fc.constantFrom(1, 2, 3, 128),
})
type Choices = typeof CHOICES extends fc.Arbitrary<infer T> ? T : never

function flip(bytes: Uint8Array, { offset, mask }: Choices): Uint8Array {
  return bytes.with(offset % bytes.length, pick([...bytes], offset) ^ mask)
}

/** Returns the entry that an edit stores. `entry` is in the image for the first three, and may be for the others. */
const EDITS: Readonly<Record<string, (entry: Entry, choices: Choices) => Entry | undefined>> = {
  changed: ([key, value], choices) => [key, flip(value, choices)],
  dropped: () => undefined,
  'copied to another key': ([key, value], { other, mask }) => [
    key.with(other % 2 === 0 || key.length < 5 ? -1 : 4, (key.at(-1)! + mask) % 256),
    value,
  ],
  'taken from another height': (entry) => entry,
}

/** Whether an image is refused, or leads to all later blocks and survives a restart after them. */
async function isHarmless({ chain, state: honest }: Scene, image: Image): Promise<boolean> {
  const loaded = await loadImage(honest, image)
  if (!loaded.ok) return true

  let state: State | undefined = loaded.value
  for (const block of chain.blocks.slice(honest.head.height)) state &&= follow(chain, state, image, block)
  return state !== undefined && (await loadImage(honest, image)).ok
}

/** Says that each edit of this kind of entry is harmless. */
function editsAreHarmless(scenes: readonly Scene[], kind: string, edit: string): fc.Property<[Choices]> {
  const entriesOf = ({ image }: Scene): Entry[] => [...image.values()].filter((one) => kindOf(one) === kind)
  const sources = scenes.filter((scene) => entriesOf(scene).length > 0)
  assert.ok(sources.length > 0, `no scene has an entry ${kind}`)

  return fc.asyncProperty(CHOICES, (choices) => {
    const source = pick(sources, choices.scene)
    const entry = pick(entriesOf(source), choices.entry)
    const ofChain = scenes.filter(({ chain }) => chain === source.chain)
    const scene = edit === 'taken from another height' ? pick(ofChain, choices.other) : source

    const image = new Map(scene.image)
    const edited = EDITS[edit]!(entry, choices)
    if (edited === undefined) image.delete(toHex(entry[0]))
    else image.set(toHex(edited[0]), edited)
    return isHarmless(scene, image)
  })
}

describe('a snapshot', () => {
  let stored: readonly Scene[] = []
  let fetched: readonly (Scene & ReturnType<typeof completePlan>)[] = []
  before(() => {
    const { parts, ...small } = PLAYS
    stored = [
      ...Object.values(small).flatMap((play) => playScenes(play, 7)),
      ...[...Object.values(small), parts].flatMap((play) => playScenes(play, 6, 7)),
    ]
    fetched = stored.map((scene) => ({ ...scene, ...completePlan(planSnapshot(scene.header), scene.state) }))
  })

  it('gives a state that executes all later blocks', async () => {
    for (const scene of fetched) {
      const loaded = unwrap(await loadImage(scene.state, scene.image))
      assert.deepEqual(loaded.head, scene.state.head)
      assert.ok(await isHarmless(scene, new Map(scene.image)))
    }
  })

  // The entry `h` is left out, because a node makes it from the certified header.
  for (const kind of 'abcgkmnopqrstuv')
    it(`is refused or harmless with an entry ${kind} that is changed, dropped or added`, async () => {
      for (const edit of Object.keys(EDITS))
        await fc.assert(editsAreHarmless([...stored, ...fetched], kind, edit), { numRuns: runsByDepth(80) })
    })

  it('would not be harmless in version 6', async () => {
    const property = editsAreHarmless(playScenes(PLAYS.paper, 6), 'b', 'changed')
    await assert.rejects(
      async () => await fc.assert(property, { numRuns: 5000 }),
      ({ cause }: Error) => /returning false/.test(String(cause)),
    )
  })

  const FORGERIES: readonly ((bytes: Uint8Array, other: Uint8Array, choices: Choices) => Uint8Array)[] = [
    (bytes, _, choices) => flip(bytes, choices),
    (bytes, _, { offset }) => bytes.subarray(0, offset % bytes.length),
    (bytes, _, { mask }) => Uint8Array.from([...bytes, ...new Uint8Array(4 * mask)]),
    (_, other) => other,
  ]
  const KINDS =
    'summary roots election contents roll pendingRoll board strikes ciphertexts tickets mixnet parts'

  for (const kind of KINDS.split(' '))
    it(`refuses each piece ${kind} but the true one, and then takes that`, async () => {
      const all = fetched.flatMap((scene) =>
        scene.pieces.flatMap((piece) => (piece.request.kind === kind ? { scene, piece } : [])),
      )
      assert.ok(all.length > 0, `no scene has a piece ${kind}`)

      const property = fc.property(CHOICES, (choices) => {
        const { scene, piece } = pick(all, choices.scene)
        const plan = planSnapshot(scene.header)
        for (const { request, bytes } of scene.pieces.slice(0, scene.pieces.indexOf(piece)))
          unwrap(plan.accept(request, bytes))

        const listMissing = (): string[] =>
          Array.from(plan.missing(), (one) => toHex(encodeSnapshotRequest(one)))
        const missing = listMissing()
        const detail = `the piece ${formatSnapshotRequest(piece.request)} does not match the certified state`
        for (const forge of FORGERIES) {
          const forged = forge(piece.bytes, pick(all, choices.other).piece.bytes, choices)
          if (equalBytes(forged, piece.bytes)) continue
          assert.deepEqual(plan.accept(piece.request, forged), {
            ok: false,
            error: { code: 'bad-piece', detail },
          })
        }
        assert.deepEqual(listMissing(), missing)
        unwrap(plan.accept(piece.request, piece.bytes))
      })
      await fc.assert(property, { numRuns: runsByDepth(120) })
    })
})
