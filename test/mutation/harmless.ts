/** The mutants that need no test, by id, with the reason. They still count as not caught. */
export const HARMLESS: Readonly<Record<string, string>> = {}
