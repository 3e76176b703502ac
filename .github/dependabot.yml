# The client libraries of the end-to-end suites are left out: their versions are part of what is tested.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    commit-message: {prefix: build}
    groups:
      plugins: {patterns: ["*-plugin"]}
  - package-ecosystem: npm
    directory: /features/console
    schedule: {interval: weekly}
    commit-message: {prefix: console}
    groups:
      tools: {dependency-type: development}
  - package-ecosystem: npm
    directory: /clients/typescript
    schedule: {interval: weekly}
    commit-message: {prefix: typescript}
    groups:
      tools: {dependency-type: development}
  - package-ecosystem: npm
    directory: /dev/site
    schedule: {interval: monthly}
    commit-message: {prefix: site}
    groups:
      tools: {dependency-type: development}
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/tools]
    schedule: {interval: monthly}
    commit-message: {prefix: ci}
  - package-ecosystem: docker
    directory: /docker
    schedule: {interval: weekly}
    commit-message: {prefix: docker}
    ignore:
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]
