import { libp2p } from '../../support/contract/transport-libp2p.ts'
import { describeTransport } from '../../support/contract/transport-suite.ts'

describeTransport(libp2p('libp2p over WebSockets', '/ip4/127.0.0.1/tcp/0/ws'))
