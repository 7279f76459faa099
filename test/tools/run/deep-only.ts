/**
 * The files that the usual run leaves out, each with the usual file that has its behaviour. A file belongs here
 * only if it repeats that behaviour with another browser, size, seed or way to install.
 */
export const DEEP_ONLY: Readonly<Record<string, string>> = {}
