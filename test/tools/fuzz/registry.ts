/**
 * Every decoder of the product that takes foreign bytes or text. `test/unit/repository/decoders.test.ts` looks for exported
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
import { gossip, responses } from './targets/network.ts'
import { commandFiles, homeFiles, preparedBallots, reports } from './targets/node.ts'
import { baseDecoders, consensusDecoders, cryptoDecoders } from './targets/primitives.ts'
import { questionTypes } from './targets/question-types.ts'
import { repaired } from './targets/repair.ts'
import { requestDecoders } from './targets/requests.ts'
import { returnCodes } from './targets/return-codes.ts'
import { signedThings } from './targets/signed.ts'
import { snapshots } from './targets/snapshots.ts'
import { databaseDecoders, walDecoders } from './targets/storage.ts'
import { streams } from './targets/streams.ts'
import { webInputs } from './targets/web.ts'
import type { FuzzTarget } from './types.ts'

/** Functions that are named like decoders and are exercised by the targets of others, and why. */
export const EXCEPTIONS: Readonly<Record<string, string>> = {
  'core/crypto/kernel/point-checks.ts decodeChecked': 'inside decodePoint and findPointFaults',
  'core/crypto/kernel/kernel-texts.ts readTexts': 'inside auditArchive',
  'client/links.ts readLink': 'has a property test of its own, in test/unit/client/links.test.ts',
  'core/election/archive/read-tar.ts parseOctal': 'inside the readers of archives',
  'core/election/audit/plain-files.ts readPlainFiles': 'inside auditArchive',
  'core/election/formats/json.ts decodeJson':
    'the way into all JSON of the board: each of its shapes is a target',
  'core/election/formats/json.ts parseJson': 'inside decodeJson, and for explanations after it',
  'core/election/voters/roll.ts parseRoll': 'does the same as parsePublicCredentials, by the same code',
  'core/election/setup/questions.ts readQuestions': 'inside parseElection, for archives',
  'core/election/formats/questions-json.ts readAnyQuestions': 'inside parseAnyElection',
  'apps/office/importing/drafts/budgets/read.ts parseBudget': 'inside readDraft',
  'apps/office/importing/drafts/rules.ts readRuled': 'inside readDraft',
  'core/election/setup/election.ts parseElectionWith': 'inside parseElection and parseAnyElection',
}

/**
 * Functions whose names begin as those of readers do, and that read nothing foreign themselves: they ask a
 * peer or open a file and hand the bytes to a decoder that is a target.
 */
export const READERS: Readonly<Record<string, string>> = {
  'node/offline/check-keys.ts readPublicKeys': 'the readers of key files',
  'core/election/dkg/share.ts openShare': 'decryptShare',
  'core/election/return-codes/key.ts openReturnShare': 'decodeTransaction',
  'core/election/return-codes/envelopes.ts openEnvelopes': 'verifyEnvelopes, parseOpeningText',
  'apps/office/base/files/decode-text.ts readUnicode': 'readTextBytes',
  'apps/office/counting/budgets/count-budget.ts readBudgetFile': 'readPabulib',
  'apps/office/audit/sidecar-files.ts readCompanion': 'decodeCompanion',
  'apps/office/audit/named-files.ts openArchives': 'readDossier',
  'apps/office/audit/file-source.ts openInput': 'nothing: it only opens a file',
  'apps/office/audit/file-source.ts openDescriptor': 'nothing: it only opens a file',
  'client/records/archive-status.ts readPollPlace': 'three fields of JSON, whose types it checks',
  'apps/pages/results/recount/open-file.ts openFile': 'readDossier, readArchive',
  'apps/office/audit/sidecar-files.ts readProofs': 'decodeProofsFile',
  'client/archive/declaration.ts readDeclarationProof':
    'decodeElectionProof, decodeGovernanceProof, decodeTransaction',
  'client/light/light-block.ts decodeSignedHead': 'decodeHeader, decodeCertificate',
  'client/light/light-block.ts decodeSignedHeader': 'inside verifyForkFile and openLightStore',
  'client/light/light-block.ts decodeSentLightBlock': 'inside parseAndVerifyCheckpoint and openLightStore',
  'client/light/verify-skipping.ts decodeLightTrace': 'decodeLightBlock',
  'client/queries/status.ts readElectionStatus': 'decodeElectionProof',
  'client/verdict/lots.ts openTieOf': 'nothing: it finds a tie that is open',
  'client/verdict/lots.ts openTies': 'nothing: it finds the ties that are open',
  'apps/cli/roll/strike.ts openPaperFile': 'readVoterList, readEnrolments, readHolders',
  'apps/cli/roll/carry.ts openPaperList': 'readVoterList, readEnrolments, readHolders',
  'apps/office/importing/voters/open-columns.ts openColumns':
    'nothing: it finds the columns whose meaning is open',
  'apps/office/importing/voters/open-columns.ts openColumnWarning': 'nothing: it words a doubt',
  'apps/cli/support/ask-recorder.ts readRecorded': "nothing foreign: the node's own files",
  'apps/cli/support/logs.ts readJournal': 'jsonOf',
  'apps/cli/support/logs.ts readLogFiles': 'jsonOf',
  'apps/cli/support/machine.ts readMachineFacts': 'nothing foreign: numbers from the kernel',
  'apps/cli/support/machine.ts readProcessState': 'nothing foreign: a letter from the kernel',
  'node/adapters.ts openAdapters': 'openChainStore, decodeWal',
  'node/launch/request.ts readRequest': 'nothing foreign: what the command has written into a pipe',
  'node/system/log/logger.ts openDaemonLog': 'nothing: it only writes',
  'node/system/log/writer.ts openStderrLogWriter': 'nothing: it only writes',
  'node/web-host/open-file-limit.ts readFileLimit': 'nothing foreign: one number from the kernel',
  'node/system/time/machine-time.ts parseNtpState': 'nothing foreign: two lines from timedatectl',
  'node/system/process/usable-cores.ts readCpuQuota': 'nothing foreign: numbers from the kernel',
  'node/system/process/usable-cores.ts readUsableCores': 'nothing foreign: numbers from the kernel',
  'apps/office/acts/requests/subjects.ts readGroupForActs': 'decodeElectionProof',
  'apps/desk/pages/draft/project-file.ts readProjectUploads': 'readProjects',
  'apps/desk/model/listing.ts readOutline': 'decodeElectionProof',
  'apps/desk/model/listing.ts readListedGroups': 'decodeElectionProof',
  'apps/desk/model/meeting.ts readMeetingId': 'decodeElectionProof',
  'apps/desk/model/members.ts readPlace': 'decodeElectionProof',
  'apps/desk/model/ending.ts readGroupAt': 'decodeElectionProof',
  'apps/office/acts/succession.ts readDecisions': 'decodeGovernanceProof',
  'apps/office/base/files/read-write.ts readAtMost': 'nothing: it only joins bytes',
  'client/queries/blocks.ts readBlocks': 'decodeCertifiedBlock, decodeBlock',
  'client/queries/blocks.ts readBlock': 'decodeCertifiedBlock, decodeBlock',
  'client/queries/blocks.ts readBlockBatch': 'decodeCertifiedBlock, decodeBlock',
  'client/queries/block-transactions.ts readBlockTransactions': 'readBlock, decodeTransaction',
  'client/queries/blocks.ts readHeader': 'decodeLightBlock',
  'client/queries/blocks.ts readOldBlocks': 'decodeCertifiedBlock, decodeBlock',
  'client/voter.ts openLightClient': 'parseGenesis, openLightStore',
  'client/voter.ts openVoter': 'parseGenesis, openLightStore',
  'client/voter.ts openSession': 'parseGenesis, openLightStore',
  'client/queries/certified-reads.ts readElection': 'electionCheck',
  'client/queries/transactions.ts readTransaction': 'decodeTransaction',
  'client/queries/certified-reads.ts readBallot': 'decodeBallotProof, verifyBallot',
  'client/queries/ballots.ts readVoter': 'readBallot',
  'client/queries/voters.ts readVoters': 'decodeVotersProof, verifyBallot',
  'client/queries/ballots.ts readStatus': 'readBallot, readElection',
  'client/queries/ballots.ts readBallotPosition': 'readBallot',
  'client/queries/ballots.ts readBallotStatus': 'readTransaction, readBallot',
  'client/voting/receipt-status.ts readReceiptStatus': 'readTransaction, readBallot',
  'client/queries/ballots.ts readCounting': 'readBallot, readTransaction',
  'client/queries/exchanges.ts readExchanges': 'readElection',
  'client/enrolment/open-exchanges.ts openExchanges': 'readElection',
  'client/enrolment/requests.ts readDesk': 'parseNotice',
  'client/queries/boards.ts readTurnout': 'decodeSummaryProof',
  'client/queries/boards.ts readGrowth': 'decodeBoardGrowthProof',
  'client/queries/offices.ts readValidators': 'decodeValidatorsProof',
  'client/queries/offices.ts readGovernance': 'decodeGovernanceProof',
  'client/queries/offices.ts readGenesis': 'readGovernance',
  'client/queries/files.ts readRemovals': 'readGovernance',
  'client/queries/scheduled-disposals.ts readScheduledDisposals': 'decodeSummaryProof, readElection',
  'client/queries/result.ts readResult': 'readElection',
  'client/queries/results.ts readPollVotes': 'readGroup',
  'client/queries/group.ts readGroup': 'readElection, verifyPoll',
  'client/queries/group.ts readCurrentGroup': 'readElection, verifyPoll',
  'client/queries/group.ts readOriginals': 'readElection',
  'client/queries/group.ts readWholeGroup': 'readGroup',
  'client/queries/results.ts readGroupResult': 'readGroup',
  'client/queries/results.ts readPollResult': 'readGroup',
  'client/queries/follow.ts readDecision': 'readGroup',
  'client/archive/urn.ts readUrn': 'decodeIndexedBallot, decodeTransaction, readRecords',
  'client/records/read.ts readRecords': 'decodeHeights, readOldBlocks, readElection',
  'client/records/read.ts readActs': 'decodeHeights, readOldBlocks, readElection',
  'client/records/read.ts readHeights': 'decodeHeights',
  'client/records/motions.ts readMotionsLike': 'readHeights, readOldBlocks, decodeTransaction',
  'client/records/struck-off.ts readStruckOff': 'readActs',
  'client/records/opened-tickets.ts readOpened': 'readTransaction, readBallot',
  'client/records/days.ts readDays': 'readBallot, readOldBlocks, decodeTransaction',
  'apps/office/register/turnout/scans.ts readScans': 'readWorkbook, parsePaperCode',
  'apps/office/register/turnout/paper-codes.ts readPaperCode': 'parsePaperCode',
  'apps/office/register/codes/register.ts readRegister': 'readEnrolments, readHolders',
  'apps/office/register/codes/register.ts readRegisterFile':
    'readEnrolments, readHolders, fromBase64, decodeProof',
  'apps/office/register/turnout/participation.ts readParticipation': 'readRegister, archivedBallots',
  'node/keys/signing-record.ts openSigningRecord': 'prepareDoubleSignGuards, openLastSigned',
  'node/keys/private-file.ts readKeyFile': 'decodeKeyFile',
  'node/keys/private-file.ts readHttpToken': 'nothing: a line that is compared',
  'node/home/home.ts readSettings': 'parseSettings',
  'node/home/yaml-file.ts parseYaml': 'parseSettings, readStructured',
  'node/home/home.ts readPartialHome': 'readHome',
  'core/election/audit/audit.ts openAudit': 'auditArchive',
  'core/election/audit/ballots.ts openBallots': 'auditArchive',
  'core/election/audit/board.ts openBoard': 'auditArchive',
  'core/election/audit/files.ts readFiles': 'auditArchive',
  'core/election/audit/roll.ts readRoll': 'auditArchive',
  'core/election/audit/work.ts readBallot': 'auditArchive',
  'core/base/bytes.ts readBase64': 'a text that fromBase64 has checked',
  'node/system/time/time-zones.ts readTimeZoneData': "the system's own files about time zones",
  'core/election/voters/roll-stream.ts readHex': 'parseRoll, auditArchive',
  'apps/office/audit/file-source.ts openShared': 'a file as it is; what is in it, auditArchive',
  'node/safety/trustee-decryptions.ts openDecryptionRecords':
    'nothing yet; each file is read under a schema of zod',
  'core/ledger/blocks/execute.ts openBlockWorkspace': 'nothing: a state that is there already',
  'storage/file-database.ts openAppendOnlyFileDatabase': 'decodeWal; what is in the file, openChainStore',
  'storage/level-database.ts openLevelDatabase':
    "LevelDB's own files, which it checks; what is in them, openChainStore",
  'storage/level-database.ts openChainDatabase': 'openLevelDatabase; what is in the segments, openChainStore',
  'storage/level-scrub.ts openScrubbedLevelDatabase': 'the tables, through the check behind isDamagedTable',
  'storage/files.ts openWriteAndSync': 'nothing: it writes a file',
  'storage/buckets.ts readEntries': 'nothing: it returns the entries of a range',
  'storage/level-tables.ts decodeTable': 'only the tables of tests, with the readers behind isDamagedTable',
  'storage/level-tables.ts readTable': 'nothing: it returns the bytes of a file',
  'storage/indexed-database.ts openSharedIndexedDatabase': 'nothing: it calls openIndexedDatabase',
  'storage/indexed-database.ts openIndexedDatabase':
    "the browser's own files, which it checks; what is in them, openLightStore",
  'node/chain/migration.ts openMigratedStore': 'openChainStore, decodeBlock, decodeTransaction',
  'node/keys/files/home-keys.ts loadHomeWithKeys': 'readHome, decodeKeyFile',
  'node/offline/repair.ts prepareRepair': 'checkStoredChain, deriveLastSigned, readLastSigned',
  'apps/cli/operating/observe.ts openObserver': 'parseGenesis',
  'apps/cli/founding/testnet-opening.ts openSample': 'opens an election, by the commands that draft and vote',
  'apps/cli/governance/decisions.ts readGovernanceState': 'readGovernance, readValidators',
  'apps/office/base/files/read-write.ts readInput': 'bytes with a limit, as they are',
  'apps/desk/store/small-files.ts readDeskFile': 'bytes with a limit, as they are',
  'apps/office/base/files/read-write.ts readText': 'readTextBytes',
  'apps/office/base/files/read-write.ts readBytesAs': 'each reader of a file',
  'apps/office/base/files/read-write.ts readAs': 'readText, then each reader of a file',
  'apps/cli/passphrase.ts readSecret': 'isCredential, decodeKeyFile',
  'apps/cli/passphrase.ts readSecretText': 'readSecret, parseAnswers',
  'apps/cli/founding/genesis.ts readCard': 'decodeCard',
  'apps/office/register/codes/roll.ts readRoll': 'parsePublicCredentials',
  'apps/office/network/connection.ts readTrust': 'parseGenesis',
  'apps/office/network/connection.ts openClient': 'the readers of `client`',
  'apps/office/library/officer.ts openOfficer': 'loadKey, readTrust, openClient',
  'apps/office/library/administrator.ts openAdministrator': 'openOfficer',
  'apps/office/library/registrar.ts openRegistrar': 'openOfficer',
  'apps/office/network/site.ts readSite': 'parsePageAddress, parseSite',
  'apps/office/documents/letters/letters.ts readLetters': 'readCredentials, parseRoll',
  'apps/office/documents/letters/voters-papers.ts readVotersPapers': 'readHolders',
  'apps/pages/results/recount/open-file.ts readStart': 'bytes with a limit, as they are',
  'apps/office/network/queries/members.ts readPosition': 'readOriginals',
  'apps/office/acts/paper/own-count.ts openOwnCount': 'withReadTotals',
  'apps/office/mail/recipients.ts readRecipients': 'readHolders',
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
  'apps/enrolment/serving/facts.ts readFacts': 'readElection of client/queries/certified-reads.ts',
  'apps/enrolment/key.ts readEnrolmentKey': 'parseEnrolmentKey',
  'apps/enrolment/entries/terms.ts parseExchange': 'parseAnyElection',
  'apps/enrolment/rolls/letters.ts readLetters': 'readHolders, parsePublicCredentials',
  'apps/enrolment/open.ts readServerFiles': 'parseGenesis, parseEnrolmentKey, readVoterList',
  'apps/enrolment/open.ts readPeople': 'readVoterList',
  'apps/enrolment/open.ts openEnrolmentServer': 'parseSettings, readServerFiles',
  'apps/enrolment/entries/records.ts readStatus': 'nothing: what the server itself has stored',
  'apps/enrolment/settings.ts readSettings': 'parseSettings',
  'apps/office/network/session.ts openSession': 'nothing: a key and a connection that are open',
  'apps/office/register/codes/register.ts readSpareCodes': 'readCredentials',
  'apps/office/register/codes/register.ts readSpares': 'readRegisterFile',
  'apps/office/register/codes/register.ts readSealedUuid': 'readRegisterFile',
  'apps/office/register/turnout/registered-list.ts readForRegisters': 'readVoterList',
  'apps/office/register/turnout/registered-list.ts readPeople': 'readVoterList',
  'apps/office/importing/voters/voters-file.ts readVoters': 'readVoterList',
  'apps/desk/model/follow-ups.ts readFollowUps': 'nothing: what the desk itself has stored',
  'apps/desk/model/voters/comparison.ts readPart': 'nothing: what the desk itself has stored',
  'apps/desk/store/keys.ts openKey': 'loadKey',
  'apps/desk/assets.ts readAsset': 'nothing: files of psephos itself',
  'client/rpc/query.ts fetchResponseIntoReader': 'nothing: the query brings its own reader',
  'network/patches/gossip-openings.ts openGossipStreamsInParallel': 'nothing: it opens streams',
  'node/home/home.ts parseGenesisOrThrow': 'parseGenesis',
  'node/home/notes.ts openDamageRecorder': 'nothing: what the node itself has stored',
  'node/keys/trustee-months.ts decodeTrusteeRoots': 'nothing: the key file has checked the length',
  'node/web/acme/store.ts parseIssuedTlsCertificate': 'nothing: OpenSSL reads certificates and keys',
  'node/system/listen-address.ts requireListenAddress': 'parseListenAddress',
  'node/web/files.ts readBuiltPages': 'nothing: files of psephos itself',
  'node/web/request-body.ts readRpcBody': 'decodeForm',
  'node/web/api/chain-reader.ts openApiReader': 'parseGenesis',
  'node/web-host/tls-certificate.ts readTlsCertificate': 'nothing: OpenSSL reads certificates and keys',
  'apps/pages/parts/translation.ts openTranslation': "nothing: the page's own texts",
  'apps/pages/results/network.ts openNetwork': 'parseGenesis',
  'apps/pages/results/recount/page.ts openRecount': 'auditArchive',
  'apps/pages/vote/network.ts openVoter': 'parseGenesis, openLightStore',
  'apps/pages/vote/receipts.ts openOwnBallots': 'nothing: what the page itself has stored in this browser',
  'apps/pages/vote/return-codes/tab.ts openTabBallots':
    'nothing: what the page itself has stored in this tab',
  'apps/pages/vote/enrolment/enrolment.ts openEnrolment': "nothing: the page's own texts",
  'apps/pages/vote/enrolment/keys.ts openKeys': 'nothing: what the page itself has stored in this browser',
  'apps/pages/vote/reading.ts readElection': 'readElection of client/queries/certified-reads.ts',
  'apps/pages/vote/rules.ts openRules': "nothing: the page's own texts",
  'apps/pages/vote/budget/budget.ts openBudgets': "nothing: the page's own texts",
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
    ...snapshots(),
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
