/** The English texts belong to the client, because commands and reports have them, too. */
export { CUSTODY_TEXTS as TEXTS } from '../../../../../client/custody/index.ts'
