/** What the dashboards of whole nodes say while validators stop and start, checked against what really runs. */
import { strict as assert } from 'node:assert'
import { reportText } from '../../../apps/cli/operating/report-text.ts'
import type { Diagnostics } from '../../../node/monitoring/health/diagnostics.ts'
import { type Story, tellStory } from '../../../node/monitoring/health/story.ts'
import { sleep } from '../../../node/system/time/clock.ts'
import type { Database } from '../../../storage/types.ts'
import { byDepth } from '../../support/basics/depth.ts'
import { aDisk, aNodeNetwork, nameOf } from '../../support/node/node-network.ts'
import { ToleranceWorld } from '../../tools/simulate/tolerance/world.ts'

const SAMPLE_MS = 500
/** Longer than a node needs to find a validator silent, and the next block overdue. */
const SETTLED_MS = 20_000

/** For each validator: for how long it has run, or minus the time for which it has been stopped. */
type Truth = readonly number[]

function listContradictions(report: Diagnostics, story: Story, truth: Truth): readonly string[] {
  const { validators, checks, tolerance, lastHeight } = report
  const text = [story.title, ...story.reasons.map((reason) => reason.text)].join(' ')
  const up = validators.filter(({ state }) => state === 'up').length
  const saysWorking = /^(All is well|Working)/.test(story.title)
  const isReady = checks.every(({ ok }) => ok)
  const isSettled = truth.every((ms) => Math.abs(ms) >= SETTLED_MS)
  const running = truth.filter((ms) => ms > 0).length
  const steady = validators.filter(({ index }) => truth[index]! === Infinity)
  const stateOf = (name: string): string | undefined => validators.find((one) => one.name === name)?.state
  const namesBefore = (words: string): readonly string[] =>
    new RegExp(`((?:validator \\d(?:, | and )?)+) ${words}`).exec(text)?.[1]?.match(/validator \d/g) ?? []

  const faults: Readonly<Record<string, boolean>> = {
    'works without a quorum': saysWorking && (up < 3 || tolerance!.blocks.atMost < 0 || !isReady),
    'works, and lacks validators': saysWorking && /too few|cannot go ahead|overdue/.test(text),
    'promises although it does not work': !saysWorking && /survives|goes on|rests|can stop/.test(text),
    'is ready, and does not work': story.title.startsWith('Not working') && isReady,
    'is well with a validator that is not up': story.state === 'ok' && up < 4,
    'counts otherwise than its table': /only (\d)/.test(text) && !text.includes(`only ${up} `),
    'calls a validator stopped that its table does not': namesBefore('(?:is|are) stopped').some(
      (name) => stateOf(name) !== 'down',
    ),
    'names a validator that is up': validators.some(
      ({ name, state }) => state === 'up' && text.includes(name),
    ),
    'shows a running validator as down': validators.some(
      ({ index, state }) => state === 'down' && truth[index]! > 3000,
    ),
    'blames a validator that ran throughout': steady.some(
      ({ name, state }) => state === 'down' || state === 'not-voting' || lastHeight?.late.includes(name),
    ),
    'has a broken sentence': [story.title, ...story.reasons.map((reason) => reason.text)].some(
      (sentence) => !/^([A-Z]|validator \d).*\.$/.test(sentence),
    ),
    'is wrong in the end':
      isSettled &&
      (saysWorking !== running >= 3 ||
        validators.some(({ index, state }) => truth[index]! > 0 !== (state === 'up'))),
  }
  return Object.keys(faults).flatMap((fault) => (faults[fault] ? [`${fault}: ${text}`] : []))
}

/** Stops a validator at its first step and starts it at its second. Returns the titles that the nodes showed. */
async function watch(steps: readonly number[], gapMs: number, isResting: boolean): Promise<Set<string>> {
  const world = new ToleranceWorld(4)
  const { network } = world
  for (const index of world.seated) await world.start(index)
  await network.run(10_000)
  if (isResting) await world.rest()

  const changedAt = world.seated.map(() => -Infinity)
  const titles = new Set<string>()
  const sampleFor = async (ms: number): Promise<void> => {
    for (let passed = 0; passed < ms; passed += SAMPLE_MS) {
      await network.run(SAMPLE_MS)
      // A rest excuses silence for longer.
      const ages = changedAt.map((at) => (network.clock.monotonic() - at) / (isResting ? 3 : 1))
      const truth = ages.map((age, index) => (network.running.has(index) ? age : -age))
      for (const [index, { node }] of network.running) {
        const report = node.diagnostics()
        const story = tellStory(report, [])
        titles.add(story.title)
        const [fault] = listContradictions(report, story, truth)
        assert.equal(fault, undefined, `${nameOf(index)} at ${truth} ${fault}`)
      }
    }
  }

  for (const index of steps) {
    await (network.running.has(index) ? network.stop(index) : world.start(index))
    changedAt[index] = network.clock.monotonic()
    await sampleFor(gapMs)
  }
  await sampleFor(SETTLED_MS)
  await network.stopAll()
  return titles
}

/** Lists all orders in which two validators stop and start. */
function listOrders(a: number, b: number): readonly (readonly number[])[] {
  return [
    [a, a, b, b],
    [a, b, a, b],
    [a, b, b, a],
    [b, a, a, b],
    [b, a, b, a],
    [b, b, a, a],
  ]
}

describe('the story of a node', () => {
  // Validators propose in turn, so each pair is like one of these: two neighbours, or two opposite ones.
  for (const steps of [...listOrders(2, 3), ...listOrders(1, 3).slice(0, byDepth(3, 6))])
    for (const gapMs of byDepth([2000, 24_000], [500, 2000, 9000, 24_000, 130_000]))
      it(`has no contradiction while validators ${steps} stop and start, ${gapMs} ms apart`, async () => {
        const titles = await watch(steps, gapMs, false)
        if (gapMs >= SETTLED_MS)
          assert.equal(titles.has('Not working: too few validators vote.'), steps[0] !== steps[1])
      })

  it('has none while the network rests', async () => {
    assert.ok((await watch([3, 2, 2, 3], 65_000, true)).has('Not working: too few validators vote.'))
  })

  it('names a slow disk once it has been slow for a while, and only at its own node', async () => {
    const network = aNodeNetwork(4)
    const { database } = aDisk()
    const write: Database['write'] = (batch) =>
      network.running.size < 4
        ? database.write(batch)
        : sleep(network.clock, 300).then(() => database.write(batch))
    await network.start(0, { database: { ...database, write } })
    for (const index of [1, 2, 3]) await network.start(index)
    const listCodes = (index: number): readonly string[] =>
      network.running
        .get(index)!
        .node.diagnostics()
        .situations.map(({ code }) => code)

    await network.run(10_000)
    assert.deepEqual(listCodes(0), [])
    await network.run(15_000)
    assert.deepEqual([listCodes(0), listCodes(1)], [['slow-disk'], []])
    assert.match(reportText(network.running.get(0)!.node.diagnostics()), /is ready, but needs attention/)
    await Promise.all([network.stopAll(), network.run(1000)])
  })

  it('has none while three validators are down', async () => {
    assert.ok((await watch([3, 2, 1, 3, 2, 1], 15_000, false)).has('Not working: this node is cut off.'))
  })
})
