# Every setting of an enrolment desk in 48e3addb.
election: ENroLmentE1ect
genesis: genesis.json
peers: [https://vote.athens.example/]
opens: 2027-05-02 08:00
closes: 2027-05-09 18:00
timeZone: Europe/Athens
listen: 0.0.0.0:443
metrics: 127.0.0.1:9810
address: https://enrol.athens.example/
certificate: desk.pem
certificateKey: desk.pem.key
key: desk.key
data: data
contact: Town hall
pages: [https://vote.athens.example/]
provider:
  issuer: https://login.athens.example/
  name: Town account
  clientId: desk-1
  secretFile: secret
  scopes: [openid, email]
  acr: [high]
  kind: entra
  authentication: private_key_jwt
  keyId: key-1
  omit: [pkce]
  prompt: login
  signedUserinfo: true
  acceptsSessions: true
  assignsAddresses: true
desks: [{ address: https://enrol.court.example/, clientId: desk-2 }]
voters: { file: voters.xlsx, nameColumn: name, weightColumn: votes, sheet: Voters, hiddenRows: skip, encoding: utf-8 }
person: { email: email }
confirmation:
  host: mail.athens.example
  port: 465
  encryption: tls
  user: desk
  passwordFile: password
  from: votes@athens.example
  name: Town hall
  subject: You have enrolled
  text: Dear {voter}, you have enrolled.
  replacedText: Your earlier entry is replaced.
  oauth: { kind: microsoft, tenant: athens.example, clientId: mail-1 }
logFormat: json
