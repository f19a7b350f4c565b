# Mutants of the certificates that EtcdMembers publish. The type mutant in ../table.go describes the fields.
mutants:
- rule: 27
  description: published certificates are ignored
  file: pkg/model/live.go
  old: 'all = append(all, published)'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestPublishedCertificates$'}
- rule: 27
  description: published certificates count although nobody publishes them any more
  file: internal/health/facts/facts.go
  old: 'fs.forgetOldCertificates()'
  new: ''
  tests:
  - {package: ./internal/health, run: '^TestPublishedCertificates$'}
- rule: 27
  description: changed certificates wait for the next refresh
  file: internal/member/lifecycle/status.go
  old: '!equality.Semantic.DeepEqual(want.Certificates, seen.Certificates)'
  new: 'false'
  tests:
  - {package: ./internal/member/lifecycle, run: '^TestRenewalIsPublishedAtOnce$'}
- rule: 27
  description: renewed short-lived certificates seem to expire
  file: internal/member/lifecycle/certificates.go
  old: 'c.NotAfter.Sub(c.NotBefore)/readsPerLifetime'
  new: 'c.NotAfter.Sub(c.NotBefore)'
  tests:
  - {package: ./internal/member/lifecycle, run: '^TestPeerCertificateIsReadRarely$'}
