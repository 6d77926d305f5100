// What someone who knows Kubernetes or another chart types before reading the reference.

/** `props` is valid in TypeScript and in YAML. The hints are valid in their own notation. */
export const FIRST_MISTAKES = [
  { kind: 'Redis', props: '{ replicas: 3 }', hint: 'members: 3' },
  { kind: 'RedisCluster', props: '{ replicas: 3 }', hint: 'membersPerShard: 2' },
  {
    kind: 'Redis',
    props: "{ password: 'hunter2' }",
    hint: "auth: Auth.fromSecret('redis')",
    yamlHint: "auth: { fromSecret: 'redis' }",
  },
  {
    kind: 'RedisCluster',
    props: "{ persistence: { size: '8Gi' } }",
    hint: "storage: RedisStorage.persistentVolumeClaim({ size: '8Gi' })",
    yamlHint: "storage: { persistentVolumeClaim: { size: '8Gi' } }",
  },
  {
    kind: 'Redis',
    props: "{ resources: { requests: { cpu: '1' } } }",
    hint: "resources: { redis: { cpuRequest: '250m', memoryRequest: '512Mi' } }",
  },
  {
    kind: 'Redis',
    props: "{ resources: { limits: { memory: '2Gi' } } }",
    hint: "resources: { redis: { memoryLimit: '1Gi' } }",
  },
];
