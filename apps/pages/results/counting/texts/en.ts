/** How a count explains itself, in English. Terminals have the same texts. */
export { COUNT_TEXTS as TEXTS } from '../../../../../client/counting/index.ts'
