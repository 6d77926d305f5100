# The part of cert-manager's resource Certificate that this library sets, in our own words. `cdk8s import` makes
# cert-manager.io.ts from it. What is not here can be set by a JSON patch on `redis.certificate`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: certificates.cert-manager.io
spec:
  group: cert-manager.io
  scope: Namespaced
  names:
    kind: Certificate
    plural: certificates
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Asks cert-manager for a certificate, and for its renewal.
          type: object
          required: [spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              type: object
              required: [secretName, issuerRef]
              properties:
                secretName:
                  description: The Secret that cert-manager keeps.
                  type: string
                issuerRef:
                  description: Who signs.
                  type: object
                  required: [name]
                  properties:
                    name: { type: string }
                    kind: { type: string }
                    group: { type: string }
                duration:
                  description: How long a certificate is valid, for example 2160h.
                  type: string
                renewBefore:
                  description: How long before its end it is renewed.
                  type: string
                dnsNames:
                  type: array
                  items: { type: string }
                ipAddresses:
                  type: array
                  items: { type: string }
                usages:
                  description: What the key may be used for.
                  type: array
                  items: { type: string }
                privateKey:
                  type: object
                  properties:
                    algorithm: { type: string }
                    size: { type: integer }
                    rotationPolicy: { type: string }
