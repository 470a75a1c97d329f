version: 2
updates:
  - package-ecosystem: maven
    directories:
      - /
      - /examples/catalog-service
      - /examples/order-service
      - /examples/quarkus
      - /tck/src/quarkus
    schedule:
      interval: weekly
    groups:
      # Their upgrade has steps of its own: docs/internals/releasing.md
      data-grid:
        patterns: ["org.infinispan*", "org.jgroups*"]
      minor:
        update-types: [minor, patch]
    ignore:
      # The lowest supported versions of the APIs are a promise to applications.
      - dependency-name: "jakarta.*"
      - dependency-name: "org.eclipse.microprofile*"
      - dependency-name: "io.supervised:*"
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
