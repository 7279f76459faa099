/** Limits of clerks', registrars' and auditors' work, each with its reason. */

/** A draft. With 64 questions of 256 answers of a kilobyte each, it would not fit into a transaction. */
export const DRAFT_BYTES_MAX: number = 1 << 20
/**
 * Voters whose credentials one exchange shuffles. A trustee shuffles so many in some seconds, and the ledger
 * mixes at most 16,384 ballots.
 */
export const EXCHANGE_VOTERS_MAX = 10_000
/** Among fewer voters of one weight, an exchange hides nobody well. */
export const EXCHANGE_VOTERS_MIN = 20
/** How long an exchange must be open so that registrars are not asked about voters who have missed it. */
export const EXCHANGE_FAIR_MS = 86_400_000
/** How long an election must be open so that registrars are not asked before they sign its roll. */
export const VOTING_FAIR_MS = 86_400_000
/** The least time in which registrars can publish and sign a roll, if programs do it for them. */
export const EXCHANGE_SIGNING_MS = 10_000
/** People need more time to publish and sign a roll. */
export const HAND_SIGNING_MS = 600_000
/** A list of 1,048,576 voters with names of 100 characters. */
export const VOTERS_BYTES_MAX: number = 128 * 1024 * 1024
/** A roll of 1,048,576 entries, each with 64 digits and a weight. */
export const ROLL_BYTES_MAX: number = 128 * 1024 * 1024
/** How many paper voters without an entry in a register an error names. */
export const PAPER_FAULTS_MAX = 10
/** The count of the paper ballots: 512 choices of ten digits. */
export const PAPER_COUNT_BYTES_MAX: number = 64 * 1024
/** An archive that still fits well into one buffer. */
export const ARCHIVE_BYTES_MAX: number = 2 * 1024 * 1024 * 1024
/** Above this number of voters, one list is easier to handle than a file for each voter. */
export const LETTERS_MAX = 10_000
/** The template of a letter: about twenty pages in any script, although a letter has only one. */
export const TEMPLATE_BYTES_MAX: number = 256 * 1024
/** The ledger's limit for the name of an election, which the ledger counts in bytes. */
export const ELECTION_NAME_LENGTH_MAX = 1024
/** Where to vote: a web address, or a few lines of text. */
export const WHERE_LENGTH_MAX = 300
/** The office that helps voters: its telephone number, address and hours. */
export const CONTACT_LENGTH_MAX = 300
/** Addresses of the voters' page in a letter: more would confuse people. */
export const PAGES_MAX = 2
/**
 * Characters of such an address: a line of a letter. The squares of its QR code are then still half a
 * millimetre wide.
 */
export const PAGE_LENGTH_MAX = 80
/** Letters in a file: what a browser prints in some seconds, and one stack of paper. */
export const LETTERS_IN_FILE_MAX = 500
/** Ballots in a file that people print and count: a ream of paper, and the work of one table. */
export const BALLOTS_IN_FILE_MAX = 500
/** Letters between two lines of progress: some seconds of work. */
export const LETTERS_PROGRESS_EVERY = 2000
export const VOTER_NAME_LENGTH_MAX = 200
/**
 * A list of 1,048,576 voters, each with a name of 100 characters, a credential, a weight and a link of 130
 * characters.
 */
export const CREDENTIALS_BYTES_MAX: number = 288 * 1024 * 1024
/**
 * The entries that voters hand in: 1,048,576 of them in JSON, each with a name of 100 characters, a point and
 * a proof.
 */
export const ENROLMENTS_BYTES_MAX: number = 512 * 1024 * 1024
/** How many faulty entries one run names. It only counts the others. */
export const ENROLMENT_FAULTS_MAX = 100
/** What a workbook may unpack to: a list of a million voters with three columns. */
export const UNPACKED_BYTES_MAX: number = 160 << 20
/** Rows of a sheet, as in Excel and LibreOffice. */
export const ROWS_MAX: number = 1 << 20
/** Columns with text. Registers have some dozens. */
export const COLUMNS_MAX = 256
/**
 * Cells of a sheet, empty ones included: a million voters with six columns. Counting them up to here takes a
 * second.
 */
export const CELLS_MAX: number = 6 << 20
/** Characters of a cell. Excel has the same limit. */
export const CELL_LENGTH_MAX = 32_767
/** The ledger's own limit for a genesis file. */
export const GENESIS_BYTES_MAX: number = 1 << 20
export const LOOK_INTERVAL_MS = 300
/** Milliseconds that a final transaction may take to reach the peers that a command asks: some blocks. */
export const ON_ITS_WAY_MS = 5_000
/** The settings of a site: some addresses and the office that helps voters. */
export const SITE_BYTES_MAX: number = 64 * 1024
/** How long a site may take to send its description. A person waits for it. */
export const SITE_TIMEOUT_MS = 15_000
/** How long a server may take to send one file of its pages, all of them below a megabyte. */
export const PAGE_FILE_TIMEOUT_MS = 30_000
/** Files that a check fetches at once from one server: as many as a browser. */
export const PAGE_FILES_AT_ONCE = 6
/** Other sites to which one after the other may send visitors. */
export const SITES_IN_TURN_MAX = 5
/** Files in a zip. Above 4 GiB, zips have another format, which not every program opens. */
export const ZIP_BYTES_MAX: number = 4 * 1024 * 1024 * 1024 - 1024 * 1024
