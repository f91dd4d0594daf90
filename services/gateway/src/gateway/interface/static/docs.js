// Swagger UI from our own files; nothing is fetched from anywhere else.

function searchedText(tag, entry) {
  const operation = entry.get("operation");
  return [
    tag,
    entry.get("method"),
    entry.get("path"),
    operation.get("summary"),
    operation.get("operationId"),
    operation.has("x-codeSamples") ? "examples" : "",
  ]
    .join(" ")
    .toLowerCase();
}

// Keep the operations that have every word. Swagger UI's own filter reads no summaries.
function opsFilter(groups, phrase) {
  const words = phrase.toLowerCase().split(/\s+/);
  const matches = (text) => words.every((word) => text.includes(word));
  return groups
    .map((group, tag) =>
      group.update("operations", (all) => all.filter((entry) => matches(searchedText(tag, entry)))),
    )
    .filter((group) => group.get("operations").size > 0);
}

function searchPlugin({ React, Im }) {
  const element = React.createElement;

  function FilterContainer({ layoutActions }) {
    const input = element("input", {
      type: "search",
      "aria-label": "Search operations",
      placeholder: "Search by path or summary",
      onChange: (event) => layoutActions.updateFilter(event.target.value.trim()),
    });
    return element("div", { className: "wrapper search" }, input);
  }

  const operations = (Original) => (props) =>
    props.specSelectors.taggedOperations().size > 0
      ? element(Original, props)
      : element("p", { role: "status" }, "No operation matches.");

  // A search opens the groups, so that its results show. An empty one closes them.
  const updateFilter = (update, system) => (phrase) => {
    const tags = system.specSelectors.operationsWithTags().keySeq();
    update(phrase);
    system.layoutActions.showGroups(tags, phrase !== "");
  };
  const showGroups = (tags, isShown) => ({ type: "showGroups", payload: { tags, isShown } });
  const withGroupsShown = (state, { payload: { tags, isShown } }) =>
    state.set("shown", Im.Map(tags.map((tag) => [Im.List(["operations-tag", tag]), isShown])));

  return {
    fn: { opsFilter },
    components: { FilterContainer },
    wrapComponents: { operations },
    statePlugins: {
      layout: {
        actions: { showGroups },
        reducers: { showGroups: withGroupsShown },
        wrapActions: { updateFilter },
      },
    },
  };
}

window.addEventListener("load", () => {
  window.SwaggerUIBundle({
    url: "/openapi.json",
    dom_id: "#docs",
    deepLinking: true,
    docExpansion: "none",
    filter: true,
    plugins: [searchPlugin],
    tagsSorter: "alpha",
    defaultModelsExpandDepth: 0,
    persistAuthorization: false,
    validatorUrl: null,
    tryItOutEnabled: true,
  });
});
