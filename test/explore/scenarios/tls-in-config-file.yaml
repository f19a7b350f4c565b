# Only a configuration file says that clients use TLS; the annotation names their Secret.
cluster: {members: 1, with: [config-file, tls]}
steps:
- {do: cure-full-database}
