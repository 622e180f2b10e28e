# A sweep in four shards. Copy it into .gitlab-ci.yml.
stages: [parts, report]
default:
  image: node:26
  before_script: [npm ci]
part:
  stage: parts
  parallel: 4
  script:
    - npx gossipsim sweep study.yaml --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL"
  artifacts: { paths: [reports/*.journal] }
report:
  stage: report
  script:
    - npx gossipsim sweep merge study.yaml reports/*.journal
  artifacts: { paths: [reports/*-sweep/] }
