/** The limits of an election's rules and companion. */

/** Maximum size of a companion. The largest draft and the largest companion fit into one transaction. */
export const MAX_COMPANION_BYTES = 122_880
/** Maximum number of seats. The count of a question with lists compares this many quotients for each list. */
export const MAX_SEATS = 1000
/** Maximum denominator of a share. It allows a percentage with four decimal places. */
export const MAX_DENOMINATOR = 1_000_000
/** Maximum budget if an amount has cents. Sums of that size are still exact as floating-point numbers. */
export const MAX_BUDGET_WITH_CENTS = 100_000_000_000
/** Maximum number of projects on a packed ballot: one for each bit of a ciphertext's 30 bytes. */
export const MAX_PACKED_PROJECTS = 240
/** Maximum number of points on a ballot, and of the votes for one place of a ranking. */
export const MAX_BALLOT_POINTS = 1000
/** Maximum number of a budget's categories, and of its groups of exclusive projects. */
export const MAX_PROJECT_GROUPS = 64
/** Maximum number of limits that one ballot proves. Each costs a validator a sum over the question's ciphertexts. */
export const MAX_PROVED_LIMITS = 64
/** Maximum number of digits in all these limits. A limit of a million, with costs in cents, has 27. */
export const MAX_LIMIT_DIGITS = 512
/** Maximum percentage of all votes that a rule can ask of a project. */
export const MAX_SUPPORT_PERCENT = 50
/** Maximum length of a project's name in UTF-16 units. */
export const MAX_PROJECT_NAME_LENGTH = 512
/** Maximum length of a budget's currency, such as `EUR` or `zł`. It is too short to hold a sentence. */
export const MAX_CURRENCY_LENGTH = 8
/** Maximum length of the name of a time zone or of a language tag. */
export const MAX_TAG_LENGTH = 64
/** Maximum number of spare codes. Each use of one stands in the record that every voter's device reads. */
export const MAX_SPARES = 2000
/** Minimum number of ballots for an early closing. With two, each voter would learn the other's vote. */
export const MIN_EARLY_VOTERS = 3
/** How long the count may wait for a reopening at most: a week. */
export const MAX_REOPEN_MS: number = 7 * 86_400_000
/** Shortest time that a draft can give for the release, and for the count. */
export const MIN_WAIT_MS = 1000
/** Maximum `releaseMs` and `countMs`. */
export const MAX_WAIT_MS: number = 90 * 86_400_000
/** Maximum time for which a draft can demand that its records are kept: a hundred years. */
export const MAX_KEEP_MS: number = 36_525 * 86_400_000
/** Maximum number of ballot papers or motions in a series. A large university has about 100 papers. */
export const MAX_SERIES = 128
/** Maximum length of the name of a series or ballot paper. Each member's companion has all these names. */
export const MAX_SERIES_NAME_LENGTH = 200
/** Maximum size of a piece of a file. A slow telephone loads a piece before its peer is late. */
export const PIECE_BYTES = 65_536
/** Maximum number of pieces in all files of an election: 8 MiB. Each takes 100 bytes of the record. */
export const MAX_PIECES = 128
/** Maximum size of a question's document. */
export const MAX_DOCUMENT_BYTES: number = 64 * PIECE_BYTES
/** Maximum size of a booklet, which every voter loads whole. It has room for about 200 portraits. */
export const MAX_BOOKLET_BYTES: number = 32 * PIECE_BYTES
/** Maximum size of a picture or logo. */
export const MAX_PICTURE_BYTES = 32_768
/** Maximum width and height of a picture or logo. A browser needs at most 1 MiB to draw one. */
export const MAX_PICTURE_SIDE = 512
/** Maximum length of a statement: a page of text. */
export const MAX_STATEMENT_LENGTH = 4000
/** Maximum length of the name of an organiser or a document. */
export const MAX_LABEL_LENGTH = 120

/** Maximum weight of one vote. It allows twelve decimal places, which a double still writes exactly. */
export const MAX_WEIGHT_SCALE = 1_000_000_000_000
