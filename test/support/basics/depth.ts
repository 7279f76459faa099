/** Says how much the tests search. `npm test -- --deep` asks for the full depth. */

export const IS_DEEP: boolean = process.env.PSEPHOS_DEEP === '1'

/** The number of parts of the deep tier. A usual run of CI takes one. */
export const SLICES = 40

/** Returns the part of these cases that a commit's hash chooses. They are dealt like cards. */
export function sliceOf<T>(
  cases: readonly T[],
  hex: string | undefined = process.env.PSEPHOS_SLICE,
): readonly T[] {
  const slice = hex ? Number(BigInt(`0x${hex}`) % BigInt(SLICES)) : undefined
  return cases.filter((_, index) => index % SLICES === slice)
}

/** The seed of the searches. A deep run draws a fresh one. */
export const SEED: number = Number(process.env.PSEPHOS_SEED ?? 1)

/** Where a search through successive seeds begins. It is 1 in the usual run. */
export const FIRST_SEED: number = 1000 * (SEED - 1) + 1

/** Returns `usual`, or `deep` in a deep run: a number of seeds or steps, or a list of cases. */
export function byDepth<T>(usual: T, deep: T): T {
  return IS_DEEP ? deep : usual
}

/** Returns `deep` as the number of a property's runs in a deep run, and otherwise a quarter of it. */
export function runsByDepth(deep: number): number {
  return byDepth(Math.ceil(deep / 4), deep)
}

/** Returns the `usual` seeds. A deep run adds `count` successive ones from {@link FIRST_SEED} on. */
export function seedsByDepth(usual: readonly number[], count: number): readonly number[] {
  return [...new Set([...usual, ...Array.from({ length: byDepth(0, count) }, (_, i) => FIRST_SEED + i)])]
}
