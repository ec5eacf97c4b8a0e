components:
  schemas:
    OpenApi:
      type: object
      required: [openapi, info, paths]
      properties:
        openapi: {type: string}
        info: {type: object, additionalProperties: true}
        paths: {type: object, additionalProperties: true}
      additionalProperties: true
