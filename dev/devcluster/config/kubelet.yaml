apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: "{{.NodeIP}}"
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: false}
  x509: {clientCAFile: "{{.Pki}}/ca.crt"}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
cgroupRoot: "{{.CgroupRoot}}"
clusterDNS: ["{{.DNSIP}}"]
clusterDomain: cluster.local
containerRuntimeEndpoint: "unix://{{.Run}}/containerd.sock"
enforceNodeAllocatable: []
evictionHard: {nodefs.available: "1%", imagefs.available: "1%"}
# Kubernetes 1.35 and later reject cgroup v1 by default. Versions before 1.31 ignore this field.
failCgroupV1: false
failSwapOn: false
# Off: an image that was loaded by hand cannot be pulled again once a full disk has it thrown out.
imageGCHighThresholdPercent: 100
oomScoreAdj: 0
podCIDR: "{{.PodCIDR}}"
registerNode: true
resolvConf: /etc/resolv.conf
serializeImagePulls: false
