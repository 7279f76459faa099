/** Defines the commands `pages export` and `pages check`. */
import type { Command } from '../command.ts'

export function definePages(program: Command): void {
  const pages = program
    .subcommand(
      'pages',
      'write the web pages for any server, or compare what servers send with this release',
      'the web pages on other servers: write them, compare them',
    )
    .explain(`
A node serves the pages by itself, with the setting "pages" in node.yaml. These commands are for other web
servers, and for everybody who wants to compare a server's pages with the release. docs/guides/pages.md explains
both.`)
  pages
    .subcommand(
      'export',
      'write the pages and their settings into a directory that a web server publishes',
      'write the pages for any web server',
    )
    .argument('<dir>', 'the directory, which may have other files, too')
    .genesis('the home of a node whose pages have the same nodes and office')
    .option('--host <address...>', 'web addresses of the nodes that the pages ask; name several institutions')
    .option('--address <url>', 'where people will open the pages')
    .option('--office <name>', 'who helps voters')
    .option('--telephone <number>', 'its telephone number')
    .option('--email <address>', 'its e-mail address')
    .option('--enrolment <address...>', 'web addresses of the enrolment servers at which voters log in')
    .yes('replace files without asking')
    .explain(`
Besides the pages, the directory gets their headers for the usual servers: .htaccess for Apache, _headers for
Netlify and Cloudflare Pages, and nginx.conf to include. They keep foreign code away from voters, so check
that they arrive: psephos pages check. The command asks before it replaces a file, and never deletes one.

The pages contain the checkpoint of today. Export them again after each change of validators.`)
    .examples(
      'psephos pages export ./public --home ./city --address https://vote.athens.example/',
      'psephos pages export ./public --genesis genesis.json ' +
        '--host https://node.city.example https://node.paper.example',
    )
    .runs(async () => (await import('./export.ts')).runPagesExport)
  pages
    .subcommand(
      'check',
      'fetch the pages from web servers, and compare each file and header with this release',
      'compare what web servers send with this release',
    )
    .argument('<url...>', "addresses of voters' pages")
    .explain(`
Settings differ between networks. The command shows them, and compares them between the servers: all must
have the same network. Compare its id with the one that the institutions have published.

The exit code is 1 if anything differs, or if a server does not answer. The command asks with the headers of
Chrome, and finds mistakes and careless cheats. A server can still recognise it by its address or its
connection, or send a changed page to one voter only. So check from several places, at different times, and do
not announce when.`)
    .examples(
      'psephos pages check https://vote.athens.example',
      'psephos pages check vote.athens.example vote.university.example --json',
    )
    .runs(async () => (await import('./check.ts')).runPagesCheck)
}
