same: id title about cluster view files setup debrief docs
revision: 3
tasks:
  - from: 1
    same: ask hints wanted steps goal solution learned
  - from: 2
    same: ask hints wanted steps goal solution learned
  - from: 3
    same: ask predict hints wanted steps clues solution learned
    goal:
      objects:
        kind: deployment
        name: web
        namespace: team
        where:
          status.conditions[type=ReplicaFailure].status: "True"
  - from: 4
    same: ask hints wanted goal solution nearMisses learned
