paths:
  /discovery/prometheus:
    get:
      operationId: listPrometheusTargets
      summary: List the agents for Prometheus' HTTP service discovery
      responses:
        '200':
          description: One target group for each agent.
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/TargetGroup'}}}}
  /agents/{agentId}/metrics:
    parameters:
      - {name: agentId, in: path, required: true, schema: {type: string}}
    get:
      operationId: getAgentMetrics
      summary: Scrape an agent through the master
      responses:
        '200':
          description: The metrics, in Prometheus' text format.
          content: {text/plain: {schema: {type: string}}}
components:
  schemas:
    TargetGroup:
      type: object
      required: [targets, labels]
      properties:
        targets: {type: array, items: {type: string}}
        labels: {$ref: '#/components/schemas/Labels'}
