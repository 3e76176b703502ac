// The tools, prompts and resources that the conformance suite of MCP asks for, as WAMP procedures.
// Usage: node everything.mjs URL REALM; prints "ready" when all are registered.
import { createRequire } from 'node:module';

const autobahn = createRequire(import.meta.url)('autobahn');

const [url, realm] = process.argv.slice(2);
const PNG =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8DwHwAFBQIAX8jx0gAAAABJRU5ErkJggg==';
const WAV = 'UklGRiQAAABXQVZFZm10IBAAAAABAAEAQB8AAEAfAAABAAgAZGF0YQAAAAA=';

const text = (value) => ({ type: 'text', text: value });
const image = { type: 'image', data: PNG, mimeType: 'image/png' };
const resource = (uri, value) => ({
  type: 'resource',
  resource: { uri, mimeType: 'text/plain', text: value },
});
const pause = () => new Promise((resolve) => setTimeout(resolve, 50));
const mcp = (result) => new autobahn.Result([], result);
const says = (value) => mcp({ content: [text(value)] });

const elicit = (message, properties) => ({
  method: 'elicitation/create',
  params: {
    message,
    requestedSchema: { type: 'object', properties, required: Object.keys(properties) },
  },
});
const sample = (question) => ({
  method: 'sampling/createMessage',
  params: { messages: [{ role: 'user', content: text(question) }], maxTokens: 100 },
});
const roots = { method: 'roots/list', params: {} };
const string = { type: 'string' };

/** A procedure that wants to know something, and says what it was told. */
const asks = (inputRequests, state) => (_args, kwargs) => {
  const told = kwargs.mcp.responses;
  const isWhole = Object.keys(inputRequests).every((name) => name in told);
  if (isWhole) {
    return says(`Elicitation completed: ${JSON.stringify(told)}`);
  }
  return mcp({ resultType: 'input_required', inputRequests, ...(state && { requestState: state }) });
};

const speaking = (description, more) => ({ description, format: 'mcp', ...more });
const progress = (details, kwargs) => details.progress && details.progress([], kwargs);

let changes = 0;

const offers = {
  test_simple_text: [{ description: 'Says something.' }, () => 'A simple text.'],
  test_image_content: [speaking('Shows an image.'), () => mcp({ content: [image] })],
  test_audio_content: [
    speaking('Plays a sound.'),
    () => mcp({ content: [{ type: 'audio', data: WAV, mimeType: 'audio/wav' }] }),
  ],
  test_embedded_resource: [
    speaking('Brings a resource.'),
    () => mcp({ content: [resource('test://embedded-resource', 'Embedded.')] }),
  ],
  test_multiple_content_types: [
    speaking('Brings several things.'),
    () => mcp({ content: [text('Several:'), image, resource('test://mixed', '{}')] }),
  ],
  test_error_handling: [
    { description: 'Fails.' },
    () => {
      throw new autobahn.Error('com.example.failed', ['This tool fails on purpose.']);
    },
  ],
  test_tool_with_progress: [
    speaking('Tells how far it is.'),
    async (_args, _kwargs, details) => {
      for (const done of [0, 50, 100]) {
        progress(details, { progress: done, total: 100 });
        await pause();
      }
      return says('Done.');
    },
  ],
  test_tool_with_logging: [
    speaking('Tells what it does.'),
    async (_args, _kwargs, details) => {
      for (const data of ['started', 'at work', 'completed']) {
        progress(details, { level: 'info', data });
        await pause();
      }
      return says('Done.');
    },
  ],
  test_logging_tool: [
    speaking('Tells what it does.'),
    (_args, _kwargs, details) => {
      progress(details, { level: 'info', data: 'at work' });
      return says('Done.');
    },
  ],
  test_sampling: [
    speaking('Asks the model.', { arguments: { properties: { prompt: string } } }),
    (args, kwargs) => asks({ answer: sample(kwargs.prompt) })(args, kwargs),
  ],
  test_elicitation: [
    speaking('Asks the user.', { arguments: { properties: { message: string } } }),
    (args, kwargs) =>
      asks({ user: elicit(kwargs.message, { username: string, email: string }) })(args, kwargs),
  ],
  test_elicitation_sep1034_defaults: [
    speaking('Asks the user, and proposes answers.'),
    asks({
      user: elicit('Please check', {
        name: { type: 'string', default: 'John Doe' },
        age: { type: 'integer', default: 30 },
        score: { type: 'number', default: 95.5 },
        status: { type: 'string', enum: ['active', 'inactive', 'pending'], default: 'active' },
        verified: { type: 'boolean', default: true },
      }),
    }),
  ],
  test_elicitation_sep1330_enums: [
    speaking('Has the user choose.'),
    asks({
      user: elicit('Please choose', {
        untitledSingle: { type: 'string', enum: ['option1', 'option2', 'option3'] },
        titledSingle: {
          type: 'string',
          oneOf: [1, 2, 3].map((n) => ({ const: `value${n}`, title: `Option ${n}` })),
        },
        legacyEnum: {
          type: 'string',
          enum: ['opt1', 'opt2', 'opt3'],
          enumNames: ['Option One', 'Option Two', 'Option Three'],
        },
        untitledMulti: {
          type: 'array',
          items: { type: 'string', enum: ['option1', 'option2', 'option3'] },
        },
        titledMulti: {
          type: 'array',
          items: { anyOf: [1, 2, 3].map((n) => ({ const: `value${n}`, title: `Choice ${n}` })) },
        },
      }),
    }),
  ],
  test_missing_capability: [speaking('Needs a model.'), asks({ answer: sample('Who is there?') })],
  test_streaming_elicitation: [
    speaking('Asks the user.'),
    asks({ user: elicit('Who are you?', { name: string }) }),
  ],
  test_input_required_result_elicitation: [
    speaking('Greets the user.'),
    asks({ user_name: elicit('What is your name?', { name: string }) }),
  ],
  test_input_required_result_sampling: [
    speaking('Asks the model.'),
    asks({ capital_question: sample('What is the capital of France?') }),
  ],
  test_input_required_result_list_roots: [speaking('Asks for roots.'), asks({ client_roots: roots })],
  test_input_required_result_request_state: [
    speaking('Remembers.'),
    asks({ confirm: elicit('Please confirm', { ok: { type: 'boolean' } }) }, 'first'),
  ],
  test_input_required_result_tampered_state: [
    speaking('Remembers.'),
    asks({ confirm: elicit('Please confirm', { ok: { type: 'boolean' } }) }, 'first'),
  ],
  test_input_required_result_multiple_inputs: [
    speaking('Asks for several things.'),
    asks(
      {
        user_name: elicit('What is your name?', { name: string }),
        greeting: sample('Generate a greeting'),
        client_roots: roots,
      },
      'first',
    ),
  ],
  test_input_required_result_capabilities: [
    speaking('Asks whom it can.'),
    asks({ model: sample('Hello?'), user: elicit('Hello?', { name: string }) }),
  ],
  test_input_required_result_multi_round: [
    speaking('Asks twice.'),
    (args, kwargs) => {
      if (kwargs.mcp.state === 'second') {
        return says(JSON.stringify(kwargs.mcp.responses));
      }
      return kwargs.mcp.state === 'first'
        ? asks({ step2: elicit('Your favourite colour?', { color: string }) }, 'second')(args, kwargs)
        : asks({ step1: elicit('Your name?', { name: string }) }, 'first')(args, kwargs);
    },
  ],
  test_trigger_tool_change: [
    { description: 'Changes the list of tools.' },
    () => describe('test_simple_text', { description: `Says something, version ${++changes}.` }),
  ],
  test_trigger_prompt_change: [
    { description: 'Changes the list of prompts.' },
    () =>
      describe('test_simple_prompt', { kind: 'prompt', description: `Begins, version ${++changes}.` }),
  ],
  test_simple_prompt: [{ kind: 'prompt', description: 'Begins.' }, () => 'A simple prompt.'],
  test_prompt_with_arguments: [
    {
      kind: 'prompt',
      description: 'Begins with two words.',
      arguments: {
        properties: { arg1: { ...string, examples: ['test', 'tent'] }, arg2: string },
        required: ['arg1', 'arg2'],
      },
    },
    (_args, kwargs) => `The words are ${kwargs.arg1} and ${kwargs.arg2}.`,
  ],
  test_prompt_with_embedded_resource: [
    speaking('Begins with a resource.', {
      kind: 'prompt',
      arguments: { properties: { resourceUri: string }, required: ['resourceUri'] },
    }),
    (_args, kwargs) =>
      mcp({ messages: [{ role: 'user', content: resource(kwargs.resourceUri, 'Embedded.') }] }),
  ],
  test_prompt_with_image: [
    speaking('Begins with an image.', { kind: 'prompt' }),
    () => mcp({ messages: [{ role: 'user', content: image }] }),
  ],
  test_input_required_result_prompt: [
    speaking('Begins with what the user says.', { kind: 'prompt' }),
    (args, kwargs) =>
      'user_context' in kwargs.mcp.responses
        ? mcp({ messages: [{ role: 'user', content: text('In context.') }] })
        : asks({ user_context: elicit('What context?', { context: string }) })(args, kwargs),
  ],
  'test.static_text': [
    { kind: 'resource', uri: 'test://static-text', description: 'A text.' },
    () => 'The content of the text.',
  ],
  'test.static_binary': [
    speaking('An image.', { kind: 'resource', uri: 'test://static-binary', media_type: 'image/png' }),
    () =>
      mcp({ contents: [{ uri: 'test://static-binary', mimeType: 'image/png', blob: PNG }] }),
  ],
  'test.watched_resource': [
    { kind: 'resource', uri: 'test://watched-resource', description: 'Something to watch.' },
    () => 'Watched.',
  ],
  'test.template': [
    {
      kind: 'resource',
      uri: 'test://template/{id}/data',
      description: 'One for each id.',
      media_type: 'application/json',
      arguments: { properties: { id: string }, required: ['id'] },
    },
    (_args, kwargs) => ({ id: kwargs.id, templateTest: true }),
  ],
};

const connection = new autobahn.Connection({ url, realm, max_retries: 0 });
const describe = (procedure, description) =>
  connection.session.call('starling.procedure.set_description', [procedure, description]);

connection.onopen = async (session) => {
  for (const [procedure, [description, handler]] of Object.entries(offers)) {
    await session.register(procedure, handler, { x_description: description });
  }
  console.log('ready');
};
connection.onclose = () => process.exit(0);
connection.open();
