/**
 * Generates the configuration that makes common web servers send the right headers for an exported site: a
 * `.htaccess` file for Apache, a `_headers` file for Netlify and Cloudflare Pages, and a snippet for nginx.
 */
import type { SiteFile } from '../../../node/web/files.ts'

/**
 * The first line of each generated server configuration file. A later export replaces such a file only if it
 * starts with this line.
 */
export const MARK = '# Written by psephos pages export.'

/** The headers whose values differ from file to file. All other headers are the same for the whole site. */
const OF_FILES: readonly string[] = ['content-type', 'cache-control']
/** Matches file names that contain a hash of the content. Such files never change. */
const HASHED = '-[A-Z0-9]{8}\\.\\w+$'
/** Matches the scripts of `<psephos-result>`, which pages of other sites load. */
const WIDGET = 'widget[^/]*\\.js$'
const OPEN = ['access-control-allow-origin', '*'] as const
const COMPRESSED = 'text/css text/javascript application/javascript application/json image/svg+xml'

/**
 * Returns the configuration files for web servers, by file name. `path` is the site's base path on its host,
 * such as `/vote/`.
 */
export function buildServerFiles(
  files: ReadonlyMap<string, SiteFile>,
  path: string,
): ReadonlyMap<string, string> {
  const siteFiles = [...files.values()]
  const common = Object.entries(siteFiles[0]?.headers ?? {}).filter(([name]) => !OF_FILES.includes(name))
  const cachingOf = (isHashed: boolean): string =>
    siteFiles.find(({ name }) => new RegExp(HASHED).test(name) === isHashed)?.headers['cache-control'] ??
    'no-cache'
  const long = cachingOf(true)
  const short = cachingOf(false)
  return new Map([
    ['.htaccess', configureApache(common, long, short)],
    ['_headers', configureHeadersFile(siteFiles, common, path)],
    ['nginx.conf', configureNginx(common, long, short)],
  ])
}

type HeaderList = readonly (readonly [name: string, value: string])[]

function configureApache(common: HeaderList, long: string, short: string): string {
  return `${MARK}
# Apache reads this file if its configuration has "AllowOverride All" for this folder. It needs mod_headers.
${common.map(([name, value]) => `Header always set ${name} "${value}"`).join('\n')}
Header set cache-control "${short}"
<FilesMatch "${HASHED}">
  Header set cache-control "${long}"
</FilesMatch>
<FilesMatch "${WIDGET}">
  Header set ${OPEN[0]} "${OPEN[1]}"
</FilesMatch>
AddCharset utf-8 .html .js .css .json .svg
<IfModule mod_deflate.c>
  AddOutputFilterByType DEFLATE text/html ${COMPRESSED}
</IfModule>
`
}

/**
 * Writes `_headers`. Each file gets exactly one rule for caching, because Netlify and Cloudflare join the
 * values of all matching rules.
 */
function configureHeadersFile(siteFiles: readonly SiteFile[], common: HeaderList, path: string): string {
  const places = siteFiles.flatMap(({ name, headers }) => {
    const caching = `  cache-control: ${headers['cache-control']}`
    const rule = [path + name, caching]
    if (new RegExp(WIDGET).test(name)) return [...rule, `  ${OPEN.join(': ')}`]
    return name === 'index.html' ? [path, caching, ...rule] : rule
  })
  return `${MARK}
# Netlify and Cloudflare Pages read this file if it is in the top folder of the whole site.
${path}*
${common.map(([name, value]) => `  ${name}: ${value}`).join('\n')}
${places.join('\n')}
`
}

/**
 * Writes `nginx.conf`. In nginx, a `location` with its own headers inherits no outer headers, so all headers
 * are repeated there.
 */
function configureNginx(common: HeaderList, long: string, short: string): string {
  const lines = (caching: string, indent = '', ...more: HeaderList): string =>
    [...common, ['cache-control', caching] as const, ...more]
      .map(([name, value]) => `${indent}add_header ${name} "${value}" always;`)
      .join('\n')
  return `${MARK}
# nginx: include this file in the "server" or "location" block of the pages.
${lines(short)}
location ~ "/widget\\.js$" {
${lines(short, '  ', OPEN)}
}
location ~ "${WIDGET}" {
${lines(long, '  ', OPEN)}
}
location ~ "${HASHED}" {
${lines(long, '  ')}
}
charset utf-8;
charset_types ${COMPRESSED};
gzip on;
gzip_vary on;
gzip_types ${COMPRESSED};
`
}
