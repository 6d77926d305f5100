// The only import of the Kubernetes schema. Render objects with
// `new ApiObject(this, 'Id', k8s.KubeX.manifest({...}))`, which is type-checked and lets JSON
// patches use Kubernetes field names. The `k8s.KubeX` constructs would silently drop plain
// quantities, numbers and unknown fields from patches (cdk8s#2172).
export * as k8s from '../../../imports/k8s';
