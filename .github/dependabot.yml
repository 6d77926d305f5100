# Newer versions of what the repository installs, once a week, in groups. Versions stay exact (.npmrc: save-exact).
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    versioning-strategy: increase
    open-pull-requests-limit: 10
    ignore:
      # The oldest versions that users may have, so that the library uses nothing newer by accident.
      - dependency-name: cdk8s
      - dependency-name: constructs
      # The oldest Node that users may have.
      - dependency-name: '@types/node'
        update-types: [version-update:semver-major]
      # jsii compiles with its own TypeScript; this one must be of the same line.
      - dependency-name: typescript
        update-types: [version-update:semver-major, version-update:semver-minor]
    groups:
      jsii:
        patterns: ['jsii*', 'json2jsii', 'typescript']
      cdk8s:
        patterns: ['cdk8s-*']
      checks:
        patterns: ['@biomejs/*', 'jest', '@jest/*', '@types/*', '@swc/*', 'ajv', 'fast-check', 'esbuild', 'yaml']
      # The client affects the measurements, so it is separate from all others.
      client:
        patterns: ['ioredis']

  - package-ecosystem: npm
    directory: /site
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    versioning-strategy: increase
    groups:
      site: { patterns: ['*'] }

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    groups:
      actions: { patterns: ['*'] }
