package etcd

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"

	"google.golang.org/grpc/credentials"

	"github.com/etcdmember/kubectl-etcdmember/internal/util/textfile"
)

// TLSSource provides the TLS configuration for one connection. It is called for each connection, so that rotated certificates and CAs need no restart.
type TLSSource interface {
	TLSConfig() (*tls.Config, error)
}

// TLSFiles is a TLSSource of PEM files, for example from a Secret's volume. They are read again for every connection.
type TLSFiles struct {
	// CA verifies the member's certificate. If CA is empty, the system's CAs are used.
	CA string
	// Cert and Key are the client's certificate and its key. Set both or neither.
	Cert, Key string
	// ServerName is the name that the member's certificate must have. The default is the endpoint's host.
	ServerName string
	// AnyName accepts any certificate that the CA has signed. Use AnyName if the connection reaches the right member under a name that the
	// certificate lacks, as with a port-forward. CA must be set, because a public CA issues certificates to anyone.
	AnyName bool
}

var _ TLSSource = TLSFiles{}

// TLSConfig reads the files. An error names the file that is missing or holds no certificate.
func (f TLSFiles) TLSConfig() (*tls.Config, error) {
	pem := TLSPEM{ServerName: f.ServerName, AnyName: f.AnyName}
	if (f.Cert == "") != (f.Key == "") {
		return nil, errors.New("client certificate for etcd: specify both the certificate and the key, or neither")
	}
	// The paths are not the keys of the map, because one file may serve several purposes.
	for target, path := range map[*[]byte]string{&pem.CA: f.CA, &pem.Cert: f.Cert, &pem.Key: f.Key} {
		if path == "" {
			continue
		}
		content, err := textfile.Read(path)
		if err != nil {
			return nil, fmt.Errorf("reading TLS files for etcd: %w", err)
		}
		*target = content
	}
	config, err := pem.TLSConfig()
	if err != nil {
		return nil, fmt.Errorf("TLS files for etcd (CA %q, certificate %q, key %q): %w", f.CA, f.Cert, f.Key, err)
	}
	return config, nil
}

// TLSPEM is a TLSSource of PEM data in memory, so that keys from a Secret are never written to disk.
type TLSPEM struct {
	// CA verifies the member's certificate. If CA is empty, the system's CAs are used.
	CA []byte
	// Cert and Key are the client's certificate and its key. Set both or neither.
	Cert, Key []byte
	// ServerName is the name that the member's certificate must have. The default is the endpoint's host.
	ServerName string
	// AnyName accepts a certificate of the CA with any name, and requires CA. See TLSFiles.AnyName.
	AnyName bool
}

var _ TLSSource = TLSPEM{}

// TLSConfig parses the PEM.
func (p TLSPEM) TLSConfig() (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: p.ServerName}
	if len(p.CA) > 0 {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(p.CA) {
			return nil, errors.New("the CA contains no certificate in PEM format")
		}
	}
	if len(p.Cert) > 0 || len(p.Key) > 0 {
		pair, err := tls.X509KeyPair(p.Cert, p.Key)
		if err != nil {
			return nil, fmt.Errorf("the client certificate and its key: %w", err)
		}
		config.Certificates = []tls.Certificate{pair}
	}
	if p.AnyName {
		if config.RootCAs == nil {
			return nil, errors.New("accepting any name of a certificate requires a CA, and none is set")
		}
		// crypto/tls cannot verify a certificate without a name. verifyChain verifies everything except the name.
		config.InsecureSkipVerify = true
		config.VerifyConnection = verifyChain(config.RootCAs)
	}
	return config, nil
}

// verifyChain verifies a server's certificate except its names.
func verifyChain(roots *x509.CertPool) func(tls.ConnectionState) error {
	return func(state tls.ConnectionState) error {
		if len(state.PeerCertificates) == 0 {
			return errors.New("the server has presented no certificate")
		}
		if _, err := buildChains(roots, state.PeerCertificates); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: err}
		}
		return nil
	}
}

// buildChains returns the valid chains from a server's certificate to a root.
func buildChains(roots *x509.CertPool, presented []*x509.Certificate) ([][]*x509.Certificate, error) {
	intermediates := x509.NewCertPool()
	for _, c := range presented[1:] {
		intermediates.AddCert(c)
	}
	return presented[0].Verify(x509.VerifyOptions{
		Roots: roots, Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})
}

// rotatingCredentials uses a TLSSource for every handshake. gRPC's own credentials have one configuration, of which only the client certificate can be renewed,
// not the CA.
type rotatingCredentials struct {
	source TLSSource
	seen   *handshakes
	// name is set by gRPC's deprecated OverrideServerName, which this project never calls.
	name string
}

var _ credentials.TransportCredentials = (*rotatingCredentials)(nil)

func (c *rotatingCredentials) ClientHandshake(ctx context.Context, authority string, conn net.Conn) (net.Conn, credentials.AuthInfo, error) {
	config, err := c.source.TLSConfig()
	if err != nil {
		return nil, nil, err
	}
	// gRPC verifies the name in the authority, whatever the configuration says.
	if c.name != "" {
		authority = c.name
	} else if config.ServerName != "" {
		authority = config.ServerName
	}
	config = c.seen.watch(config)
	secured, info, err := credentials.NewTLS(config).ClientHandshake(ctx, authority, conn)
	c.seen.recordServer(config, info, err)
	return secured, info, err
}

func (c *rotatingCredentials) ServerHandshake(net.Conn) (net.Conn, credentials.AuthInfo, error) {
	return nil, nil, errors.New("these credentials are for clients only")
}

func (c *rotatingCredentials) Info() credentials.ProtocolInfo {
	return credentials.NewTLS(&tls.Config{ServerName: c.name}).Info()
}

func (c *rotatingCredentials) Clone() credentials.TransportCredentials {
	return new(*c)
}

func (c *rotatingCredentials) OverrideServerName(name string) error {
	c.name = name
	return nil
}
