/** The pages whose forms are about no single voter. Only their field `pasted` has personal data. */
export const PUBLIC_PAGES: RegExp =
  /^(draft|(draft-)?look|publish|letters|letter-text|mailing|new|copy|new-meeting|motion|change|totals|declare|put-away|network|invitation|reply|recover|key)$/
