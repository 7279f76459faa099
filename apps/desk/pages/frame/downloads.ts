/** Makes the responses that are not screens of the desk. */
import type { DownloadResponse } from '../page.ts'

const TYPES = {
  bytes: 'application/octet-stream',
  csv: 'text/csv; charset=utf-8',
  json: 'application/json',
  pdf: 'application/pdf',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  zip: 'application/zip',
}
type FileType = keyof typeof TYPES

/** Returns a file that the browser saves. */
export function savedFile(
  saveAs: string,
  content: DownloadResponse['content'],
  type: FileType = 'bytes',
): DownloadResponse {
  return { content, type: TYPES[type], saveAs }
}

/** Serves letters or a report. Their HTML has a stricter policy, which names their style sheet by its hash. */
export function printable(
  content: DownloadResponse['content'],
  framedBy: 'none' | 'self' = 'none',
): DownloadResponse {
  const policy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; form-action 'none'"
  return { content, type: 'text/html; charset=utf-8', policy: `${policy}; frame-ancestors '${framedBy}'` }
}

/** Answers an autosave with the saved version, or without one if nothing was saved. */
export function autosaveResponse(version?: string): DownloadResponse {
  return { content: JSON.stringify({ version }), type: TYPES.json }
}
