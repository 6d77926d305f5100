# The parts of the Prometheus Operator's resources ServiceMonitor and PrometheusRule that this library sets, in our own words. `cdk8s import`
# makes monitoring.coreos.com.ts from it. What is not here can be set by a JSON patch on `redis.serviceMonitor` or `redis.prometheusRule`.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: servicemonitors.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names:
    kind: ServiceMonitor
    plural: servicemonitors
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Tells a Prometheus which Services to scrape.
          type: object
          required: [spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              type: object
              required: [selector, endpoints]
              properties:
                endpoints:
                  description: How the ports of the selected Services are scraped.
                  type: array
                  items:
                    type: object
                    properties:
                      port:
                        description: The name of the Service's port.
                        type: string
                      interval:
                        description: How often, for example 30s.
                        type: string
                      scrapeTimeout:
                        description: How long one scrape may take; not longer than the interval.
                        type: string
                      scheme:
                        description: http or https.
                        type: string
                      honorLabels:
                        description: Whether labels of the metrics win over labels of the target.
                        type: boolean
                      relabelings:
                        description: Changes of the labels of the target.
                        type: array
                        items:
                          type: object
                          properties:
                            sourceLabels:
                              description: The labels whose values are joined.
                              type: array
                              items: { type: string }
                            separator:
                              description: The text between the joined values.
                              type: string
                            regex:
                              description: The regular expression that the joined values must match.
                              type: string
                            modulus:
                              description: The number by which a hash of the joined values is divided.
                              type: integer
                            targetLabel:
                              description: The label that gets the result.
                              type: string
                            replacement:
                              description: The new value of the label.
                              type: string
                            action:
                              description: What happens, for example replace, keep or drop.
                              type: string
                      metricRelabelings:
                        description: Changes of the metrics after a scrape.
                        type: array
                        items:
                          type: object
                          properties:
                            sourceLabels:
                              description: The labels whose values are joined.
                              type: array
                              items: { type: string }
                            separator:
                              description: The text between the joined values.
                              type: string
                            regex:
                              description: The regular expression that the joined values must match.
                              type: string
                            modulus:
                              description: The number by which a hash of the joined values is divided.
                              type: integer
                            targetLabel:
                              description: The label that gets the result.
                              type: string
                            replacement:
                              description: The new value of the label.
                              type: string
                            action:
                              description: What happens, for example replace, keep or drop.
                              type: string
                      tlsConfig:
                        description: How the certificate is checked.
                        type: object
                        properties:
                          serverName:
                            description: The name that the certificate must have.
                            type: string
                          ca:
                            description: Where the authority's certificate is.
                            type: object
                            properties:
                              secret:
                                type: object
                                required: [name, key]
                                properties:
                                  name: { type: string }
                                  key: { type: string }
                              configMap:
                                type: object
                                required: [name, key]
                                properties:
                                  name: { type: string }
                                  key: { type: string }
                namespaceSelector:
                  description: The namespaces of the Services.
                  type: object
                  properties:
                    matchNames:
                      type: array
                      items: { type: string }
                selector:
                  description: The labels of the Services.
                  type: object
                  properties:
                    matchLabels:
                      type: object
                      additionalProperties: { type: string }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: prometheusrules.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names:
    kind: PrometheusRule
    plural: prometheusrules
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Gives alerts to a Prometheus.
          type: object
          required: [spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              type: object
              properties:
                groups:
                  description: Rules that are evaluated together.
                  type: array
                  items:
                    type: object
                    required: [name, rules]
                    properties:
                      name: { type: string }
                      rules:
                        type: array
                        items:
                          type: object
                          required: [alert, expr]
                          properties:
                            alert:
                              description: The name of the alert.
                              type: string
                            expr:
                              description: The expression in PromQL; the alert is active while it has a result.
                              type: string
                            for:
                              description: How long the expression must have a result before the alert fires.
                              type: string
                            labels:
                              type: object
                              additionalProperties: { type: string }
                            annotations:
                              type: object
                              additionalProperties: { type: string }
