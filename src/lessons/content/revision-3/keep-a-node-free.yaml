same: id title about cluster view files setup debrief docs
revision: 3
tasks:
  - from: 1
    same: ask wanted solution learned
    goal:
      objects:
        kind: node
        name: node-1
        where:
          spec.taints[key=only].effect: NoSchedule
  - from: 2
    same: ask view wanted goal hints solution nearMisses learned
  - from: 3
    same: ask view wanted hints solution predict nearMisses learned
    goal:
      - objects:
          kind: pods
          selector: app=database
          where:
            spec.tolerations[key=only].value: data
            spec.tolerations[key=only].effect:
              matches: ^(NoSchedule)?$
            spec.nodeName:
              exists: true
  - from: 4
    same: ask view wanted goal hints solution learned
  - from: 5
    same: ask wanted goal hints solution learned
