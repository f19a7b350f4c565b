package cli

import (
	"crypto/tls"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"

	"github.com/etcdmember/kubectl-etcdmember/internal/cli/invocation"
	"github.com/etcdmember/kubectl-etcdmember/test/lab/pki"
)

// TestCertificates: the table names the certificate that expires first, documents have all that were seen, and doctor warns.
func TestCertificates(t *testing.T) {
	ca, err := pki.NewAuthority("ca")
	if err != nil {
		t.Fatal(err)
	}
	pair, err := ca.Issue(pki.Subject{CommonName: "etcd", Names: pki.LocalNames(), Server: true, Client: true, NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: time.Now().Add(12 * 24 * time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	server, err := pair.TLS()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for name, content := range map[string][]byte{"ca.crt": ca.Cert, "server.crt": pair.Cert, "server.key": pair.Key} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	at := listen(t)
	s := &serving{members: []*pb.Member{{ID: 0xa0, Name: "cp-1", ClientURLs: []string{"https://" + at.Addr().String()}}}}
	g := grpc.NewServer(grpc.Creds(credentials.NewTLS(&tls.Config{Certificates: []tls.Certificate{server}, ClientCAs: ca.Pool(), ClientAuth: tls.RequireAndVerifyClientCert})))
	pb.RegisterKVServer(g, s)
	pb.RegisterClusterServer(g, s)
	pb.RegisterMaintenanceServer(g, s)
	go func() { _ = g.Serve(at) }()
	t.Cleanup(g.Stop)

	for args, want := range map[string]string{
		"status -o wide": "   12d server   ",
		"doctor":         "WARNING CertificateExpires: cp-1: the server certificate expires in 12d\n",
		"status -o jsonpath={.members[0].certificates[*].use},{.members[0].certificates[*].daysLeft}": "server client CA,12 12 365",
	} {
		_, stdout, stderr := withoutKubernetes(t, invocation.NodePKI{Dir: dir}, append(strings.Fields(args), "--endpoints=https://"+at.Addr().String())...)
		if !strings.Contains(stdout, want) || stderr != "" {
			t.Errorf("%s: %s%s\nwant %q", args, stdout, stderr, want)
		}
	}
	_, stdout, _ := withoutKubernetes(t, invocation.NodePKI{Dir: dir}, "status", "-o", "json", "--endpoints=https://"+at.Addr().String())
	validate(t, "clusterstatus", stdout)
}
