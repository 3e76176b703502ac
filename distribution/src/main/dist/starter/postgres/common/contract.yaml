# The application's calls and events. The node refuses any message that does not fit.
name: app
version: 1.0.0
types:
  Message:
    type: object
    properties: {id: {type: integer}, author: {type: string}, text: {type: string}, mailed: {type: boolean}}
    required: [id, author, text, mailed]
procedures:
  app.post:
    description: Posts a message in the caller's name.
    arguments:
      properties:
        id: {type: string, maxLength: 36, description: A new random string for each message.}
        text: {type: string, minLength: 1, maxLength: 500}
      required: [id, text]
    hints: {idempotent: true}
  app.send_mail:
    description: The task that the database starts for each new message.
    arguments:
      properties: {id: {type: integer}}
      required: [id]
topics:
  app.messages.{id}:
    payload: {$ref: '#/types/Message'}
