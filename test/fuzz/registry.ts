/**
 * Every decoder of the product that takes foreign bytes or text. `test/decoders.test.ts` looks for exported
 * functions whose names say that they decode, and fails for one that is neither here nor among the
 * exceptions.
 */

import { accelerators } from './targets/accelerators.ts'
import { archives } from './targets/boards.ts'
import { ceremonyMessages } from './targets/ceremony.ts'
import { companions } from './targets/companions.ts'
import { boardFiles, compactForms } from './targets/election.ts'
import { enrolmentDesks } from './targets/enrolment.ts'
import { openedHomes } from './targets/homes.ts'
import { chainDecoders, paperDecoders, stateDecoders } from './targets/ledger.ts'
import { lightDecoders } from './targets/light.ts'
import { peoplesLists } from './targets/lists.ts'
import { logIns } from './targets/log-ins.ts'
import { responses, gossip } from './targets/network.ts'
import { commandFiles, homeFiles, preparedBallots, reports } from './targets/node.ts'
import { baseDecoders, consensusDecoders, cryptoDecoders } from './targets/pieces.ts'
import { questionTypes } from './targets/question-types.ts'
import { repaired } from './targets/repair.ts'
import { requestDecoders } from './targets/requests.ts'
import { returnCodes } from './targets/return-codes.ts'
import { signedThings } from './targets/signed.ts'
import { databaseDecoders, walDecoders } from './targets/storage.ts'
import { streams } from './targets/streams.ts'
import { webInputs } from './targets/web.ts'
import type { FuzzTarget } from './types.ts'

/** Functions that are named like decoders and are exercised by the targets of others, and why. */
export const EXCEPTIONS: Readonly<Record<string, string>> = {
  'core/crypto/kernel/checks.ts decodeChecked': 'inside decodePoint and pointRefusals',
  'core/crypto/kernel/kernel-texts.ts readTexts': 'inside auditArchive',
  'core/election/audit/plain-files.ts readPlainFiles': 'inside auditArchive',
  'core/election/formats/json.ts decodeJson':
    'the way into all JSON of the board: each of its shapes is a target',
  'core/election/formats/json.ts parseJson': 'inside decodeJson, and for explanations after it',
  'core/election/roll.ts parseRoll': 'does the same as parsePublicCredentials, by the same code',
  'core/election/questions.ts readQuestions': 'inside parseElection, for archives',
  'core/election/formats/questions-json.ts readAnyQuestions': 'inside parseAnyElection',
  'apps/office/reading/drafts/rules.ts readRuled': 'inside readDraft',
  'core/election/election.ts parseElectionWith': 'inside parseElection and parseAnyElection',
}

/**
 * Functions whose names begin as those of readers do, and that read nothing foreign themselves: they ask a
 * peer or open a file and hand the bytes to a decoder that is a target.
 */
export const READERS: Readonly<Record<string, string>> = {
  'core/election/ceremony/share.ts openShare': 'shareWithin',
  'core/election/return-codes/key.ts openReturnShare': 'decodeTransaction',
  'core/election/return-codes/envelopes.ts openEnvelopes': 'verifyEnvelopes, parseOpeningText',
  'apps/office/reading/archives/companion.ts readCompanion': 'decodeCompanion',
  'apps/office/reading/archives/proofs.ts readProofs': 'decodeProofsFile',
  'client/questions/series.ts readSeries': 'decodeElectionProof',
  'client/questions/series.ts readMember': 'decodeElectionProof',
  'client/archive/declaration.ts readDeclarationProof':
    'decodeElectionProof, decodeGovernanceProof, decodeTransaction',
  'client/questions/status.ts readElectionStatus': 'decodeElectionProof',
  'client/verdict/lots.ts openTieOf': 'nothing: it finds a tie that is open',
  'client/verdict/lots.ts openTies': 'nothing: it finds the ties that are open',
  'apps/office/reading/voters/open-columns.ts openColumns':
    'nothing: it finds the columns whose meaning is open',
  'apps/office/reading/voters/open-columns.ts openColumnDoubt': 'nothing: it words a doubt',
  'node/log-writer.ts openStderr': 'nothing: it only writes',
  'node/open-files.ts readFileLimit': 'nothing foreign: one number from the kernel',
  'apps/office/plans/changes/scope.ts readOrigin': 'decodeElectionProof',
  'apps/office/plans/changes/scope.ts readFamily': 'decodeElectionProof',
  'apps/office/plans/ending/release.ts readOriginals': 'decodeElectionProof',
  'apps/office/plans/ending/succession.ts readDecisions': 'decodeGovernanceProof',
  'apps/office/files.ts readAtMost': 'nothing: it only joins bytes',
  'client/blocks.ts readBlocks': 'decodeCertifiedBlock, decodeBlock',
  'client/blocks.ts readBlock': 'decodeCertifiedBlock, decodeBlock',
  'client/blocks.ts readHeader': 'decodeLightBlock',
  'client/blocks.ts readOldBlocks': 'decodeCertifiedBlock, decodeBlock',
  'client/voter.ts openLightClient': 'parseGenesis, openLightStore',
  'client/voter.ts openVoter': 'parseGenesis, openLightStore',
  'client/reads.ts readElection': 'electionCheck',
  'client/reads.ts readTransaction': 'decodeTransaction',
  'client/reads.ts readBallot': 'decodeBallotProof, verifyBallot',
  'client/questions/ballots.ts readVoter': 'readBallot',
  'client/questions/ballots.ts readStatus': 'readBallot, readElection',
  'client/questions/ballots.ts readPlace': 'readBallot',
  'client/questions/ballots.ts readStanding': 'readTransaction, readBallot',
  'client/questions/ballots.ts readCounting': 'readBallot, readTransaction',
  'client/questions/exchanges.ts readExchanges': 'readElection',
  'client/questions/exchanges.ts readIfThere': 'readElection',
  'client/enrolment/open-exchanges.ts openExchanges': 'readElection',
  'client/enrolment/desks.ts readDesk': 'parseNotice',
  'client/questions/boards.ts readTurnout': 'decodeSummaryProof',
  'client/questions/boards.ts readGrowth': 'decodeBoardGrowthProof',
  'client/questions/offices.ts readValidators': 'decodeValidatorsProof',
  'client/questions/offices.ts readGovernance': 'decodeGovernanceProof',
  'client/questions/offices.ts readGenesis': 'readGovernance',
  'client/questions/results.ts readResult': 'readElection',
  'client/questions/results.ts readPoll': 'readElection, verifyPoll',
  'client/questions/follow.ts readDecision': 'readPoll, readResult',
  'client/archive/urn.ts readUrn': 'decodePlacedBallot, decodeTransaction, readRecords',
  'client/records/read.ts readRecords': 'decodeHeights, readOldBlocks, readElection',
  'client/records/read.ts readActs': 'decodeHeights, readOldBlocks, readElection',
  'client/records/read.ts readHeights': 'decodeHeights',
  'client/records/motions.ts readMotionsLike': 'readHeights, readOldBlocks, decodeTransaction',
  'client/records/struck-off.ts readStruckOff': 'readActs',
  'client/records/opened.ts readOpened': 'readTransaction, readBallot',
  'client/records/days.ts readDays': 'readBallot, readOldBlocks, decodeTransaction',
  'apps/office/register/turnout/paper-voters.ts readPaperVoters':
    'readVoterList, readEnrolments, readHolders',
  'apps/office/register/turnout/scans.ts readScans': 'readWorkbook, parsePaperCode',
  'apps/office/register/turnout/paper-codes.ts readPaperCode': 'parsePaperCode',
  'apps/office/register/codes/register.ts readRegister': 'readEnrolments, readHolders',
  'apps/office/register/codes/register.ts readRegisterFile':
    'readEnrolments, readHolders, fromBase64, decodeProof',
  'apps/office/register/turnout/participation.ts readParticipation': 'readRegister, archivedBallots',
  'node/keys/keys.ts readKeyFile': 'openKey',
  'node/keys/keys.ts readHttpToken': 'nothing: a line that is compared',
  'node/home/home.ts readSettings': 'parseSettings',
  'node/home/yaml-file.ts parseYaml': 'parseSettings, readStructured',
  'node/home/home.ts readAnyHome': 'readHome',
  'core/election/audit/audit.ts openAudit': 'auditArchive',
  'core/election/audit/ballots.ts openBallots': 'auditArchive',
  'core/election/audit/board.ts openBoard': 'auditArchive',
  'core/election/audit/files.ts readFiles': 'auditArchive',
  'core/election/audit/roll.ts readRoll': 'auditArchive',
  'core/election/audit/work.ts readBallot': 'auditArchive',
  'core/base/bytes.ts readBase64': 'a text that fromBase64 has checked',
  'node/zone-data.ts readZoneData': "the system's own files about time zones",
  'core/election/roll-pieces.ts readHex': 'parseRoll, auditArchive',
  'apps/office/reading/archives/file-source.ts openShared': 'a file as it is; what is in it, auditArchive',
  'node/home/trustee-decryptions.ts openDecryptions': 'nothing yet; each file is read under a schema of zod',
  'core/ledger/blocks/execute.ts openWorkspace': 'nothing: a state that is there already',
  'storage/file-database.ts openFileDatabase': 'decodeJournal; what is in the file, openChainStore',
  'storage/level-database.ts openLevelDatabase':
    "LevelDB's own files, which it checks; what is in them, openChainStore",
  'storage/indexed-database.ts openSharedDatabase': 'nothing: it calls openIndexedDatabase',
  'storage/indexed-database.ts openIndexedDatabase':
    "the browser's own files, which it checks; what is in them, openLightStore",
  'node/chain/migration.ts openStoredChain': 'openChainStore, decodeBlock, decodeTransaction',
  'node/home/home.ts openHome': 'readHome, openKey',
  'node/repair/repair.ts openRepair': 'checkChain, signedAccordingTo, readLastSigned',
  'apps/cli/operating/observe.ts openObserver': 'parseGenesis',
  'apps/cli/governance/decisions.ts readGovernanceState': 'readGovernance, readValidators',
  'apps/office/files.ts readInput': 'bytes with a limit, as they are',
  'apps/office/files.ts readText': 'readTextBytes',
  'apps/office/files.ts readBytesAs': 'each reader of a file',
  'apps/office/files.ts readAs': 'readText, then each reader of a file',
  'apps/cli/passphrase.ts readSecret': 'isCredential, openKey',
  'apps/cli/founding/genesis.ts readCard': 'decodeCard',
  'apps/office/register/codes/roll.ts readRoll': 'parsePublicCredentials',
  'apps/office/network.ts readTrust': 'parseGenesis',
  'apps/office/network.ts openClient': 'the readers of `client`',
  'apps/office/library/officer.ts openOfficer': 'loadKey, readTrust, openClient',
  'apps/office/library/administrator.ts openAdministrator': 'openOfficer',
  'apps/office/library/registrar.ts openRegistrar': 'openOfficer',
  'apps/office/site.ts readSite': 'parsePageAddress, parseSite',
  'apps/office/output/letters/letters.ts readLetters': 'readCredentials, parseRoll',
  'apps/office/output/mail/recipients.ts readRecipients': 'readHolders',
  'apps/office/register/codes/voters-page.ts readPages': 'parsePageAddress',
  'apps/cli/credential.ts readCredential': 'readSecret, parseLetterLink',
  'apps/cli/credentials/enrolment-file.ts readEnrolmentFile': 'parseEnrolmentFile',
  'apps/cli/credentials/redirect-server.ts openRedirectServer': 'nothing: it opens a server',
  'apps/cli/browser.ts openBrowser': 'nothing: it starts a browser',
  'core/ledger/changes/allowed.ts openRequests': 'nothing: it filters a record',
  'apps/enrolment/serving/ballot-submitter.ts readCastStates': 'nothing: what the server itself has stored',
  'apps/enrolment/evidence/lone-ballots.ts readLoneBallots':
    'fromJson, and the form of a ticket in readEntry',
  'apps/enrolment/evidence/file.ts readHead': 'parseHead',
  'apps/enrolment/evidence/file.ts readEntries': 'parseHead, readEntry',
  'apps/enrolment/serving/facts.ts readFacts': 'readElection of client/reads.ts',
  'apps/enrolment/key.ts readEnrolmentKey': 'parseEnrolmentKey',
  'apps/enrolment/entries/terms.ts parseExchange': 'parseAnyElection',
  'apps/enrolment/rolls/letters.ts readLetters': 'readHolders, parsePublicCredentials',
  'apps/enrolment/open.ts readServerFiles': 'parseGenesis, parseEnrolmentKey, readVoterList',
  'apps/enrolment/open.ts readPeople': 'readVoterList',
  'apps/enrolment/open.ts openEnrolmentServer': 'parseSettings, readServerFiles',
  'apps/enrolment/entries/records.ts readStatus': 'nothing: what the server itself has stored',
  'apps/enrolment/settings.ts readSettings': 'parseSettings',
  'apps/office/offices.ts openSession': 'nothing: a key and a connection that are open',
  'apps/office/plans/drafts/terms.ts readTerms': 'nothing: what the client has verified',
  'apps/office/register/codes/register.ts readSpareCodes': 'readCredentials',
  'apps/office/register/turnout/registered-list.ts readForRegisters': 'readVoterList',
  'apps/office/register/turnout/registered-list.ts readPeople': 'readVoterList',
  'apps/office/reading/voters/voters-in.ts readVoters': 'readVoterList',
  'apps/desk/model/follow-ups.ts readFollowUps': 'nothing: what the desk itself has stored',
  'apps/desk/model/voters/comparison.ts readPart': 'nothing: what the desk itself has stored',
  'apps/desk/store/keys.ts openKey': 'loadKey',
  'apps/desk/assets.ts readAsset': 'nothing: files of psephos itself',
  'node/web/api/reading.ts openReading': 'parseGenesis',
  'node/web/certificate.ts readCertificate': 'nothing: OpenSSL reads certificates and keys',
  'apps/pages/parts/translation.ts openTranslation': "nothing: the page's own texts",
  'apps/pages/results/network.ts openNetwork': 'parseGenesis',
  'apps/pages/results/recount/page.ts openRecount': 'auditArchive',
  'apps/pages/vote/network.ts openVoter': 'parseGenesis, openLightStore',
  'apps/pages/vote/receipts.ts openOwnBallots': 'nothing: what the page itself has stored in this browser',
  'apps/pages/vote/digits/tab.ts openTabBallots': 'nothing: what the page itself has stored in this tab',
  'apps/pages/vote/enrolment/enrolment.ts openEnrolment': "nothing: the page's own texts",
  'apps/pages/vote/enrolment/keys.ts openKeys': 'nothing: what the page itself has stored in this browser',
  'apps/pages/vote/reading.ts readElection': 'readElection of client/reads.ts',
  'apps/pages/vote/rules.ts openRules': "nothing: the page's own texts",
  'apps/pages/vote/kinds/kinds.ts openKinds': "nothing: the page's own texts",
}

let made: Promise<readonly FuzzTarget[]> | undefined

/** All targets, in the order of the folders; made once. */
export function allTargets(): Promise<readonly FuzzTarget[]> {
  made ??= make()
  return made
}

async function make(): Promise<readonly FuzzTarget[]> {
  return [
    ...baseDecoders(),
    ...cryptoDecoders(),
    ...compactForms(),
    ...accelerators(),
    ...boardFiles(),
    ...questionTypes(),
    ...archives(),
    ...ceremonyMessages(),
    ...returnCodes(),
    ...chainDecoders(),
    ...stateDecoders(),
    ...requestDecoders(),
    ...paperDecoders(),
    ...companions(),
    ...consensusDecoders(),
    ...gossip(),
    ...responses(),
    ...streams(),
    ...signedThings(),
    ...walDecoders(),
    ...(await databaseDecoders()),
    ...(await lightDecoders()),
    ...(await repaired()),
    ...homeFiles(),
    ...(await openedHomes()),
    ...commandFiles(),
    ...enrolmentDesks(),
    ...logIns(),
    ...peoplesLists(),
    ...webInputs(),
    await preparedBallots(),
    ...(await reports()),
  ]
}
