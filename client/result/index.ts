/**
 * The model of a result, which terminal, desk, report, pages and API draw. It imports only types from other
 * folders, so that an audit starts without loading the client.
 */
export * from './figures.ts'
export * from './model.ts'
export * from './rows.ts'
