/** Opens a page in the user's browser. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'

/**
 * Returns the program that opens URLs and files on this machine's desktop. Returns undefined if there is no
 * desktop, for example on a server or over SSH.
 */
export function desktopOpener(
  platform: NodeJS.Platform,
  environment: Readonly<Record<string, string | undefined>>,
): string | undefined {
  const { DISPLAY, WAYLAND_DISPLAY, SSH_CONNECTION } = environment
  if (SSH_CONNECTION) return undefined
  if (platform === 'darwin') return 'open'
  if (platform === 'win32') return 'explorer.exe'
  return platform === 'linux' && (DISPLAY || WAYLAND_DISPLAY) ? 'xdg-open' : undefined
}

/**
 * Opens a URL or an HTML file in the browser. Resolves to true if the desktop's opener program was started.
 */
export async function openBrowser(page: string): Promise<boolean> {
  const opener = desktopOpener(process.platform, process.env)
  if (opener === undefined) return false

  // Use a separate process group, so that Ctrl+C at this terminal does not close the browser.
  const child = spawn(opener, [page], { stdio: 'ignore', detached: true })
  child.unref()
  return once(child, 'spawn').then(
    () => true,
    () => false,
  )
}
