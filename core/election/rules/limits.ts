/** The limits of an election's rules and companion. */

/** Maximum size of a companion. The largest draft and the largest companion fit into one transaction. */
export const MAX_COMPANION_BYTES = 122_880
/** Maximum number of seats. The count of a question with lists compares this many quotients for each list. */
export const MAX_SEATS = 1000
/** Maximum denominator of a share. It allows a percentage with four decimal places. */
export const MAX_DENOMINATOR = 1_000_000
/** Maximum length of a budget's currency, such as `EUR` or `zł`. It is too short to hold a sentence. */
export const MAX_CURRENCY_LENGTH = 8
/** Maximum length of the name of a time zone or of a language tag. */
export const MAX_TAG_LENGTH = 64
