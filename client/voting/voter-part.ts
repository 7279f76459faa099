/** What the library needs for a voter's credential or ballot. A page that only reads does not load it. */
export { ballotIdOf, readBallotStatus, readStatus } from '../queries/ballots.ts'
export { readExchanges } from '../queries/exchanges.ts'
export { lookUpPaper } from '../queries/look-up.ts'
export { resumeBallot } from './cast.ts'
export { credentialOf, prepareBallot } from './prepare.ts'
export { readReceiptStatus } from './receipt-status.ts'
