package main

import (
	"os"
	"path/filepath"
	"strings"
)

const (
	nodeName  = "nats-token-dev"
	nodeLink  = "natstoken0"
	podLink   = "natstoken1"
	apiServer = "https://127.0.0.1:6443"
)

// Marks by which this cluster's own parts are told from another Kubernetes' on the same machine.
const (
	// cgroupRoot is the control group below which the kubelet makes those of the pods.
	cgroupRoot = "/nats-token-dev"
	// firewallMark is an empty chain: the rules beside it are this cluster's.
	firewallMark = "NATS-TOKEN-DEV"
	// networkName is what the network plugin writes into the comments of its rules.
	networkName = "nats-token-dev"
)

// layout says where things are: programs that outlive a cluster, the state that does not, and the addresses.
type layout struct {
	bin, run  string
	addresses addresses
}

func newLayout(cache string) (layout, error) {
	found, err := chosen()
	return layout{bin: filepath.Join(cache, "bin"), run: filepath.Join(cache, "run"), addresses: found}, err
}

// program is the path of a binary. Those of Kubernetes come from $KUBERNETES_BIN if it is set.
func (l layout) program(name string) string {
	if folder := os.Getenv("KUBERNETES_BIN"); folder != "" && strings.HasPrefix(name, "kube") {
		return filepath.Join(folder, name)
	}
	return filepath.Join(l.bin, name)
}

func (l layout) state(parts ...string) string {
	return filepath.Join(append([]string{l.run}, parts...)...)
}
func (l layout) pki(file string) string        { return l.state("pki", file) }
func (l layout) kubeconfig(user string) string { return l.state(user + ".kubeconfig") }
func (l layout) adminKubeconfig() string       { return l.kubeconfig("admin") }
func (l layout) containerdSocket() string      { return l.state("containerd.sock") }
