package diagnosis

// Cause is a known reason for a failure.
type Cause struct {
	// Name identifies the cause, and is also the name of the directory with its samples in internal/health/testdata/causes.
	Name string
	// pattern is matched against logs, events and the container's state. The first group that is not empty becomes Diagnosis.Detail.
	pattern string
	// Meaning says what has happened, in a few words that follow the names of one or more members. DescribeCause replaces a leading "etcd" if
	// another program fails, and "a probe" in the meaning of ProbeKills. Keep those words when you reword a meaning.
	Meaning string
	Traits  Traits
}

// Traits say how a cause is weighed, and what the cause implies.
type Traits uint

const (
	// Unusable means that the member will never serve with its current data.
	Unusable Traits = 1 << iota
	// Symptom means that members also log the message when something else is wrong, so an unknown error can count for more.
	Symptom
	// Survivable means that a member can serve despite the cause. Such a cause is also reported for members that serve.
	Survivable
	// LoggedAsInfo means that the message counts even at the level info.
	LoggedAsInfo
	// ByKubelet means that the kubelet can report the cause. The kubelet's other errors, such as a full disk, are about the node and not
	// about etcd.
	ByKubelet
	// InObjects means that Kubernetes objects show the cause, instead of a message.
	InObjects
)

// KnownCauses returns the table of causes. The first matching row wins, so a cause comes before its effects. For example, a full disk comes
// before damaged data.
//
// To add a cause, add a name in cause_names.go, a row here, a fix in remedy/fixes.go, and a sample in internal/health/testdata/causes/NAME.
func KnownCauses() []Cause {
	return []Cause{
		// The container can't start, or is killed.
		{
			OutOfMemory, `^OOMKilled|runtime: out of memory|cannot allocate memory|container init was OOM-killed`,
			"etcd ran out of memory (OOMKilled)", ByKubelet,
		},
		{
			BitnamiImageGone, `(?:docker\.io/|[" ])bitnami/((?:etcd|os-shell|bitnami-shell):[\w.-]+).*(?:not found|manifest unknown|can't be pulled)`,
			"Bitnami has withdrawn the image", ByKubelet,
		},
		{
			ImageNotPulled, `Failed to pull image|can't be pulled`,
			"the image cannot be pulled", ByKubelet,
		},
		{
			ObjectMissing, `((?:secret|configmap) "[^"]+") not found|couldn't find (key \S+ in (?:Secret|ConfigMap) \S+)|(references non-existent \w+ key: \S+)`,
			"a required Secret or ConfigMap is missing", ByKubelet,
		},
		{
			WrongArchitecture, `exec format error`,
			"the image is for another CPU architecture", ByKubelet,
		},
		{
			ArchitectureUnsupported, `on unsupported platform without ETCD_UNSUPPORTED_ARCH|running etcd on unsupported architecture "\w+" without|` +
				`Refusing to run etcd on unsupported architecture`,
			"this version of etcd does not support the node's processor", 0,
		},
		{
			CommandMissing, `executable file not found|exec: "[^"]+": stat |^exec \S+: no such file|sh: (?:(?:line )?\d+: )?(?:exec: )?(?:line \d+: )?\S+: (?:command )?not found`,
			"the image lacks a required program", ByKubelet,
		},
		{
			RunsAsRoot, `has runAsNonRoot and image`,
			"the image runs as root, which the pod forbids", ByKubelet,
		},

		// A setting is wrong.
		{
			UnknownFlag, `flag provided but not defined: -+([\w-]+)|unknown flag: --([\w-]+)|unknown shorthand flag: '(\w)'`,
			"etcd does not recognize a flag", 0,
		},
		{UnknownCommand, `unknown command "([\w-]+)" for "etcd[cu]tl`, "etcdctl or etcdutl lacks a command", 0},
		{
			SetTwice, `conflicting environment variable`,
			"a setting is given both as a flag and as a variable", 0,
		},
		{
			InitialCluster, `couldn't find local name|--initial-cluster has .* but missing from|--initial-advertise-peer-urls has .* but missing from|` +
				`failed to resolve \S+ to match --initial-cluster.*(?:resolved urls| != )|initial cluster .* has duplicate url|error setting up initial cluster`,
			"the name or peer URL does not match --initial-cluster", 0,
		},
		{
			VariableMissing, `(\w+): (?:unbound variable|parameter not set)`,
			"the start script lacks a variable", 0,
		},
		{
			NoPassword, `environment variable is empty or not set.*ALLOW_NONE_AUTHENTICATION`,
			"Bitnami's script needs a root password", 0,
		},

		// The volume fails. etcd-druid's sidecar gets the same errors from a local backup store.
		{
			StoreUnwritable, `(?i:(?:snapstore|storage provider).*(?:permission denied|operation not permitted|read-only file system))`,
			"the backup store is not writable", Survivable,
		},
		{
			StoreFull, `(?i:(?:snapstore|storage provider).*(?:no space left on device|disk quota exceeded))`,
			"the backup store is full", Survivable,
		},
		{VolumeFull, `(?i:no space left on device|disk quota exceeded)`, "the volume is full", 0},
		{VolumeReadOnly, `(?i:read-only file system)`, "the file system is read-only", 0},
		{
			VolumeFails, `(?i:input/output error|stale (?:NFS )?file handle|structure needs cleaning|transport endpoint is not connected)`,
			"the storage has I/O errors", 0,
		},
		{
			KeyUnreadable, `open (\S+\.(?:key|crt|pem)): permission denied`,
			"permission denied on a certificate or key", 0,
		},
		{
			DirectoryMode, `cannot access data directory: directory "([^"]+)".*(?:exist with permission|without desired file permission)`,
			"this version of etcd rejects the data directory's permissions", 0,
		},
		{
			PermissionDenied, `(?:mkdir|open|stat|chmod|chown|touch|directory|create|access|cp|rm)\b[^/]*(/[^\s:'"’]*)['"’]?: (?i:permission denied|operation not permitted)|` +
				`: (/[^\s:]+): Permission denied|(?:mkdir|access data directory).*(?i:permission denied)`,
			"permission denied on the volume", 0,
		},
		{
			DataLocked, `file already locked|cannot lock data directory|no locks available`,
			"etcd cannot lock the data directory", 0,
		},
		{TooManyFiles, `too many open files`, "etcd has run out of file descriptors", Survivable},

		// The data is incompatible or damaged.
		{
			NewerData, `cluster cannot be downgraded|invalid downgrade|(?:storage|schema) version.*(?:not supported|higher)|version "[\d.]+" is not supported`,
			"the data is from a newer version of etcd", 0,
		},
		{
			VersionSkipped, `running cluster version.* is (?:lower|higher) than|cluster version.* is not compatible|version is not compatible|incompatible version`,
			"the etcd version is incompatible with the cluster", 0,
		},
		{
			V2Data, `detected disallowed (?:custom content|(v2 WAL))`,
			"v2 data prevents etcd 3.6 from starting", 0,
		},
		{
			LearnersOnUpgrade, `(?:discovery failed|start etcd|bootstrap failed).*too many learner member`,
			"promoted members count as learners again after the upgrade to 3.6", 0,
		},
		{
			RemovalReplayed, `unexpected removal of unknown remote peer`,
			"etcd 3.5.0 cannot start after the removal of a member", 0,
		},
		{
			DataDiffers, `checkInitialHashKV failed|found data inconsistency with peers|(?:ALARM |Alarm\(s\): |alarm[=:])CORRUPT|etcdserver: corrupt cluster`,
			"members disagree about their data", Survivable,
		},
		{
			DataDamaged, `failed to recover v3 backend|recovering backend from snapshot error|snapshot file doesn't exist|failed to get all reachable pages|freepages: |` +
				`(?:walpb|wal|snap): (?:crc mismatch|file not found|snapshot (?:not found|mismatch)|max entry size|slice bounds)|read wal error|failed to (?:read|open|repair) WAL|` +
				`invalid database|(?:open|bolt).*(?:checksum error|version mismatch|file size too small)|invalid (?:page type|freelist page)|page \d+ already freed|` +
				`[Pp]age expected to be|unexpected fault address|SIGBUS|fatal error: fault|cannot unmarshal event|failed to unmarshal (?:mvccpb|lease)|proto: .*(?:illegal|wrong wireType)|` +
				`cannot use none as id|state\.commit \d+ is out of range|database file .* missing|failed to find \S*snap\.db|(?:failed to find|cannot find) revision|store.keyindex: put with unexpected|` +
				`panic: .*(?:invalid page|cannot free page|above high water mark|misplaced bucket header|circular dependency occurred|inode overflow|zero-length (?:inode|old|new) key)`,
			"member data is damaged", Unusable,
		},

		// The member cannot join the cluster.
		{
			MemberRemoved, `has been permanently removed from the (?:etcd )?cluster|data-dir used by this member must be removed|ignored streaming request; ID mismatch`,
			"removed from the cluster", Unusable,
		},
		{
			DataLost, `has already been bootstrapped|tocommit\(\d+\) is out of range`,
			"member data is lost, but the cluster still expects that data", Unusable,
		},
		{
			NotAdded, `member count is unequal|unmatched member while checking PeerURLs|error validating peerURLs`,
			"member data is missing, and the member list differs from --initial-cluster", Unusable,
		},
		{
			MemberIDLost, `bad member ID arg|/bitnami/\S*member_id: No such file|Error: etcdserver: member not found`,
			"the start script cannot find the member ID", Unusable,
		},
		{
			IDFileMissing, `([^\s']*(?i:member[-_.]?id|[/._-]id)(?:\.txt)?)'?: No such file`,
			"the start script cannot find the file with the member ID", 0,
		},
		{
			OtherCluster, `cluster ID mismatch`,
			"a peer belongs to a different cluster", Survivable,
		},
		{
			JoinRefused, `Peer URLs already exists|too many learner members|not enough started members|Error: etcdserver: unhealthy cluster|adding member.*etcdserver: unhealthy cluster`,
			"the cluster refuses the request to join", 0,
		},
		{
			WrongPassword, `authentication failed, invalid user ID or password`,
			"the configured etcd password is wrong", 0,
		},
		{
			NoUser, `(?:probe failed|^Error).*user name is empty`,
			"a probe or script lacks the etcd password", 0,
		},
		{
			NoSnapshot, `There was no snapshot to restore`,
			"Bitnami's script finds no snapshot to restore", 0,
		},

		// A certificate or an address is wrong.
		{
			ProbeWithoutCertificate, `probe failed: Get "https://.*tls: (?:certificate required|bad certificate)`,
			"a probe cannot send the required client certificate", 0,
		},
		{
			CertificateEarly, `not yet valid: current time \S+ is before`,
			"a certificate is not valid yet by the node's clock", Survivable,
		},
		{
			CertificateExpired, `certificate has expired|tls: expired certificate`,
			"a certificate has expired", Survivable,
		},
		{
			CertificateNames, `x509: certificate is (?:valid for|not valid for any names)|doesn't contain any IP SANs|does not match any of DNSNames|relies on legacy Common Name`,
			"a certificate lacks the name or address that is used", Survivable,
		},
		{
			CertificateUsage, `incompatible key usage`,
			"a certificate does not allow both server and client use", Survivable,
		},
		{
			CertificateAuthority, `signed by unknown authority|tls: unknown certificate authority`,
			"a certificate is from a CA that is not trusted", Survivable,
		},
		{
			BadKeyPair, `private key does not match public key|failed to find (?:any|certificate) PEM data|tls: failed to parse private key`,
			"a certificate and its key do not belong together", 0,
		},
		{
			FileMissing, `(?:open|stat) (\S+\.(?:key|crt|pem|ya?ml|conf)): no such file|(cert and key are not presented|KeyFile and CertFile must both be present)`,
			"a configured file is missing", 0,
		},
		{
			AddressInUse, `listen tcp (\S+): bind: address already in use`,
			"the port is already in use", 0,
		},
		{AddressGone, `listen tcp (\S+): bind: cannot assign requested address`, "the listen address is not a local address", 0},
		{AddressChanged, NotListedPattern, "the name and address are not in the member list", 0},
		{
			BadSetting, `error verifying flags|failed to verify flags|invalid (?:boolean )?value .* for |expected IP in URL for binding|too many colons in address|` +
				`unexpected error setting up|error (?:unmarshaling JSON|converting YAML)|unknown auto-compaction-mode|error parsing CompactionRetention|is not a valid flag`,
			"a setting is invalid", 0,
		},

		// etcd-druid's sidecar fails.
		{
			BucketMissing, `NoSuchBucket|(?i:bucket (?:does not|doesn't) exist|specified container does not exist)|ContainerNotFound`,
			"the backup bucket does not exist", Survivable,
		},
		{
			StoreDenies, `InvalidAccessKeyId|SignatureDoesNotMatch|AccessDenied|ExpiredToken|NoCredentialProviders|AuthenticationFailed|AuthorizationFailure|invalid_grant|` +
				`googleapi: Error 40[13]|(?i:snap(?:store|shot).*(?:credentials|authentication failed|403 Forbidden|status ?code: 40[13]))`,
			"the backup store denies access", Survivable,
		},
		{
			StoreUnreachable, `(?i:(?:snapstore|list snapshots|snapshots? (?:in|from) the store|latest set of snapshot).*(?:no such host|i/o timeout|connection refused|send request failed))`,
			"the backup store is unreachable", Survivable,
		},
		{
			WrongVolume, `(?i:wrong (?:ETCD )?volume (?:is )?mounted|volume.*wrongly mounted)`,
			"another cluster's volume is mounted", 0,
		},
		{
			BehindBackup, `(?i:revision \(\d+\) is less than latest snapshot revision|FailBelowRevision|failed to initialize since fail below revision)`,
			"member data is older than the backups", 0,
		},
		{DeltaMismatch, `mismatched event revision`, "a delta snapshot does not apply", 0},
		{
			RestoreTooLarge, `(?i:restor.*(?:message larger than max|request is too large|too many operations in txn request))`,
			"a delta snapshot exceeds a limit of the sidecar", 0,
		},
		{
			RestoreFails, `(?i:failed to restore (?:snapshot|from the base snapshot|corrupt data)|error while restoring)`,
			"the backup cannot be restored", 0,
		},

		// The member runs, but does not serve well.
		{DatabaseFull, `NOSPACE|database space exceeded|etcdserver: no space`, "the database has reached its quota (NOSPACE)", Survivable},
		{
			TLSOnOneSide, `first record does not look like a TLS handshake|server gave HTTP response to HTTPS client|sent an HTTP request to an HTTPS server`,
			"one side of a connection uses TLS, and the other does not", Symptom,
		},
		{
			CertificateRefused, `tls: (?:bad certificate|certificate required)|on peer endpoint.*didn't provide a certificate`,
			"a certificate is refused", Symptom | Survivable,
		},
		{
			NamesUnresolved, `(Headless service domain) does not have an IP|failed to resolve URL Host|failed resolving host|lookup \S+(?: on \S+)?: (?:no such host|server misbehaving|.*i/o timeout|Try again)`,
			"names of members do not resolve", Symptom,
		},
		{
			NothingToJoin, `cannot fetch cluster info from peer urls|could not retrieve cluster information|Cluster not healthy, not adding self|` +
				`incompatible with current running cluster`, // etcd also logs this if no peer has reported a version.
			"member data is missing, and no cluster was found to join", Unusable,
		},
		{
			RemovedMembersReturn, `only in v3store but missing in v2store`,
			"etcd 3.6 finds members that were removed under 3.5", Symptom | LoggedAsInfo,
		},
		{
			PeersUnreachable, `(?:prober detected unhealthy status|health check for peer|failed to reach the peer|failed to dial|failed to get cluster response).*` +
				`(?:refused|i/o timeout|no route to host|unreachable|deadline exceeded|reset by peer|EOF)`,
			"etcd cannot reach the peers", Symptom,
		},
		{
			SlowDisk, SlowSyncPattern + `|failed to send out heartbeat on time|server is likely overloaded|` +
				`apply request took too long \(took=[\d.]+s\)|size:\d+" took too long \([\d.]+s\)`,
			"the disk or CPU is too slow", Symptom | Survivable,
		},
		{
			ClocksDiffer, `prober found high clock drift|clock difference against peer \S+ is too high`,
			"the clocks of members differ", Symptom | Survivable,
		},
		{ClientWithoutCertificate, `client didn't provide a certificate`, "a client sends no certificate", Symptom | Survivable},
		{ProbeKills, probeKillPattern, "the kubelet kills the container because a probe fails", Symptom | ByKubelet},
		{
			SlowToOpen, `another etcd process is using|db file is flocked by another process`,
			"the database is locked by another process or slow to open", Symptom | LoggedAsInfo,
		},
		{StoppedFromOutside, `Pod sandbox changed|received signal; shutting down|received terminated signal`, "etcd is being stopped from outside", Symptom | LoggedAsInfo | ByKubelet},
		{
			NoQuorum, `is starting a new election|failed to publish local member|publish error|etcdserver: no leader|RAFT NO LEADER`,
			"etcd finds no leader", Symptom | LoggedAsInfo,
		},
	}
}

// NotListedPattern is how k3s and RKE2 say that the member list lacks their name and peer URL. Its groups are the list, the name, and the URL.
const NotListedPattern = `not a member of the etcd cluster\. Found \[(.*)\], expect: ([^=\s]+)=(\S+)`

const (
	probeKillPattern = `failed (liveness|startup) probe`
	SlowSyncPattern  = `slow fdatasync|sync duration of \S+ expected`
)
