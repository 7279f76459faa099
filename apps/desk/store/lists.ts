/** Small functions on lists that all layers of the desk use. */

/** Returns the choice that a text names; undefined if it names none. */
export function oneOf<T extends string | number>(
  choices: readonly T[],
  text: string | undefined,
): T | undefined {
  return choices.find((choice) => `${choice}` === text)
}

export function listNames(items: readonly { readonly name: string }[]): string[] {
  return items.map(({ name }) => name)
}
