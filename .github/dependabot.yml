version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: weekly
    groups:
      nuget:
        update-types: [minor, patch]
    ignore:
      # Version 9 needs a paid licence: see docs/decisions/0086-masstransit-8.md.
      - dependency-name: "MassTransit*"
        versions: [">=9.0.0"]

  - package-ecosystem: npm
    directories: [/shared/ecom-browser, /tests/libraries]
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
