/** The shared helpers that build, filter and sort lists, and that turn lists into numbers, maps and objects. */
import assert from 'node:assert/strict'
import {
  clamp,
  hasFields,
  indexBy,
  mapValues,
  maxOf,
  minOf,
  objectFrom,
  setOf,
} from '../../../core/base/collections.ts'
import {
  collect,
  compact,
  countDistinct,
  countFrom,
  countWhere,
  flatMapAsync,
  includesAll,
  includesAny,
  indexesWhere,
  intersect,
  itemsAt,
  mapAsync,
  rotate,
  sortBy,
  sortByText,
  sortDescending,
  sortNumbers,
  tabulate,
  unique,
  without,
} from '../../../core/base/lists.ts'

const lengthOf = (text: string): number => text.length

describe('the lists', () => {
  it('are built from indexes, and are empty for a negative length', () => {
    assert.deepEqual(tabulate(3, String), ['0', '1', '2'])
    assert.deepEqual(tabulate(-1, String), [])
    assert.deepEqual(countFrom(5, 2), [5, 6])
    assert.deepEqual(itemsAt(['a', 'b', 'c'], [2, 0, 2]), ['c', 'a', 'c'])
    assert.deepEqual(
      indexesWhere([0, 5, 2], (item, i) => item === i),
      [0, 2],
    )
  })

  it('lose only false and undefined when they are compacted', () => {
    assert.deepEqual(compact([0, false, '', undefined, null]), [0, '', null])
  })

  it('collect all but null and undefined, and flatten one level of arrays', () => {
    const bytes = Uint8Array.of(1, 2)
    const items = [0, null, '', undefined, false, [1, [2]], bytes]
    assert.deepEqual(
      collect<unknown, unknown>(items, (item) => item),
      [0, '', false, 1, [2], bytes],
    )
  })

  it('keep their order and repeats when an array, a set or a map filters them', () => {
    for (const members of [[1, 3], new Set([1, 3]), new Map([1, 3].map((key) => [key, undefined]))]) {
      assert.deepEqual(without([4, 3, 2, 4], members), [4, 2, 4])
      assert.deepEqual(intersect([3, 2, 1, 3], members), [3, 1, 3])
      assert.deepEqual(
        [[2, 3], [2], []].map((items) => includesAny(members, items)),
        [true, false, false],
      )
      assert.deepEqual(
        [[3], [2, 3], []].map((items) => includesAll(members, items)),
        [true, false, true],
      )
    }
  })

  it('are counted, and keep the first of equal items', () => {
    assert.equal(countWhere(['a', '', 'b'], lengthOf), 2)
    assert.equal(countDistinct(['a', 'bb', 'c'], lengthOf), 2)
    assert.deepEqual(unique([2, 1, 2]), [2, 1])
  })

  it('are sorted as copies, with ties in their order in both directions', () => {
    const texts = Object.freeze(['bb', 'z', 'aa', 'Z'])
    assert.deepEqual(sortBy(texts, lengthOf), ['z', 'Z', 'bb', 'aa'])
    assert.deepEqual(sortDescending(texts, lengthOf), ['bb', 'aa', 'z', 'Z'])
    assert.deepEqual(sortByText(texts, String), ['Z', 'aa', 'bb', 'z'])
    assert.deepEqual(sortNumbers(new Set([10, 9, -1])), [-1, 9, 10])
  })

  it('are rotated, and stay as they are at either end', () => {
    assert.deepEqual(rotate([1, 2, 3], 1), [2, 3, 1])
    for (const first of [0, 3]) assert.deepEqual(rotate([1, 2, 3], first), [1, 2, 3])
  })

  it('start all work at once, and give the results in the order of the items', async () => {
    const finishers: (() => void)[] = []
    const results = mapAsync(
      ['a', 'b'],
      (item, i) => new Promise((resolve) => finishers.push(() => resolve(item + i))),
    )
    assert.equal(finishers.length, 2)
    for (const finish of finishers.toReversed()) finish()
    assert.deepEqual(await results, ['a0', 'b1'])
    assert.deepEqual(await flatMapAsync([5, 6], async (item, i) => [item, [i]]), [5, [0], 6, [1]])
  })

  it('fail without waiting for the other work', async () => {
    const work = [new Promise(() => {}), Promise.reject(new Error('failed'))]
    await assert.rejects(
      mapAsync(work, (promise) => promise),
      /failed/,
    )
  })

  it('become maps, sets and objects', () => {
    assert.deepEqual(
      [...indexBy(['a', 'bb', 'c'], lengthOf)],
      [
        [1, 'c'],
        [2, 'bb'],
      ],
    )
    assert.deepEqual([...setOf(['bb', 'a', 'cc'], lengthOf)], [2, 1])
    assert.deepEqual(
      objectFrom(['a', 'b'], (key, i) => key + i),
      { a: 'a0', b: 'b1' },
    )
    assert.deepEqual(Object.keys(objectFrom(['__proto__'], () => ({}))), ['__proto__'])
    assert.deepEqual(
      mapValues({ a: 1 }, (value: number, key) => key + value),
      { a: 'a1' },
    )
    assert.deepEqual([{}, { a: undefined }].map(hasFields), [false, true])
  })
})

describe('the limits of numbers', () => {
  it('let the upper end win in a reversed range', () => {
    assert.deepEqual(
      [0, 2, 9].map((value) => clamp(value, 1, 3)),
      [1, 2, 3],
    )
    assert.deepEqual(
      [0, 2, 9].map((value) => clamp(value, 3, 1)),
      [1, 1, 1],
    )
  })

  it('respect a floor or a ceiling, and are infinite for no items', () => {
    assert.deepEqual([maxOf([-2, -1], Number), maxOf([-2], Number, 0), maxOf([], Number)], [-1, 0, -Infinity])
    assert.deepEqual([minOf([2, 1], Number), minOf([2], Number, 0), minOf([], Number)], [1, 0, Infinity])
  })

  it('are found among more items than a call has room for', () => {
    const numbers = countFrom(1, 300_000)
    assert.deepEqual([minOf(numbers, Number), maxOf(numbers, Number)], [1, 300_000])
  })
})
