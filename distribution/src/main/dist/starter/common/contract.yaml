# The application's calls and events. The node refuses any message that does not fit.
name: app
version: 1.0.0
types:
  Message:
    type: object
    properties: {author: {type: string}, text: {type: string}}
    required: [author, text]
procedures:
  app.post:
    description: Posts a message in the caller's name.
    arguments:
      properties:
        id: {type: string, maxLength: 36, description: A new random string for each message.}
        text: {type: string, minLength: 1, maxLength: 500}
      required: [id, text]
    result: {$ref: '#/types/Message'}
    hints: {idempotent: true}
topics:
  app.messages:
    payload: {$ref: '#/types/Message'}
