name: Fault
description: A release, a synth or the documentation does something that it should not
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Report a weakness in security through the private vulnerability reporting of this repository instead, see SECURITY.md.
        Please leave out passwords: logs and manifests of a release hold none, environments of applications do.
  - type: textarea
    id: what
    attributes:
      label: What happens, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: code
    attributes:
      label: The code that makes the release
      description: The smallest chart that shows the fault, or the YAML.
      render: typescript
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: This library, cdk8s, Node or the other language, the engine with its whole version, Kubernetes.
      placeholder: cdk8s-redis-ha 0.1.0, cdk8s 2.70.1, Node 26.15, redis 8.6.7, Kubernetes 1.36.3
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: For a release that is installed, its logs
      description: |
        `kubectl get pods -o wide`, and of each member `kubectl logs redis-0 --all-containers --prefix --timestamps`, with `--previous` for a container that
        has restarted. The members write down how they decide; the logs of all of them, from before the fault until after it, tell most.
      render: text
