# expect: spec.service.leafNodesNodePort requires spec.leafNodes.enabled: true
apiVersion: natstoken.dev/v1alpha1
kind: NatsTokenAuth
metadata:
  name: leaf-nodes-node-port-with-leaf-nodes-off
spec:
  leafNodes: {enabled: false}
  service: {type: NodePort, leafNodesNodePort: 30422}
