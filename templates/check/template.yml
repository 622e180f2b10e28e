# A GitLab CI/CD component; GitLab looks for it at this path. docs/ci.md says how to include it.
spec:
  inputs:
    scenarios:
      description: Files and folders to check, separated by blanks
      default: scenarios
    allow-code:
      description: Whether to run the modules that scenarios name, with all the rights of the job
      type: boolean
      default: false
    strict:
      description: Whether an undecided scenario, too noisy for its threshold, fails the job
      type: boolean
      default: false
    stage:
      default: test
    image:
      description: An image with Node.js 26 or later
      default: node:26
---
gossipsim:
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  cache:
    key: { files: [package-lock.json], prefix: gossipsim }
    paths: [.npm/, .gossipsim-cache/]
    when: always
  script:
    - export GOSSIPSIM_CACHE="${GOSSIPSIM_CACHE:-.gossipsim-cache}"
    - npm ci --cache .npm --prefer-offline
    - if [ "$[[ inputs.allow-code ]]" = true ]; then code=--allow-code; else code=; fi
    - if [ "$[[ inputs.strict ]]" = true ]; then strict=--strict; else strict=; fi
    - npx gossipsim check $[[ inputs.scenarios ]] $code $strict --reporter junit=out/check.xml --reporter markdown=out/check.md
  artifacts:
    when: always
    paths: [out/]
    reports: { junit: out/check.xml }
