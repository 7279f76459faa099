/** Cuts the work of loading into slices, so that a running node can do other work between them. */
import {
  collectListValues,
  computeMerkleListRoot,
  createZeroMerkleList,
  type ListTree,
  withListValues,
} from '../trees/list-tree.ts'

/** A computation that yields after each slice of its work. */
export type SlicedWork<T> = Generator<void, T, void>

/** Maximum number of a list's values in one slice, which then takes about a millisecond. */
export const SLICE_VALUES = 1024

/** Runs all slices, and awaits `pause` between them, if there is one. */
export async function runInSlices<T>(work: SlicedWork<T>, pause?: () => Promise<void>): Promise<T> {
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
    if (pause !== undefined) await pause()
  }
}

/** Makes a list like `buildListFromGetter`, and hashes it as it grows. */
export function* buildListInSlices(
  depth: number,
  length: number,
  getValue: (index: number) => Uint8Array | undefined,
): SlicedWork<ListTree> {
  let list = createZeroMerkleList(depth, length)
  for (let from = 0; from < length; from += SLICE_VALUES) {
    list = withListValues(list, collectListValues(from, Math.min(length, from + SLICE_VALUES), getValue))
    computeMerkleListRoot(list)
    yield
  }
  return list
}
