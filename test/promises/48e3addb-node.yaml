# The settings of a node that 48e3addb added.
name: City of Athens
listen: [/ip4/127.0.0.1/tcp/7000]
pages:
  listen: 0.0.0.0:443
  address: https://vote.athens.example/
  acme:
    directory: https://acme.athens.example/directory
    agreeToTerms: true
    email: votes@athens.example
    trust: root.pem
    listen: 0.0.0.0:80
