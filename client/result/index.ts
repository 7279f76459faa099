/**
 * The model of a result. The terminal, the clerk's desk, reports, pages and the API all display this model.
 * It imports only types from other folders, so that an audit starts without loading the client.
 */
export * from './figures.ts'
export * from './model.ts'
export * from './rows.ts'
