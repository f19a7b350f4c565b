package health

import "github.com/etcdmember/kubectl-etcdmember/internal/advice"

// knownCause is a row of the table of known causes.
type knownCause struct {
	// name is that of its folder of samples, in testdata/causes.
	name string
	// pattern is looked for in the messages of logs, events and the container's state. Its first group that takes part goes to the cure.
	pattern string
	// meaning says what has happened, in a few words that follow the member's name.
	meaning string
	cure    func(*curer, diagnosis) advice.Steps
	traits  traits
}

// traits say how a cause is weighed, and what follows from it.
type traits uint

const (
	// unusable: the member will never serve with the data that it has.
	unusable traits = 1 << iota
	// symptom: members also log it when something else is wrong, so an unknown error counts for more.
	symptom
	// survivable: a member can serve in spite of it. It is reported for members that serve, too.
	survivable
	// quiet: it is logged as information, and not as a warning.
	quiet
	// byKubelet: the kubelet reports it. Its other errors, such as a full disk, are about the node and not about etcd.
	byKubelet
	// inObjects: objects show it, and no message.
	inObjects
)

// Causes that other checks ask for.
const (
	causeMemory  = "OutOfMemory"
	causeRemoved = "MemberRemoved"
	causeFull    = "DatabaseFull"
	causeProbe   = "ProbeKills"
	causeDiffers = "DataDiffers"
	causeSplit   = "OtherCluster"
	causeSlow    = "SlowDisk"
	causeLogin   = "WrongPassword"
	causeNoUser  = "NoUser"
	causeUnnamed = "InitialCluster"
	causeRefused = "JoinRefused"
	causeClient  = "ClientWithoutCertificate"
	// These have no row: see observed.go.
	causeScaledOut = "ScaledOut"
	causeEmptied   = "VolumeLost"
	causeOtherPath = "PathNotOnVolume"
	causeRecreated = "RecreatedEmpty"
)

// knownCauses is the table. The first row that matches counts, so a cause stands before its effects: a full disk before the damage that it does. To add
// a cause, add a row, a sample in testdata/causes/NAME, and a line in docs/inspect/log-causes.md.
func knownCauses() []knownCause {
	return []knownCause{
		// The container can't start, or is killed.
		{
			causeMemory, `^OOMKilled|runtime: out of memory|cannot allocate memory|container init was OOM-killed`,
			"it runs out of memory (OOMKilled)", (*curer).raiseMemory, byKubelet,
		},
		{
			"BitnamiImageGone", `(?:docker\.io/|[" ])bitnami/((?:etcd|os-shell|bitnami-shell):[\w.-]+).*(?:not found|manifest unknown|can't be pulled)`,
			"Bitnami has withdrawn its image", (*curer).legacyImage, byKubelet,
		},
		{
			"ImageNotPulled", `Failed to pull image|can't be pulled`,
			"its image can't be pulled", (*curer).pullImage, byKubelet,
		},
		{
			"ObjectMissing", `((?:secret|configmap) "[^"]+") not found|couldn't find (key \S+ in (?:Secret|ConfigMap) \S+)|(references non-existent \w+ key: \S+)`,
			"a Secret or ConfigMap that it needs is missing", say("create what is missing ($1); the kubelet then starts the container by itself"), byKubelet,
		},
		{
			"WrongArchitecture", `exec format error`,
			"its image is not for the node's processor", inTemplate("use an image for the node's architecture, or select other nodes"), byKubelet,
		},
		{
			"ArchitectureUnsupported", `on unsupported platform without ETCD_UNSUPPORTED_ARCH|running etcd on unsupported architecture "\w+" without|` +
				`Refusing to run etcd on unsupported architecture`,
			"this version of etcd does not support the node's processor", inTemplate("use a newer etcd, or set ETCD_UNSUPPORTED_ARCH to the architecture, such as arm64"), 0,
		},
		{
			"CommandMissing", `executable file not found|exec: "[^"]+": stat |^exec \S+: no such file|sh: (?:(?:line )?\d+: )?(?:exec: )?(?:line \d+: )?\S+: (?:command )?not found`,
			"its image lacks a program that it runs", inTemplate("use an image that has this program, or a command without it (etcd's own images have no shell)"), byKubelet,
		},
		{
			"RunsAsRoot", `has runAsNonRoot and image`,
			"its image runs as root, which the pod forbids", inTemplate("set securityContext.runAsUser and fsGroup"), byKubelet,
		},

		// Its settings.
		{
			"UnknownFlag", `flag provided but not defined: -+([\w-]+)|unknown flag: --([\w-]+)`,
			"it has an option that this version does not know", inTemplate("remove or rename option --$1"), 0,
		},
		{
			"SetTwice", `conflicting environment variable`,
			"a setting is given both as a flag and as a variable", inTemplate("remove that variable, or the flag (a Service named etcd-… can cause it: then set enableServiceLinks: false)"), 0,
		},
		{
			causeUnnamed, `couldn't find local name|--initial-cluster has .* but missing from|--initial-advertise-peer-urls has .* but missing from|` +
				`failed to resolve \S+ to match --initial-cluster.*(?:resolved urls| != )|initial cluster .* has duplicate url|error setting up initial cluster`,
			"its name or peer URL does not match --initial-cluster", (*curer).matchEntry, 0,
		},
		{
			"VariableMissing", `(\w+): (?:unbound variable|parameter not set)`,
			"its start script lacks a variable", inTemplate("set $1, or use the image that the chart was made for"), 0,
		},
		{
			"NoPassword", `environment variable is empty or not set.*ALLOW_NONE_AUTHENTICATION`,
			"Bitnami's script needs a root password", inTemplate("set ETCD_ROOT_PASSWORD (chart value auth.rbac.rootPassword), or ALLOW_NONE_AUTHENTICATION=yes"), 0,
		},

		// Its volume. etcd-druid's sidecar gets the same errors from a local store of backups.
		{
			"StoreUnwritable", `(?i:(?:snapstore|storage provider).*(?:permission denied|operation not permitted|read-only file system))`,
			"it cannot write to the store of its backups", inStore("let the sidecar's user write to the directory of spec.backup.store. The data volume is not affected"), survivable,
		},
		{"VolumeFull", `(?i:no space left on device|disk quota exceeded)`, "its volume is full", (*curer).moreRoom, 0},
		{"VolumeReadOnly", `(?i:read-only file system)`, "it can't write: the file system is read-only", (*curer).remount, 0},
		{
			"VolumeFails", `(?i:input/output error|stale (?:NFS )?file handle|structure needs cleaning|transport endpoint is not connected)`,
			"its storage fails", (*curer).remount, 0,
		},
		{
			"KeyUnreadable", `open (\S+\.(?:key|crt|pem)): permission denied`,
			"it may not read a certificate or key", inTemplate("let its user read $1: set the Secret volume's defaultMode and fsGroup, or the file's owner"), 0,
		},
		{
			"DirectoryMode", `cannot access data directory: directory "([^"]+)".*(?:exist with permission|without desired file permission)`,
			"this version of etcd refuses the mode of its data directory", inTemplate("run chmod 700 $1 in an init container, or use a newer patch release of etcd, which only warns"), 0,
		},
		{
			"PermissionDenied", `(?:mkdir|open|stat|chmod|chown|touch|directory|create|access|cp|rm)\b[^/]*(/[^\s:'"’]*)['"’]?: (?i:permission denied|operation not permitted)|` +
				`: (/[^\s:]+): Permission denied|(?:mkdir|cannot access data directory).*(?i:permission denied)`,
			"permission denied on its volume", (*curer).ownVolume, 0,
		},
		{
			"DataLocked", `file already locked|cannot lock data directory|no locks available`,
			"it can't lock its data", say("stop the other etcd that uses this directory, on the node or in an old pod, or use storage that has locks; delete no file"), 0,
		},
		{"TooManyFiles", `too many open files`, "it has run out of file descriptors", say("raise the container runtime's limit of open files on its node, and find the client that opens so many connections"), survivable},

		// Its data.
		{
			"NewerData", `cluster cannot be downgraded|invalid downgrade|(?:storage|schema) version.*(?:not supported|higher)|version "[\d.]+" is not supported`,
			"its data is from a newer version of etcd", inTemplate("go back to the newer image, and keep the data: etcd can't start on the data of a newer minor version"), 0,
		},
		{
			"VersionSkipped", `incompatible with current running cluster|cluster version.* is not compatible|version is not compatible|incompatible version`,
			"its version of etcd does not fit the cluster's", inTemplate("use the cluster's version, and upgrade by one minor version at a time"), 0,
		},
		{
			"V2Data", `detected disallowed (?:custom content|v2 WAL)`,
			"it has data of the v2 API, which etcd 3.6 refuses", inTemplate("go back to etcd 3.5, and delete or migrate the v2 data before the upgrade (etcdutl check v2store)"), 0,
		},
		{
			"LearnersOnUpgrade", `(?:discovery failed|start etcd|bootstrap failed).*too many learner member`,
			"promoted members count as learners again after the upgrade to 3.6", inTemplate("upgrade no other member; go back to etcd 3.5, and update all to its newest patch release first"), 0,
		},
		{
			causeDiffers, `checkInitialHashKV failed|found data inconsistency with peers|(?:ALARM |Alarm\(s\): |alarm[=:])CORRUPT|etcdserver: corrupt cluster`,
			"members disagree about their data", (*curer).compareHashes, survivable,
		},
		{
			"DataDamaged", `failed to recover v3 backend|recovering backend from snapshot error|snapshot file doesn't exist|failed to get all reachable pages|freepages: |` +
				`(?:walpb|wal|snap): (?:crc mismatch|file not found|snapshot (?:not found|mismatch)|max entry size|slice bounds)|read wal error|failed to (?:read|open|repair) WAL|` +
				`invalid database|(?:open|bolt).*(?:checksum error|version mismatch|file size too small)|invalid (?:page type|freelist page)|page \d+ already freed|` +
				`[Pp]age expected to be|unexpected fault address|SIGBUS|fatal error: fault|cannot unmarshal event|failed to unmarshal (?:mvccpb|lease)|proto: .*(?:illegal|wrong wireType)|` +
				`cannot use none as id|state\.commit \d+ is out of range|database file .* missing|failed to find \S*snap\.db|(?:failed to find|cannot find) revision|store.keyindex: put with unexpected|` +
				`panic: .*(?:invalid page|cannot free page|above high water mark|misplaced bucket header|circular dependency occurred|inode overflow|zero-length (?:inode|old|new) key)`,
			"its data is damaged", (*curer).newData, unusable,
		},

		// Its membership.
		{
			causeRemoved, `has been permanently removed from the cluster|data-dir used by this member must be removed|ignored streaming request; ID mismatch`,
			"it was removed from the cluster", (*curer).newData, unusable,
		},
		{
			"DataLost", `has already been bootstrapped|tocommit\(\d+\) is out of range`,
			"its data is gone, and the others know it as a member with data", (*curer).newData, unusable,
		},
		{
			"NotAdded", `member count is unequal|unmatched member while checking PeerURLs|error validating peerURLs`,
			"it has no data, and the member list differs from its --initial-cluster", (*curer).newData, unusable,
		},
		{
			"MemberIDLost", `bad member ID arg|member_id: No such file|Error: etcdserver: member not found`,
			"its start script does not find it in the member list", (*curer).newData, unusable,
		},
		{
			causeSplit, `cluster ID mismatch`,
			"it and a peer belong to different clusters", (*curer).oneCluster, survivable,
		},
		{
			causeRefused, `Peer URLs already exists|too many learner members|not enough started members|Error: etcdserver: unhealthy cluster|adding member.*etcdserver: unhealthy cluster`,
			"the cluster refuses to add it", (*curer).clearMemberList, 0,
		},
		{
			causeLogin, `authentication failed, invalid user ID or password`,
			"the password that it is given is not etcd's", say("put the root password that etcd has back into the Secret, as a 'helm upgrade' may have generated a new one; keep the data"), 0,
		},
		{
			causeNoUser, `(?:probe failed|^Error).*user name is empty`,
			"etcd asks for a password, and its probe or script gives none",
			say("give it the root password that is in its data (chart value auth.rbac.rootPassword), or run 'etcdctl auth disable' with that; keep the data"), 0,
		},
		{
			"NoSnapshot", `There was no snapshot to restore`,
			"Bitnami's script is told to restore a snapshot, and finds none", inTemplate("provide the snapshot, or turn off chart values startFromSnapshot and disasterRecovery"), 0,
		},

		// Certificates and addresses.
		{
			"ProbeWithoutCertificate", `probe failed: Get "https://.*tls: (?:certificate required|bad certificate)`,
			"etcd requires a client certificate, which a probe can't send", inTemplate("probe a port of --listen-metrics-urls with http, or use an exec probe"), 0,
		},
		{
			"CertificateEarly", `not yet valid: current time \S+ is before`,
			"a certificate is not valid yet by the node's clock", say("correct the clock of the node, or of the machine that issued the certificate (NTP); the data is not affected"), survivable,
		},
		{
			"CertificateExpired", `certificate has expired|tls: expired certificate`,
			"a certificate has expired", certificates("renew the certificates"), survivable,
		},
		{
			"CertificateNames", `x509: certificate is (?:valid for|not valid for any names)|doesn't contain any IP SANs|does not match any of DNSNames|relies on legacy Common Name`,
			"a certificate lacks the name or address that is used", certificates("issue certificates that have this name or address (a peer's also needs its source address)"), survivable,
		},
		{
			"CertificateUsage", `incompatible key usage`,
			"a certificate is not for both servers and clients", certificates("issue certificates with both usages, server auth and client auth"), survivable,
		},
		{
			"CertificateAuthority", `signed by unknown authority|tls: unknown certificate authority`,
			"a certificate is from a CA that is not trusted", certificates("give all members certificates of one CA, or a CA file with both the old and the new one"), survivable,
		},
		{
			"BadKeyPair", `private key does not match public key|failed to find (?:any|certificate) PEM data|tls: failed to parse private key`,
			"a certificate and its key do not belong together", certificates("put a certificate and its own key there, both as PEM"), 0,
		},
		{
			"FileMissing", `(?:open|stat) (\S+\.(?:key|crt|pem|ya?ml|conf)): no such file|(cert and key are not presented|KeyFile and CertFile must both be present)`,
			"a file that its settings name is missing", inTemplate("mount the file, or correct its path"), 0,
		},
		{
			"AddressInUse", `listen tcp (\S+): bind: address already in use`,
			"another process has its port", (*curer).freePort, 0,
		},
		{"AddressGone", `listen tcp (\S+): bind: cannot assign requested address`, "it is told to listen on an address that it does not have", (*curer).ownAddress, 0},
		{"AddressChanged", notListed, "the member list does not have its name and address", (*curer).listedAddress, 0},
		{
			"BadSetting", `error verifying flags|failed to verify flags|invalid (?:boolean )?value .* for |expected IP in URL for binding|too many colons in address|` +
				`unexpected error setting up|error (?:unmarshaling JSON|converting YAML)|unknown auto-compaction-mode|error parsing CompactionRetention|is not a valid flag`,
			"a setting is invalid", inTemplate("correct the setting that the message names"), 0,
		},

		// etcd-druid's sidecar.
		{
			"BucketMissing", `NoSuchBucket|(?i:bucket (?:does not|doesn't) exist|specified container does not exist)|ContainerNotFound`,
			"the bucket of its backups does not exist", inStore("create the bucket, or correct spec.backup.store.container"), survivable,
		},
		{
			"StoreDenies", `InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|ExpiredToken|NoCredentialProviders|AuthenticationFailed|AuthorizationFailure|invalid_grant|` +
				`googleapi: Error 40[13]|(?i:snap(?:store|shot).*(?:credentials|authentication failed|403 Forbidden|status ?code: 40[13]))`,
			"the store of its backups denies access", inStore("put valid credentials into the Secret of spec.backup.store.secretRef"), survivable,
		},
		{
			"StoreUnreachable", `(?i:(?:snapstore|list snapshots|snapshots? (?:in|from) the store|latest set of snapshot).*(?:no such host|i/o timeout|connection refused|send request failed))`,
			"it can't reach the store of its backups", inStore("let the pod reach the store: check its endpoint, DNS and the network policies"), survivable,
		},
		{
			"WrongVolume", `(?i:wrong (?:ETCD )?volume (?:is )?mounted|volume.*wrongly mounted)`,
			"another cluster's volume is mounted", say("attach its own volume, and delete neither: the mounted one has another cluster's data"), 0,
		},
		{
			"BehindBackup", `(?i:revision \(\d+\) is less than latest snapshot revision|FailBelowRevision|failed to initialize since fail below revision)`,
			"its data is older than its backups", say("check that volume and spec.backup.store.prefix belong to the same cluster; delete neither until you know which is newer"), 0,
		},
		{
			"RestoreFails", `(?i:failed to restore (?:snapshot|from the base snapshot|corrupt data)|error while restoring|mismatched event revision)`,
			"it can't restore its backup", (*curer).backupFails, 0,
		},

		// Members that run, and do not serve well.
		{causeFull, `NOSPACE|database space exceeded|etcdserver: no space`, "the database has reached its quota (NOSPACE)", (*curer).underQuota, survivable},
		{
			"TLSOnOneSide", `first record does not look like a TLS handshake|server gave HTTP response to HTTPS client|sent an HTTP request to an HTTPS server`,
			"one side of a connection uses TLS, and the other does not", say("use the same scheme on both sides, in probes too; peer URLs are stored in the data, and change only by 'etcdctl member update'"), symptom,
		},
		{
			"CertificateRefused", `tls: (?:bad certificate|certificate required)|on peer endpoint.*didn't provide a certificate`,
			"a certificate is refused", certificates("check its dates, names and CA (the other side logs which is wrong), and replace it"), symptom | survivable,
		},
		{
			"NamesUnresolved", `(Headless service domain) does not have an IP|failed to resolve URL Host|failed resolving host|lookup \S+(?: on \S+)?: (?:no such host|server misbehaving|.*i/o timeout|Try again)`,
			"names of members do not resolve", (*curer).publishNames, symptom,
		},
		{
			"NothingToJoin", `cannot fetch cluster info from peer urls|could not retrieve cluster information|Cluster not healthy, not adding self`,
			"it has no data, and finds no cluster to join", (*curer).somethingToJoin, unusable,
		},
		{
			"PeersUnreachable", `(?:prober detected unhealthy status|health check for peer|failed to reach the peer|failed to dial|failed to get cluster response).*` +
				`(?:refused|i/o timeout|no route to host|unreachable|deadline exceeded|reset by peer|EOF)`,
			"it can't reach its peers", reach("let the members reach each other at their peer URLs: check network policies, firewalls, a mesh's sidecar, and whether addresses have changed"), symptom,
		},
		{
			causeSlow, slowSync + `|failed to send out heartbeat on time|server is likely overloaded|` +
				`apply request took too long \(took=[\d.]+s\)|size:\d+" took too long \([\d.]+s\)`,
			"its disk or processor is too slow", (*curer).fasterDisk, symptom | survivable,
		},
		{
			"ClocksDiffer", `prober found high clock drift|clock difference against peer \S+ is too high`,
			"the clocks of members differ", say("synchronise the clocks of the nodes (NTP)"), symptom | survivable,
		},
		{causeClient, `client didn't provide a certificate`, "a client sends no certificate", (*curer).mendClient, symptom | survivable},
		{causeProbe, probeKill, "the kubelet kills it because a probe fails", (*curer).patientProbe, symptom | byKubelet},
		{
			"SlowToOpen", `another etcd process is using|db file is flocked by another process`,
			"another process holds its database, or the storage is slow to open it", say("give it time to start; if that is not enough, stop the other etcd that uses this directory, and delete no file"), symptom | quiet,
		},
		{"StoppedFromOutside", `Pod sandbox changed|received signal; shutting down|received terminated signal`, "it is stopped from outside", (*curer).whoStops, symptom | quiet | byKubelet},
		{
			"NoQuorum", `is starting a new election|failed to publish local member|publish error|etcdserver: no leader|RAFT NO LEADER`,
			"it finds no leader", reach("check that the members reach each other at their peer URLs, and that the member list has none that is gone"), symptom | quiet,
		},
	}
}
