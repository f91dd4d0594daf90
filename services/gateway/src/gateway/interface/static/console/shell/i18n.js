// Translations for scripts. The page holds the catalogue's entries in the context "script".

const messages = JSON.parse(document.getElementById("script-messages").textContent);

export function t(message, values = {}) {
  return (messages[message] ?? message).replace(/%\((\w+)\)s/g, (_, name) => values[name]);
}
