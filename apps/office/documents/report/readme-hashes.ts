/** Knows the `README.txt` of each release and language by its hash (`hashReadMe`). Never remove one. */

export const README_HASHES: readonly string[] = `
  ae4IQ4gTboxXP3Vr qOnl+MpVjopQSReb s67YFmjOV2joCfjZ mJV+wyH5tIKf2EFU CnBSw7Ghe0WjyL7e idzLSKf+qDG0co4j
  gpEjg/skO5Qf6luM`
  .trim()
  .split(/\s+/)

/** Those of releases 0.6 to 0.10, without the parts that name the vote. */
export const FORMER_README_HASHES: readonly string[] = `
  XFIRQ9h+QW9z0cjO hwZ25nrDNy18Sq4I 8aQgzly/BkQCnQnT KbfyIsoHNyjSc9Ti iP1pkNbsx/Evmd0j e5e6b+SgGb6UICW+
  2fqsSdjImM+ahM0B WxM8bVughL/QvMkf 9ZXEgcbJUzjfdEd3 aIhDUWFNmEbmjBUW 7BwMGCwrktzDOPKL s8LB6qYxpZs9j6BE
  YUKF1+zZ6eLmcP4o 6z93AWw9n6XV31EK t7KyaNTlSsQIafhV dSZMh47m8ZhJGSTU hT4A1io95BZHKnAA Um13NyB4BVBM5Ajq
  VN6m/dtlbIGUC+bg nkHZfy79jd6DxgHd YJhRmK6MP4TKP5l6`
  .trim()
  .split(/\s+/)
