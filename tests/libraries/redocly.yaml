extends:
  - recommended-strict
telemetry: off
rules:
  # The project has no licence yet.
  info-license: off
  info-license-strict: off
  # Tags are the resource names from the paths.
  tag-description: off
