components:
  schemas:
    TargetGroup:
      type: object
      required: [targets, labels]
      properties:
        targets: {type: array, items: {type: string}}
        labels: {$ref: '#/components/schemas/Labels'}
    TargetGroups:
      type: array
      items: {$ref: '#/components/schemas/TargetGroup'}
