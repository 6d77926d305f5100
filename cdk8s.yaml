language: typescript
app: node --require tsx/cjs main.ts
output: dist
# imports/k8s.ts is not listed, because it is part of the library's API: `cdk8s import k8s` would
# publish every kind of Kubernetes in each language, and not write the schema that the tests use.
# tools/import/kubernetes.ts runs the same generator on the kinds that we need.
imports:
  - imports/certificate.crd.yaml
  - imports/monitoring.crd.yaml
