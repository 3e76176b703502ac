name: workspace
version: 1.0.0
types:
  Id: {type: string, pattern: '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'}
  Name: {type: string, pattern: '^[a-z0-9_]+$'}
  Text: {type: string, minLength: 1, maxLength: 500}
  Room:
    type: object
    properties: {tenant: {type: string}, room: {type: string}}
    required: [tenant, room]
  Card:
    type: object
    properties: {id: {$ref: '#/types/Id'}, title: {$ref: '#/types/Text'}, stage: {enum: [planned, started, done]}}
    required: [id, title, stage]
  Message:
    type: object
    properties: {id: {$ref: '#/types/Id'}, author: {type: string}, text: {$ref: '#/types/Text'}}
    required: [id, author, text]
procedures:
  workspace.save_card:
    arguments:
      properties: {room: {$ref: '#/types/Name'}, card: {$ref: '#/types/Card'}}
      required: [room, card]
    hints: {idempotent: true}
  workspace.delete_card:
    arguments:
      properties: {room: {$ref: '#/types/Name'}, id: {$ref: '#/types/Id'}}
      required: [room, id]
    hints: {idempotent: true}
  workspace.say:
    arguments:
      properties: {room: {$ref: '#/types/Name'}, id: {$ref: '#/types/Id'}, text: {$ref: '#/types/Text'}}
      required: [room, id, text]
    hints: {idempotent: true}
  workspace.summarize:
    description: Describes the room's board, word by word.
    arguments:
      properties: {room: {$ref: '#/types/Name'}}
      required: [room]
    progress: {type: string}
topics:
  users.{user}.rooms.{room}:
    payload: {$ref: '#/types/Room'}
  rooms.{tenant}.{room}.cards.{id}:
    payload: {$ref: '#/types/Card'}
  rooms.{tenant}.{room}.chat:
    payload: {$ref: '#/types/Message'}
