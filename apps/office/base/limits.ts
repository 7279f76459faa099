/** Defines the limits and timeouts of the tools for clerks, registrars and auditors. */

/** Maximum size of a draft file. A much larger draft would not fit into a transaction. */
export const DRAFT_BYTES_MAX: number = 1 << 20
/** Maximum size of the saved output of `election show --json`, which can have all texts of a series. */
export const SHOWN_BYTES_MAX: number = 400 * 1024 * 1024
/** The number of voters that sets the length of a missed turn to shuffle, if the draft states no number. */
export const ASSUMED_VOTERS = 10_000
/** Minimum number of voters who must have the same weight. Among fewer, an exchange cannot hide who voted. */
export const EXCHANGE_VOTERS_MIN = 20
/**
 * Recommended minimum duration of an exchange. If an exchange was shorter and some voters missed it,
 * registrars must confirm that they want to sign the election's roll.
 */
export const EXCHANGE_FAIR_MS = 86_400_000
/**
 * Recommended minimum duration of an election. If an election is shorter, registrars must confirm that they
 * want to sign its roll.
 */
export const VOTING_FAIR_MS = 86_400_000
/** Minimum time that registrars need to publish and sign a roll if they use scripts. */
export const EXCHANGE_SIGNING_MS = 10_000
/** How long registrars need to publish and sign a roll by hand. */
export const HAND_SIGNING_MS = 600_000
/** Maximum size of a list of voters: 1,048,576 names of 100 characters. */
export const VOTERS_BYTES_MAX: number = 128 * 1024 * 1024
/** Maximum size of a roll: 1,048,576 entries, each with 64 digits and a weight. */
export const ROLL_BYTES_MAX: number = 128 * 1024 * 1024
/** Maximum size of the file with the secret of return codes: a uuid and a scalar. */
export const RETURN_SECRET_BYTES_MAX = 1024
/** Maximum number of names or faulty lines that one error message lists. */
export const PAPER_ERRORS_MAX = 10
/** Maximum number of differences that are shown between two counts of the paper ballots. */
export const PAPER_DIFFERENCES_MAX = 100
/** Maximum size of a file with the totals of paper ballots: 512 answers with ten digits each. */
export const PAPER_COUNT_BYTES_MAX: number = 64 * 1024
/** Maximum size of a text or workbook with ballots. Node.js has no texts of 512 MiB. */
export const BALLOTS_BYTES_MAX: number = 500 * 1024 * 1024
/** Maximum size of an archive that is read into one buffer. */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/**
 * Maximum number of voters who each get a separate credential file. With more voters, a single list is easier
 * to handle.
 */
export const LETTERS_MAX = 10_000
/** Maximum size of a letter's template: enough for about twenty pages in any language. */
export const TEMPLATE_BYTES_MAX: number = 256 * 1024
/** Maximum length of an election's name. The ledger has the same limit, in bytes. */
export const ELECTION_NAME_LENGTH_MAX = 1024
/** Maximum length of the text that says where to vote: a web address, or a few lines. */
export const WHERE_LENGTH_MAX = 300
/** Maximum length of the contact for voters: an office's telephone number, address and hours. */
export const CONTACT_LENGTH_MAX = 300
/** Maximum length of the sender's address. The letterhead must end above the envelope's window. */
export const SENDER_LENGTH_MAX = 120
/** Maximum length of a letter's text at the desk: more than twice what fits on a page. */
export const LETTER_TEXT_LENGTH_MAX = 12_000

/** Maximum width of the description in a letter, in Latin letters. The letter should stay on one page. */
export const LETTER_DESCRIPTION_WIDTH_MAX = 300
/** Maximum number of addresses that a letter gives for the voters' page. More would confuse people. */
export const PAGES_MAX = 2
/**
 * Maximum length of the address of a voters' page: one line in a letter. At this length, the squares of the
 * QR code are still half a millimetre wide.
 */
export const PAGE_LENGTH_MAX = 80
/**
 * Maximum number of letters in a file. A browser prints that many in seconds, and they make one stack of
 * paper.
 */
export const LETTERS_IN_FILE_MAX = 500
/**
 * Maximum number of ballots in a file that people print and count: a ream of paper, and the work of one
 * counting team.
 */
export const BALLOTS_IN_FILE_MAX = 500
/** The number of letters between two progress messages. Writing that many takes a few seconds. */
export const LETTERS_PROGRESS_EVERY = 2000
export const VOTER_NAME_LENGTH_MAX = 200
/**
 * Maximum size of a list of credentials: 1,048,576 voters, each with a name of 100 characters, a credential,
 * a weight and a link of 130 characters.
 */
export const CREDENTIALS_BYTES_MAX: number = 288 * 1024 * 1024
/** Maximum size of `registers.zip`. It has room for a million voters with four ballot papers each. */
export const REGISTERS_BYTES_MAX: number = 1024 * 1024 * 1024
/**
 * Maximum size of a file of voters' enrolments: 1,048,576 entries in JSON, each with a name of 100
 * characters, a public credential and a proof.
 */
export const ENROLMENTS_BYTES_MAX: number = 511 * 1024 * 1024
/** Maximum number of faulty entries that one run lists. Further faulty entries are only counted. */
export const ENROLMENT_ERRORS_MAX = 100
/** Maximum size of an unpacked workbook: a list of a million voters with three columns. */
export const UNPACKED_BYTES_MAX: number = 160 << 20
/** Maximum number of rows in a sheet, as in Excel and LibreOffice. */
export const ROWS_MAX: number = 1 << 20
/** Maximum number of columns with text. Lists of voters have a few dozen. */
export const COLUMNS_MAX = 256

/** Maximum number of formats that a workbook's cells use, because each is parsed. Excel allows about 250. */
export const FORMATS_MAX = 1000
/**
 * Maximum number of cells in a sheet, including empty cells: a million voters with six columns. The limit is
 * reached after about a second of reading.
 */
export const CELLS_MAX: number = 6 << 20
/** Maximum length of a cell. Excel has the same limit. */
export const CELL_LENGTH_MAX = 32_767
/** Maximum size of a genesis file, as in the ledger. */
export const GENESIS_BYTES_MAX: number = 1 << 20
/** Maximum size of an invitation: a genesis file as a JSON string, and some addresses. */
export const INVITATION_BYTES_MAX: number = 3 * GENESIS_BYTES_MAX
/** Maximum number of addresses in an invitation. One node that answers is enough to find the others. */
export const INVITATION_PEERS_MAX = 16
/** Maximum number of cards in a reply: one as administrator, and one as registrar. */
export const REPLY_CARDS_MAX = 2
/** Maximum size of a reply, far above that of its cards. */
export const REPLY_BYTES_MAX = 65_536
export const POLL_INTERVAL_MS = 300
/**
 * How long a final transaction may take to reach the peers that a command queries. This is enough time for a
 * few blocks.
 */
export const PROPAGATION_MS = 5_000
/**
 * Maximum size of a web site's settings file, which holds only a few addresses and an office's contact
 * details.
 */
export const SITE_BYTES_MAX: number = 64 * 1024
/** How long a web site may take to send its settings while the user waits. */
export const SITE_TIMEOUT_MS = 15_000
/** How long a TLS connection may take to open. A request to a node waits longer, so that the cause is told. */
export const TLS_CONNECT_MS = 9000
/** How long only one address of a validator is tried, before its next address is tried too. */
export const ADDRESS_HEAD_START_MS = 500
/** How long the test of the trustees waits for the nodes that a voters' page asks. */
export const PAGE_TEST_TIMEOUT_MS = 20_000
/** How long a server may take to send one file of its web pages. Each file is smaller than a megabyte. */
export const PAGE_FILE_TIMEOUT_MS = 30_000
/**
 * Maximum number of files that `checkServer` fetches at once from one server. Browsers use the same limit.
 */
export const PAGE_FILES_AT_ONCE = 6
/** Maximum number of redirects from one web site to another that `checkServer` follows. */
export const SITE_REDIRECTS_MAX = 5
/** Maximum total size of the files in a zip. Above 4 GiB, zips need a format that not every program opens. */
export const ZIP_BYTES_MAX: number = 4 * 1024 * 1024 * 1024 - 1024 * 1024

/** Maximum length of a typed time. The longest usual forms, with weekday and zone, have about half of it. */
export const TIME_LENGTH_MAX = 200

/** Maximum number of voters or lines that one warning names. It counts the others. */
export const NAMED_IN_WARNING_MAX = 50

/** How long a request for a change waits for signatures: over a weekend, and less than the ledger allows. */
export const REQUEST_MS: number = 3 * 86_400_000
/** How long a request to open or close "now" waits. A later signature would not do what the first one meant. */
export const PROMPT_REQUEST_MS: number = 30 * 60_000

/** Maximum size of the unpacked parts of a handover file: the backup of a million voters' codes. */
export const HANDOVER_BYTES_MAX: number = 1024 * 1024 * 1024
/** Maximum size of a mapping's file: enough for the numbers of 100,000 rows that are left out. */
export const MAPPING_BYTES_MAX: number = 1 << 20
/** How long a program waits by default for its transaction to become final. */
export const FINALITY_TIMEOUT_S = 60

/** Maximum number of different values in a column that may be a status, and so raises a warning. */
export const FEW_VALUES_MAX = 12

/** Maximum number of values of one column that a question offers. Clerks also write remarks among marks. */
export const OFFERED_VALUES_MAX = 50

/** Maximum length of an e-mail address (RFC 5321, 4.5.3.1.3). */
export const ADDRESS_LENGTH_MAX = 254

/**
 * How long a killed process can hold up the next change of a file. It can be short, because a change that takes
 * longer is only repeated (`files/change-file.ts`).
 */
export const CLAIM_LEASE_MS = 500
/** Maximum number of times that a slow writer doubles its lease: to about a minute. */
export const MAX_LEASE_DOUBLINGS = 7
/** Maximum pause between two looks at the claims of a file. */
export const CLAIM_POLL_MS = 20
/** How long a change of a file waits for other processes. It outlasts all leases of one slow writer. */
export const FILE_BUSY_MS: number = 3 * CLAIM_LEASE_MS * 2 ** MAX_LEASE_DOUBLINGS

/** Maximum number of a meeting's codes times its motions, such as 20,000 codes for 50 motions. */
export const MOTION_CREDENTIALS_MAX = 1_000_000
/** Maximum size of `motions.json`. With one motion, each credential has a line of about 140 bytes. */
export const MOTIONS_BYTES_MAX: number = 160 * MOTION_CREDENTIALS_MAX
/** Maximum number of records that the office asks for at once. A peer serves only a few requests of one client. */
export const RECORDS_AT_ONCE = 4
