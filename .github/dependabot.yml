# CONTRIBUTING.md has the policy.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      minor:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /core/ui
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      minor:
        update-types: [minor, patch]
  - package-ecosystem: pip
    directory: /distribution/python
    schedule: {interval: monthly}
    cooldown: {default-days: 7}
    groups:
      minor:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
