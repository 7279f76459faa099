/** The option of Node.js with which a process of a test imports TypeScript, in any directory. */
export const WITH_LOADER: string = `--import=${new URL('../../../scripts/loader.js', import.meta.url)}`
