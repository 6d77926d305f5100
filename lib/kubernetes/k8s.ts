// The only import of the Kubernetes schema. Objects are rendered by
// `new ApiObject(this, 'Id', k8s.KubeX.manifest({...}))`: types are checked, and JSON patches use
// the field names of Kubernetes. The constructs `k8s.KubeX` would drop plain quantities, numbers
// and unknown fields from patches without an error (cdk8s#2172).
export * as k8s from '../../imports/k8s';
