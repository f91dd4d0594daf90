// Runs one case with OpenAI's JavaScript SDK, and prints its result as JSON:
//   node openai_client.cjs CASE MODEL [OPTIONS_AS_JSON]
// The SDK reads OPENAI_BASE_URL and OPENAI_API_KEY. It is CommonJS so that NODE_PATH applies.
const { OpenAI } = require("openai");
const { zodFunction, zodResponseFormat } = require("openai/helpers/zod");
const { z } = require("zod");

const [name, model, options = "{}"] = process.argv.slice(2);
const { client: clientOptions, ...fields } = JSON.parse(options);
let requests = 0;
const client = new OpenAI({
  ...clientOptions,
  fetch: (...request) => {
    requests += 1;
    return fetch(...request);
  },
});
const completions = client.chat.completions;
const request = { model, messages: [{ role: "user", content: "What is kopi luwak?" }], ...fields };

const Aspect = z.object({ name: z.string(), score: z.number().int().min(1).max(5) });
const Review = z.object({
  sentiment: z.enum(["positive", "negative"]),
  aspects: z.array(Aspect),
  best: Aspect.nullable(),
});
const weather = { name: "get_weather", parameters: z.object({ city: z.string() }) };

async function collect(iterable) {
  const items = [];
  for await (const item of iterable) items.push(item);
  return items;
}

const cases = {
  create: () => completions.create(request),
  models: () => collect(client.models.list()),
  parse: () =>
    completions.parse({ ...request, response_format: zodResponseFormat(Review, "review") }),
  chunks: async () => collect(await completions.create({ ...request, stream: true })),
  streamHelper: () => completions.stream(request).finalChatCompletion(),
  streamParse: () =>
    completions
      .stream({ ...request, response_format: zodResponseFormat(Review, "review") })
      .finalChatCompletion(),
  async tools() {
    const tools = [zodFunction(weather)];
    const { message } = (await completions.parse({ ...request, tools })).choices[0];
    const results = message.tool_calls.map((call) => ({
      role: "tool",
      tool_call_id: call.id,
      content: `Sunny in ${call.function.parsed_arguments.city}`,
    }));
    const messages = [...request.messages, message, ...results];
    return completions.create({ ...request, messages, tools });
  },
  runTools() {
    const tools = [zodFunction({ ...weather, function: ({ city }) => `Sunny in ${city}` })];
    return completions.runTools({ ...request, tools }).finalChatCompletion();
  },
};

cases[name]()
  .then(
    (result) => ({ result }),
    (error) => ({
      error: { class: error.constructor.name, message: error.message, code: error.code },
    }),
  )
  .then((outcome) => console.log(JSON.stringify({ ...outcome, requests })));
