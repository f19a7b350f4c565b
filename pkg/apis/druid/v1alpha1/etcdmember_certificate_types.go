package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CertificateType says what a certificate proves: Server, Peer or CA.
// +kubebuilder:validation:Enum=Server;Peer;CA
type CertificateType string

const (
	// CertificateServer identifies the member to its clients.
	CertificateServer CertificateType = "Server"
	// CertificatePeer identifies the member to the other members.
	CertificatePeer CertificateType = "Peer"
	// CertificateCA is the certificate authority that expires first in the chain of the server certificate.
	CertificateCA CertificateType = "CA"
)

// MemberCertificate is the validity of a TLS certificate.
type MemberCertificate struct {
	// type is Server (shown to clients), Peer (shown to the other members) or CA (the authority that expires first in the chain of
	// the server certificate).
	// +required
	Type CertificateType `json:"type,omitempty"`
	// notBefore is when the certificate becomes valid.
	// +optional
	NotBefore *metav1.Time `json:"notBefore,omitempty"`
	// notAfter is when the certificate expires.
	// +required
	NotAfter metav1.Time `json:"notAfter,omitempty,omitzero"`
}
