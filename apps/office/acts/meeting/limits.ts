/** The limits and defaults of meetings. */

/** How many motions a meeting can have unless its file says otherwise. A reworded motion counts again. */
export const USUAL_MOTIONS = 50
/** Maximum number of characters of a motion's wording that lists of elections show as its name. */
export const MOTION_NAME_MAX = 40
/** How long the trustees have to make a motion's key. */
export const MOTION_PREPARATION_MS: number = 10 * 60_000
/** How long a request to open, close or cancel a motion waits for other registrars. */
export const MOTION_REQUEST_MS: number = 3 * 60_000
/** How long the count of a motion waits at most, if the motion was not closed by hand. */
export const MOTION_RELEASE_MS: number = 5 * 60_000
